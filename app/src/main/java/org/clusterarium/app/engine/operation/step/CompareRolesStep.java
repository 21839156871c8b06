package org.clusterarium.app.engine.operation.step;

import java.util.List;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.topology.ClusterNode;

/** Ends a maintenance: doubts the result for each server that does not have its planned role. A failover between two steps makes none of them fail. */
public record CompareRolesStep() implements Step {
    @Override
    public void needs(RequiredRights rights) {
        // the maintenance needs INFO at the same servers
    }

    @Override
    public void run(StepIo io) {
        StepContext context = io.context();
        List<ClusterNode> planned = Projection.after(context.before(), context.plan()).nodes().stream()
                .filter(node -> node.isUsable() && context.routes().knows(node.id()))
                .toList();
        List<NodeReply> replies = io.askWithTimeout(planned.stream()
                .map(node -> new Question(context.addressOf(node.id()), StepIo.INFO))
                .toList());
        for (int i = 0; i < planned.size(); i++) {
            ClusterNode node = planned.get(i);
            replies.get(i)
                    .text()
                    .map(NodeInfo::parse)
                    .filter(info -> info.master() != node.isMaster())
                    .ifPresent(info -> io.progress().doubt(PlanObstacle.ROLE_CHANGED, node.id()));
        }
    }
}
