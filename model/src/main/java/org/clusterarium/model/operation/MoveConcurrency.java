package org.clusterarium.model.operation;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeId;

/**
 * How many slot moves run concurrently.
 *
 * @param perSource from one node. They share one queue of MIGRATE commands, so the checks of one hide behind the keys of another
 * @param perTarget to one node
 */
public record MoveConcurrency(int perSource, int perTarget) {
    /** No node takes part in two moves. */
    public static final MoveConcurrency DISJOINT = new MoveConcurrency(1, 1);

    /** All meetings of a stage poll the same node, so more of them would only wait for it, and use up their time. */
    private static final int MAX_MEETINGS = 16;

    /** @throws IllegalArgumentException below 1 */
    public MoveConcurrency {
        if (perSource < 1 || perTarget < 1) {
            throw new IllegalArgumentException("At least one lane is needed");
        }
    }

    /** Whether a step may begin beside those that are under way. */
    boolean hasRoom(OperationStep step, List<OperationStep> taken) {
        if (step.move().isEmpty()) {
            return step.step() instanceof PlanStep.Meet ? taken.size() < MAX_MEETINGS : taken.isEmpty();
        }
        SlotMove move = step.move().orElseThrow();
        return countMovesOf(taken, move.source()) < perSource
                && countMovesOf(taken, move.target()) < perTarget
                && moves(taken)
                        .noneMatch(other -> other.target().equals(move.source())
                                || other.source().equals(move.target()));
    }

    private static long countMovesOf(List<OperationStep> steps, NodeId node) {
        return moves(steps)
                .filter(move -> move.source().equals(node) || move.target().equals(node))
                .count();
    }

    private static Stream<SlotMove> moves(List<OperationStep> steps) {
        return steps.stream().flatMap(step -> step.move().stream());
    }
}
