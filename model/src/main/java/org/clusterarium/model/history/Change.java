package org.clusterarium.model.history;

import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeAddress;

/** A change of a deployment that is no incident. Times are microseconds of Unix time. */
public sealed interface Change {
    /** When an operation began, or when the former state was last seen. */
    long fromMicros();

    /** When an operation last did something, or when the new state was first seen. */
    long toMicros();

    /**
     * An operation that this program has carried out, on this computer.
     *
     * @param setting the option that it has set, with its new value; empty if it has set none
     * @param slots how many it was to move
     */
    @WireName("Operated")
    record Operated(long fromMicros, long toMicros, PlanKind kind, boolean isDone, String setting, int slots)
            implements Change {}

    @WireName("MasterReplaced")
    record MasterReplaced(long fromMicros, long toMicros, NodeAddress successor, NodeAddress former)
            implements Change {}

    @WireName("NodeAdded")
    record NodeAdded(long fromMicros, long toMicros, NodeAddress node) implements Change {}

    @WireName("NodeRemoved")
    record NodeRemoved(long fromMicros, long toMicros, NodeAddress node) implements Change {}

    /** So many slots went to other shards. */
    @WireName("SlotsMoved")
    record SlotsMoved(long fromMicros, long toMicros, int slots) implements Change {}
}
