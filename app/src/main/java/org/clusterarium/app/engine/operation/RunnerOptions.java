package org.clusterarium.app.engine.operation;

import java.util.Set;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.operation.SlotMigrationPipeline.MoveOptions;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.topology.NodeId;

/**
 * Options for running an operation: how hard it drives the servers, and which risks are accepted.
 *
 * @param move how slots are moved
 * @param openSlots maximum number of slots of a step that are open at once, at least 1
 * @param relayed masters whose keys this operation may have copied before it marked their slots, and that have stayed masters since
 * @param accepted what the user has accepted with an option or a check box
 * @param keepsTarget whether the target's value wins if both ends of a half-moved slot, or of an import, have a key
 * @param method whether slots move key by key, or by atomic migration
 */
public record RunnerOptions(
        MoveOptions move,
        int openSlots,
        Set<NodeId> relayed,
        Set<Harm> accepted,
        boolean keepsTarget,
        MoveMethod method) {

    /** The options of a user who has accepted no harm. */
    public static final RunnerOptions DEFAULT = new RunnerOptions(
            new MoveOptions(1, false, 8, false), 64, Set.of(), Set.of(), false, MoveMethod.KEY_BY_KEY);

    /** Returns a copy with other options for moves. */
    public RunnerOptions withMove(MoveOptions other) {
        return new RunnerOptions(other, openSlots, relayed, accepted, keepsTarget, method);
    }

    /** Returns a copy with another number of open slots. */
    public RunnerOptions withOpenSlots(int open) {
        return new RunnerOptions(move, open, relayed, accepted, keepsTarget, method);
    }

    /** Returns a copy with other {@link #accepted} harms. */
    public RunnerOptions accepting(Set<Harm> harms) {
        return new RunnerOptions(move, openSlots, relayed, harms, keepsTarget, method);
    }

    /** Returns a copy that continues an operation which has copied keys from these masters. */
    public RunnerOptions withRelayed(Set<NodeId> masters) {
        return new RunnerOptions(move, openSlots, masters, accepted, keepsTarget, method);
    }

    /** Returns a copy with or without permission to delete the source's value of keys that the target has too. */
    public RunnerOptions withKeepTarget(boolean permitted) {
        return new RunnerOptions(move, openSlots, relayed, accepted, permitted, method);
    }

    /** Returns a copy that moves slots by another method. */
    public RunnerOptions withMethod(MoveMethod other) {
        return new RunnerOptions(move, openSlots, relayed, accepted, keepsTarget, other);
    }

    /** @throws IllegalArgumentException if {@code openSlots} is below 1 */
    public RunnerOptions {
        if (openSlots < 1) {
            throw new IllegalArgumentException("At least one slot at a time must be open");
        }
        relayed = Set.copyOf(relayed);
        accepted = Set.copyOf(accepted);
    }
}
