package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.SentinelReplyParser;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.StepObstacle;

/** {@link SentinelStep.Prefer}. Sentinels read the priority with INFO, every ten seconds. */
record PreferStep(SentinelStep.Prefer step) implements Step {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.replica(), "config|set", "config|get", "config|rewrite");
    }

    @Override
    public void run(StepIo io) {
        Deadline deadline = io.deadline(TIMEOUT);
        NodeCommand set = NodeCommand.of("CONFIG", "SET", "replica-priority", Integer.toString(step.priority()));
        io.require(step.replica(), StepObstacle.TAKES_IT_NOT, set);
        if (step.isBack()) {
            // the Sentinels made the server save the other value in its config file; it may have no file
            io.ask(step.replica(), ServerRole.CONFIG_REWRITE);
            return;
        }
        while (!isKnownToSentinels(io)) {
            deadline.retry(whyUnknown(io));
        }
    }

    private Reason whyUnknown(StepIo io) {
        NodeReply reply = io.askWithTimeout(io.questions(step.replica(), List.of(StepIo.INFO)))
                .getFirst();
        return reply.answered()
                ? Reason.of(SentinelObstacle.PRIORITY_UNREAD, step.replica())
                : Reason.of(StepObstacle.GIVES_NO_ANSWER, step.replica(), Reason.fromReply(reply));
    }

    private boolean isKnownToSentinels(StepIo io) {
        String replica = io.context().addressOf(step.replica()).hostAndPort();
        // Sentinels learn of a server that has just joined up to ten seconds late
        boolean isNew = io.context().before().node(step.replica()).isEmpty();
        return io.askEach(step.sentinels(), NodeCommand.of("SENTINEL", "SLAVES", step.name())).stream()
                .filter(NodeReply.Array.class::isInstance)
                .allMatch(reply -> SentinelReplyParser.replicas(reply).stream()
                        .filter(one -> one.instance().address().hostAndPort().equals(replica))
                        .map(one -> one.priority() == step.priority())
                        .reduce(Boolean::logicalAnd)
                        .orElse(!isNew));
    }
}
