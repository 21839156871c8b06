package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;

/**
 * {@link PlanStep.AwaitClients}: waits until the server's count of MOVED replies stops growing.
 * Clients that reload the whole slot map cause one MOVED, others one for each slot.
 */
record AwaitClientsStep(PlanStep.AwaitClients step) implements Step {
    /** After this long without a MOVED reply, the clients count as having the new slot map. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    private static final NodeCommand ERRORS = NodeCommand.of("INFO", "errorstats");
    private static final String MOVED = "errorstat_MOVED";

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "info");
    }

    @Override
    public void run(StepIo io) {
        long seconds = PlanStep.AwaitClients.MAX_TIMEOUT_SECONDS;
        Deadline deadline = io.deadline(Duration.ofSeconds(seconds));
        Optional<Long> moved = moved(io);
        Deadline quiet = io.deadline(QUIET);
        // a server that does not answer redirects no client
        while (moved.isPresent() && !quiet.isOver() && !deadline.isOver()) {
            io.sleep(StepIo.POLL_INTERVAL);
            Optional<Long> before = moved;
            moved = moved(io);
            if (!moved.equals(before)) {
                quiet.restart();
                io.progress().awaited = Optional.of(Reason.of(StepObstacle.CLIENTS_ASK, step.node(), seconds));
            }
        }
    }

    /** How often the server has answered MOVED; empty if it does not answer. */
    private Optional<Long> moved(StepIo io) {
        return io.ask(step.node(), ERRORS).text().map(info -> {
            String count = InfoReply.parse(info).text(MOVED).orElse("");
            String digits = count.substring(count.indexOf('=') + 1);
            return digits.matches("[0-9]{1,18}") ? Long.parseLong(digits) : 0L;
        });
    }
}
