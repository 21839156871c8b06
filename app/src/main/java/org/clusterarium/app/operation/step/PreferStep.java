package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Objects;
import org.clusterarium.app.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.SentinelReplyParser;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.NodeAddress;

/** {@link SentinelStep.Prefer}. Sentinels read the priority with INFO, every ten seconds. */
final class PreferStep extends NodeStep {
    private static final long PATIENCE_SECONDS = 40;

    private final SentinelStep.Prefer step;
    private final NodeAddress replica;

    PreferStep(StepContext context, SentinelStep.Prefer step) {
        super(context);
        this.step = step;
        this.replica = addressOf(step.replica());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.replica(), "config|set", "config|get", "config|rewrite");
    }

    @Override
    public void begin() {
        NodeCommand set = NodeCommand.of("CONFIG", "SET", "replica-priority", Integer.toString(step.priority()));
        order(step.replica(), List.of(set), PlanObstacle.TAKES_IT_NOT, () -> {
            if (step.isBack()) {
                // the Sentinels had the other value written into its file; it may have none
                ask(step.replica(), ServerRole.REMEMBER, written -> complete());
            } else {
                await();
            }
        });
    }

    private void await() {
        NodeCommand replicas = NodeCommand.of("SENTINEL", "SLAVES", step.name());
        askEach(step.sentinels(), replicas, this::look);
    }

    private void look(List<NodeReply> replies) {
        boolean isRead = replies.stream()
                .filter(NodeReply.Sequence.class::isInstance)
                .allMatch(reply -> SentinelReplyParser.replicas(reply).stream()
                        .filter(one -> Objects.equals(one.instance().address().hostAndPort(), replica.hostAndPort()))
                        .allMatch(one -> one.priority() == step.priority()));
        if (isRead) {
            complete();
        } else {
            laterWithin(PATIENCE_SECONDS, this::await, why(PlanObstacle.PRIORITY_UNREAD, step.replica()));
        }
    }
}
