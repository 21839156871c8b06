package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;

/** {@link PlanStep.Shutdown}: done when no server listens there any more. */
record ShutdownStep(PlanStep.Shutdown step) implements Step {
    /** Saving a big server takes minutes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "shutdown");
    }

    @Override
    public void run(StepIo io) {
        if (io.context().plan().steps().stream()
                .noneMatch(earlier -> earlier instanceof PlanStep.Detach || earlier instanceof PlanStep.Reset)) {
            // it is still a replica of the deployment, and Sentinels may have promoted it during earlier steps
            new PlannedRoles(io).requireNoMaster(List.of(step.node()));
        }
        if (!io.context().isCluster()) {
            // a detached server no longer names its shard
            new PlannedRoles(io).requireOtherCopy(step, io.context().before());
        }
        Deadline deadline = io.deadline(TIMEOUT);
        NodeReply reply = io.ask(step.node(), NodeCommand.of("SHUTDOWN"));
        // a server that ends closes the connection without a reply
        if (reply.answered()) {
            throw new RefusedException(StepObstacle.ENDS_NOT, step.node(), Reason.fromReply(reply));
        }
        while (!isGone(io.ask(step.node(), NodeCommand.of("PING")))) {
            deadline.retry(Reason.of(StepObstacle.STILL_ANSWERS, step.node()));
        }
    }

    private static boolean isGone(NodeReply ping) {
        return ping instanceof NodeReply.Unreachable lost
                && lost.kind() != TroubleKind.NO_ANSWER
                && !lost.kind().isOfAccess();
    }
}
