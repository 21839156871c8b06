package org.clusterarium.model.operation;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeId;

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
        Plan back =
                replanned(operation, now).orElseGet(() -> reversed(RecoveryAdvisor.advise(operation, views), views));
        if (back.isEmpty()) {
            throw new RefusedException(Leftover.NOTHING_TO_UNDO);
        }
        return RemoveNodePlanner.withShutdown(back.withWholeMoves(), now, isLab);
    }

    /**
     * Returns the steps of an operation in reverse; an empty plan if it has changed nothing.
     *
     * @param views every reachable node's own view
     * @throws RefusedException if it has changed something, but none of that can be undone now
     */
    public static Plan reversed(Recovery recovery, List<NodeView> views) {
        Plan back = recovery.requireRollBack();
        Optional<NodeId> silent = recovery.irreversible().stream()
                .filter(PlanStep.MoveSlots.class::isInstance)
                .flatMap(step -> Succession.masters(step).stream())
                .filter(master -> views.stream().map(NodeView::observer).noneMatch(master::equals))
                .findFirst();
        if (back.isEmpty() && silent.isPresent()) {
            throw Recovery.rollBackRefused(Reason.of(StepObstacle.HEIR_MISSING, silent.get()));
        }
        if (back.isEmpty() && !recovery.irreversible().isEmpty()) {
            Reason impossible = Reason.of(Leftover.UNDO_IMPOSSIBLE);
            Reason inPart = Reason.of(CopyObstacle.KEYS_IN_PART);
            String consequence = recovery.left().contains(inPart) ? ". As it stands, " + inPart.text() : "";
            throw new RefusedException(impossible.text() + consequence, impossible);
        }
        return back;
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
                                back.unreached(),
                                back.servers()))
                : SentinelPlanner.undoAdd(now, done);
    }
}
