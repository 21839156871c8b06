package org.clusterarium.app.engine.operation;

import java.util.Set;
import org.clusterarium.model.operation.SlotMigrationPipeline.MoveOptions;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.topology.NodeId;

/**
 * How hard an operation drives the servers.
 *
 * @param move how slots are moved
 * @param openSlots most slots of a step that are open at once, at least 1
 * @param relayed masters whose keys this operation may have copied before it marked their slots, and that never ceased to be masters since
 * @param accepted of {@link #HARM}, what a person was told of and accepts
 */
public record RunnerOptions(MoveOptions move, int openSlots, Set<NodeId> relayed, Set<PlanObstacle> accepted) {

    /** Keys that stop their masters for longer than the node timeout, those that cost a target others, and servers that Sentinels forget. */
    public static final Set<PlanObstacle> HARM =
            Set.of(PlanObstacle.KEY_STALLS, PlanObstacle.TARGET_EVICTS, PlanObstacle.SERVER_FORGOTTEN);

    /** The options of the window, which shows all risks before it begins. */
    public static final RunnerOptions DEFAULT =
            new RunnerOptions(new MoveOptions(1, false, 8, false), 64, Set.of(), HARM);

    /** Returns a copy with other options for moves. */
    public RunnerOptions withMove(MoveOptions other) {
        return new RunnerOptions(other, openSlots, relayed, accepted);
    }

    /** Returns a copy with another number of open slots, and other {@link #accepted} harm. */
    public RunnerOptions with(int open, Set<PlanObstacle> harm) {
        return new RunnerOptions(move, open, relayed, harm);
    }

    /** Returns a copy that continues an operation which has copied keys from these masters. */
    public RunnerOptions withRelayed(Set<NodeId> masters) {
        return new RunnerOptions(move, openSlots, masters, accepted);
    }

    /** @throws IllegalArgumentException below 1 */
    public RunnerOptions {
        if (openSlots < 1) {
            throw new IllegalArgumentException("At least one slot at a time must be open");
        }
        relayed = Set.copyOf(relayed);
        accepted = Set.copyOf(accepted);
    }
}
