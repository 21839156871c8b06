package org.clusterarium.app.operation.step;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;

/**
 * {@link PlanStep.AwaitClients}: the server counts how often it has answered MOVED. Clients that read the whole slot map ask once, others once for each slot.
 */
final class AwaitClientsStep extends NodeStep {
    /** So long without such an answer means that clients know better. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final NodeCommand ERRORS = NodeCommand.of("INFO", "errorstats");
    private static final String MOVED = "errorstat_MOVED";

    private final PlanStep.AwaitClients step;
    private long moved = -1;
    private long askedNanos = context().time().nanoTime();
    private boolean isAsked;

    AwaitClientsStep(StepContext context, PlanStep.AwaitClients step) {
        super(context);
        this.step = step;
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "info");
    }

    @Override
    public void begin() {
        ask(step.node(), ERRORS, reply -> {
            long now = context().time().nanoTime();
            long answers = reply.text().map(AwaitClientsStep::moved).orElse(0L);
            if (answers != moved) {
                isAsked = moved >= 0;
                moved = answers;
                askedNanos = now;
            }
            boolean isQuiet = now - askedNanos >= QUIET_NANOS;
            // a server that does not answer redirects no client
            if (reply.text().isEmpty() || isQuiet || seconds() >= PlanStep.AwaitClients.MOST_PATIENCE_SECONDS) {
                complete();
            } else {
                later(this::begin);
            }
        });
    }

    private static long moved(String info) {
        String count = InfoReply.parse(info).text(MOVED).orElse("");
        String digits = count.substring(count.indexOf('=') + 1);
        return digits.matches("[0-9]{1,18}") ? Long.parseLong(digits) : 0;
    }

    @Override
    public Optional<Reason> awaited() {
        return isFinished() || !isAsked
                ? Optional.empty()
                : Optional.of(
                        Reason.of(PlanObstacle.CLIENTS_ASK, step.node(), PlanStep.AwaitClients.MOST_PATIENCE_SECONDS));
    }
}
