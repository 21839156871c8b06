package org.clusterarium.app.engine.operation.step;

import java.util.List;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.RestartCheck;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;

/** Ends a maintenance: doubts the result for each server that is silent, or lacks its planned role or most of its keys. A failure between two steps makes none of them fail. */
public record CheckMaintenanceStep() implements Step {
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
            NodeReply reply = replies.get(i);
            if (reply.isOk()) {
                compare(io, node, NodeInfo.parse(reply.exact()));
            } else {
                io.progress()
                        .doubt(Verification.unverified(
                                StepObstacle.GIVES_NO_ANSWER, node.id(), Reason.fromReply(reply)));
            }
        }
    }

    private static void compare(StepIo io, ClusterNode planned, NodeInfo now) {
        if (now.master() != planned.isMaster()) {
            io.progress().doubt(Drift.ROLE_CHANGED, planned.id());
        }
        // half, because keys expire during a long maintenance. A replica has no keys while it loads a copy
        new RestartCheck(io.context().notes(), "")
                .before(planned.id())
                .filter(before -> 2 * now.keys() < before.keys() && (now.master() || now.masterLinkUp()))
                .ifPresent(before -> io.progress()
                        .doubt(Verification.unverified(
                                CheckResult.FEWER_AFTER_WORK, planned.id(), before.keys(), now.keys())));
    }
}
