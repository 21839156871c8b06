package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationEvent.Noted;
import org.clusterarium.model.operation.RestartCheck;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.AddressId;

/** {@link SentinelStep.Restart}: waits for the person, then until the Sentinel could take part in a failover again. */
record SentinelRestartStep(StepContext context, SentinelStep.Restart step) implements Step {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    @Override
    public void needs(RequiredRights rights) {
        // it only talks to a Sentinel
    }

    @Override
    public void run(StepIo io) {
        String runIdBefore = step.withHost() ? "" : awaitRestartByUser(io);
        Deadline deadline = io.deadline(StepIo.LOADING_TIMEOUT);
        Optional<Reason> difference = Optional.empty();
        // poll until the Sentinel is ready, or the user accepts a difference
        while (!io.takeProceed() || difference.isEmpty()) {
            List<NodeReply> replies = io.askWithTimeout(new SentinelQuery(step.sentinel(), step.name()).questions());
            Optional<String> info = replies.getFirst().text();
            if (info.isEmpty()) {
                deadline.retry(whyNoReply(replies.getFirst()));
                continue;
            }
            difference = step.withHost() ? Optional.empty() : difference(runIdBefore, info.get());
            io.askPerson(difference);
            if (difference.isPresent()) {
                deadline.restart();
                io.sleep(POLL_INTERVAL);
            } else if (hasFoundOthers(replies)) {
                return;
            } else {
                deadline.retry(Reason.of(
                        SentinelObstacle.SENTINEL_FORGETFUL, step.sentinel().hostAndPort()));
            }
        }
    }

    /** Waits until the person has restarted the Sentinel. Returns its run id from before. */
    private String awaitRestartByUser(StepIo io) {
        // keep the note from before an interruption: the Sentinel may have been restarted since
        String runId = new RestartCheck(context.notes(), "")
                .before(AddressId.of(step.sentinel()))
                .map(Noted::runId)
                .orElseGet(() -> noteRunId(io));
        io.progress().waitsForPerson = true;
        while (!io.takeProceed()) {
            io.sleep(POLL_INTERVAL);
        }
        io.progress().waitsForPerson = false;
        return runId;
    }

    private String noteRunId(StepIo io) {
        Optional<String> runId = io.askWithTimeout(List.of(new Question(step.sentinel(), StepIo.INFO)))
                .getFirst()
                .text()
                .map(SentinelRestartStep::runId);
        runId.ifPresent(id -> io.progress().notes.add(new Noted(AddressId.of(step.sentinel()), false, id, "", 0, "")));
        return runId.orElse("");
    }

    private static String runId(String info) {
        return InfoReply.parse(info).text("run_id").orElse("");
    }

    private Optional<Reason> difference(String runIdBefore, String info) {
        return new RestartCheck(context.notes(), step.version())
                .ofSentinel(
                        step.sentinel().hostAndPort(),
                        runIdBefore,
                        runId(info),
                        NodeInfo.parse(info).version());
    }

    /** Why the Sentinel does not answer. Blames the password if ours has spaces (findings/sentinel-forgets-how-to-read-its-own-file.sh). */
    private Reason whyNoReply(NodeReply reply) {
        String address = step.sentinel().hostAndPort();
        return context.routes().hasPasswordWithSpaces()
                ? Reason.of(SentinelObstacle.SENTINEL_PASSWORD_UNQUOTED, address)
                : Reason.of(StepObstacle.GIVES_NO_ANSWER, address, Reason.fromReply(reply));
    }

    private boolean hasFoundOthers(List<NodeReply> replies) {
        return SentinelQuery.master(replies, step.name())
                .filter(master -> master.usableSentinels() > step.others()
                        && master.promotableReplicas().size() >= step.replicas())
                .isPresent();
    }
}
