package org.clusterarium.app.operation.step;

import java.util.Optional;
import org.clusterarium.app.operation.NodeStep;
import org.clusterarium.app.operation.StepContext;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.Replicate}. A newcomer may have to hear of its master first. */
final class ReplicateStep extends NodeStep {
    private static final long PATIENCE_SECONDS = 30;

    private final NodeId node;
    private final NodeId master;

    ReplicateStep(StepContext context, PlanStep.Replicate step) {
        super(context);
        node = step.node();
        master = step.master();
    }

    @Override
    public void begin() {
        view(node, view -> {
            if (itself(view, node).masterId().equals(Optional.of(master))) {
                complete();
            } else {
                ask(node, command(master), this::heard);
            }
        });
    }

    static NodeCommand command(NodeId master) {
        return NodeCommand.of("CLUSTER", "REPLICATE", master.value());
    }

    private void heard(NodeReply reply) {
        boolean isEarly =
                reply instanceof NodeReply.Failure refused && refused.message().contains("Unknown node");
        if (reply.isOk()) {
            complete();
        } else if (isEarly) {
            laterWithin(PATIENCE_SECONDS, this::begin, why(PlanObstacle.NOT_HEARD_OF, node, master));
        } else {
            fail(why(PlanObstacle.NOT_FOLLOWING, node, master, said(reply)));
        }
    }
}
