package org.clusterarium.app.operation;

import java.util.Set;
import org.clusterarium.model.operation.MoveOptions;
import org.clusterarium.model.operation.OperationState.MoveConcurrency;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.topology.NodeId;

/**
 * How hard an operation drives the servers.
 *
 * @param lanes slot moves beside each other
 * @param move how slots are moved
 * @param openSlots most slots of a step that are open at once, at least 1
 * @param relayed masters whose keys this operation may have copied before it marked their slots, and that never ceased to be masters since
 * @param accepted of {@link #HARM}, what a person was told of and accepts
 * @param migrations most batches of MIGRATE commands that wait at one source: while one is carried out no client of it is served
 */
public record RunnerOptions(
        MoveConcurrency lanes,
        MoveOptions move,
        int openSlots,
        int migrations,
        Set<NodeId> relayed,
        Set<PlanObstacle> accepted) {
    /** Keys that stop their masters for longer than the node timeout, those that cost a target others, and servers that Sentinels forget. */
    public static final Set<PlanObstacle> HARM =
            Set.of(PlanObstacle.KEY_STALLS, PlanObstacle.TARGET_EVICTS, PlanObstacle.SERVER_FORGOTTEN);

    /**
     * Several sources may feed one target. Of one source further steps open and close their slots while the keys of one travel, so that the
     * source never waits for us; their keys take turns in the source's lane.
     */
    public static final RunnerOptions DEFAULT =
            new RunnerOptions(new MoveConcurrency(2, 16), new MoveOptions(1, false, 8, false), 64, 2, Set.of(), HARM);

    /** The same, with another way of moving. */
    public RunnerOptions withMove(MoveOptions other) {
        return new RunnerOptions(lanes, other, openSlots, migrations, relayed, accepted);
    }

    /** The same, but for how many slots are open and what is {@link #accepted}. */
    public RunnerOptions with(int open, Set<PlanObstacle> harm) {
        return new RunnerOptions(lanes, move, open, migrations, relayed, harm);
    }

    /** The same, going on with an operation that copied from these. */
    public RunnerOptions withRelayed(Set<NodeId> masters) {
        return new RunnerOptions(lanes, move, openSlots, migrations, masters, accepted);
    }

    /** @throws IllegalArgumentException below 1 */
    public RunnerOptions {
        if (openSlots < 1 || migrations < 1) {
            throw new IllegalArgumentException("At least one slot and one migration at a time are needed");
        }
        relayed = Set.copyOf(relayed);
        accepted = Set.copyOf(accepted);
    }
}
