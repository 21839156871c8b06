package org.clusterarium.app.operation.step;

import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.Shutdown}: done when no server listens there any more. */
final class ShutdownStep extends NodeStep {
    /** Saving a big server takes minutes. */
    private static final long PATIENCE_SECONDS = 600;

    private final NodeId node;

    ShutdownStep(StepContext context, PlanStep.Shutdown step) {
        super(context);
        node = step.node();
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(node, "shutdown");
    }

    @Override
    public void begin() {
        ask(node, NodeCommand.of("SHUTDOWN"), reply -> {
            // a server that ends closes the connection without a reply
            if (reply.answered()) {
                fail(why(PlanObstacle.ENDS_NOT, node, said(reply)));
            } else {
                look();
            }
        });
    }

    private void look() {
        ask(node, NodeCommand.of("PING"), reply -> {
            if (reply instanceof NodeReply.Unreachable lost && lost.kind() != TroubleKind.NO_ANSWER) {
                complete();
            } else {
                laterWithin(PATIENCE_SECONDS, this::look, why(PlanObstacle.STILL_ANSWERS, node));
            }
        });
    }
}
