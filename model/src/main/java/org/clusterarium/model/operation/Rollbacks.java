package org.clusterarium.model.operation;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.SentinelPlanner;

/** Plans the way back from an operation. Most are their steps in reverse; some must be planned anew, because the servers have reacted since. */
public final class Rollbacks {
    private Rollbacks() {}

    /**
     * Plans the rollback of an ended or stopped operation from the present state.
     *
     * @param views every reachable node's own view
     * @param isLab whether a lab has started the nodes, so that one which leaves also stops
     * @throws RefusedException if nothing is left to undo, or the way back is not safe now
     */
    public static Plan plan(OperationState operation, ClusterPicture now, List<NodeView> views, boolean isLab) {
        Plan back = replanned(operation, now)
                .orElseGet(() -> RecoveryAdvisor.advise(operation, views).rollBack());
        if (back.isEmpty()) {
            throw new RefusedException(PlanObstacle.NOTHING_TO_UNDO);
        }
        return RemoveNodePlanner.withShutdown(back.withWholeMoves(), now, isLab);
    }

    private static Optional<Plan> replanned(OperationState operation, ClusterPicture now) {
        Plan done = operation.operation().plan();
        return done.kind() == Plan.PlanKind.FAILOVER && operation.phase() == OperationState.OperationPhase.DONE
                ? FailoverPlanner.backToRenamed(now, operation.operation().before())
                        .map(back -> new Plan(
                                Plan.PlanKind.UNDO,
                                back.madeFor(),
                                back.nodes(),
                                back.steps(),
                                back.balance(),
                                back.unreached()))
                : SentinelPlanner.undoAdd(now, done);
    }
}
