package org.clusterarium.app.operation.step;

import java.util.List;
import org.clusterarium.app.operation.NodeStep;
import org.clusterarium.app.operation.ServerRole;
import org.clusterarium.app.operation.StepContext;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;

/** {@link PlanStep.Replicate} outside a cluster. */
final class FollowStep extends NodeStep {
    private final PlanStep.Replicate step;

    FollowStep(StepContext context, PlanStep.Replicate step) {
        super(context);
        this.step = step;
    }

    @Override
    public void begin() {
        ask(step.node(), INFO, reply -> {
            boolean follows = reply.text()
                    .map(NodeInfo::parse)
                    .filter(info -> ServerRole.follows(info, addressOf(step.master())))
                    .isPresent();
            if (follows) {
                complete();
            } else if (reply.isOk()) {
                askInTurn(step.node(), ServerRole.follow(addressOf(step.master())), this::heard);
            } else {
                fail(why(PlanObstacle.GIVES_NO_ANSWER, step.node(), said(reply)));
            }
        });
    }

    private void heard(List<NodeReply> replies) {
        if (replies.get(0).isOk()) {
            complete();
        } else {
            fail(why(PlanObstacle.NOT_FOLLOWING, step.node(), step.master(), said(replies.get(0))));
        }
    }
}
