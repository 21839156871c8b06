package org.clusterarium.app.operation.step;

import java.util.Optional;
import org.clusterarium.app.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.Replicate}: CLUSTER REPLICATE, for which a newcomer may have to hear of its master first; outside a cluster REPLICAOF. */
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
    public void needs(RequiredRights rights) {
        if (context().isCluster()) {
            rights.at(node, "cluster|nodes", "cluster|replicate");
        } else {
            rights.at(node, "info", "replicaof");
        }
    }

    @Override
    public void begin() {
        if (!context().isCluster()) {
            ask(node, INFO, this::replicaOf);
            return;
        }
        view(node, view -> {
            if (itself(view, node).masterId().equals(Optional.of(master))) {
                complete();
            } else {
                ask(node, command(master), this::heard);
            }
        });
    }

    private void replicaOf(NodeReply info) {
        if (info.text()
                .map(NodeInfo::parse)
                .filter(told -> ServerRole.follows(told, addressOf(master)))
                .isPresent()) {
            complete();
        } else if (info.isOk()) {
            askInTurn(node, ServerRole.follow(addressOf(master)), replies -> heard(replies.getFirst()));
        } else {
            fail(why(PlanObstacle.GIVES_NO_ANSWER, node, said(info)));
        }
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
