package org.clusterarium.model.history;

import java.util.List;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/** A change of a deployment that is no incident. Times are microseconds of Unix time. */
public sealed interface Change {
    /** When an operation began, or when the former state was last seen. */
    long fromMicros();

    /** When an operation last did something, or when the new state was first seen. */
    long toMicros();

    /** Where the change stands in lists and charts: when it was first seen. It may have happened earlier, but nothing proves that. */
    default long timeMicros() {
        return toMicros();
    }

    /**
     * An operation that this program has carried out, on this computer.
     *
     * @param setting the option that it has set, with its new value; otherwise the nodes that it has changed, unless it moved slots
     * @param slots how many it was to move
     */
    @WireName("Operated")
    record Operated(long fromMicros, long toMicros, PlanKind kind, boolean isDone, String setting, int slots)
            implements Change {
        @Override
        public long timeMicros() {
            return fromMicros;
        }
    }

    @WireName("MasterReplaced")
    record MasterReplaced(long fromMicros, long toMicros, NodeAddress successor, NodeAddress former)
            implements Change {}

    /** In a cluster: a replica has left a master that still serves slots, and follows another one. */
    @WireName("ReplicaMoved")
    record ReplicaMoved(long fromMicros, long toMicros, NodeAddress replica, NodeAddress master, NodeAddress former)
            implements Change {}

    @WireName("NodeAdded")
    record NodeAdded(long fromMicros, long toMicros, NodeAddress node) implements Change {}

    @WireName("NodeRemoved")
    record NodeRemoved(long fromMicros, long toMicros, NodeAddress node) implements Change {}

    /** Servers that did not answer before a gap in the recording, and answered after it. */
    @WireName("NodesReturned")
    record NodesReturned(long fromMicros, long toMicros, List<NodeAddress> nodes) implements Change {
        public NodesReturned {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * A shard that had keys in one recorded state, and less than a tenth of them in the next. The states do not tell whether the keys were lost, deleted or expired.
     *
     * @param keys how many it had
     * @param keysLeft how many it has now
     */
    @WireName("ShardEmptied")
    record ShardEmptied(long fromMicros, long toMicros, NodeAddress master, long keys, long keysLeft)
            implements Change {}

    /** These slots went to other shards, once or several times. */
    @WireName("SlotsMoved")
    record SlotsMoved(long fromMicros, long toMicros, SlotSet slots) implements Change {}

    /** Outside a cluster: these servers or Sentinels had answered before a gap in the recording, and no other lists them after it. */
    @WireName("NodesMissing")
    record NodesMissing(long fromMicros, long toMicros, List<NodeAddress> nodes) implements Change {
        public NodesMissing {
            nodes = List.copyOf(nodes);
        }
    }

    /** These servers had answered before a gap in the recording, and do not answer after it. */
    @WireName("NodesSilent")
    record NodesSilent(long fromMicros, long toMicros, List<NodeAddress> nodes) implements Change {
        public NodesSilent {
            nodes = List.copyOf(nodes);
        }
    }
}
