package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.RestartCheck;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelStep;

/** {@link SentinelStep.Restart}: waits for the person, then until the Sentinel could take part in a failover again. */
final class SentinelRestartStep extends NodeStep {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SentinelStep.Restart step;
    private final RestartCheck check;
    private String runIdBefore = "";
    private boolean isHandedOver;
    /** Seconds from the beginning until the person was last at work. */
    private long workedUntil;

    private Optional<Reason> difference = Optional.empty();

    SentinelRestartStep(StepContext context, SentinelStep.Restart step) {
        super(context);
        this.step = step;
        this.check = new RestartCheck(context.notes(), step.version());
    }

    @Override
    public void needs(RequiredRights rights) {
        // it only talks to a Sentinel
    }

    @Override
    public void begin() {
        if (step.withHost()) {
            look();
            return;
        }
        askPatiently(List.of(new Question(step.sentinel(), INFO)), replies -> {
            runIdBefore = replies.get(0).text().map(SentinelRestartStep::runId).orElse("");
            isHandedOver = true;
        });
    }

    private static String runId(String info) {
        return InfoReply.parse(info).text("run_id").orElse("");
    }

    private void look() {
        String address = step.sentinel().hostAndPort();
        askPatiently(new SentinelQuery(step.sentinel(), step.name()).questions(), replies -> {
            Optional<String> info = replies.get(0).text();
            if (isFinished()) {
                return;
            }
            if (info.isEmpty()) {
                laterWithin(workedUntil + LOADING_SECONDS, this::look, silence(address, replies.get(0)));
                return;
            }
            difference = step.withHost()
                    ? Optional.empty()
                    : check.ofSentinel(
                            address,
                            runIdBefore,
                            runId(info.get()),
                            NodeInfo.parse(info.get()).version());
            if (difference.isPresent()) {
                workedUntil = seconds();
                later(PAUSE_NANOS, this::look);
            } else {
                awaitOthers(replies);
            }
        });
    }

    /** A Sentinel does not tell its password, so ours stands for it (findings/sentinel-forgets-how-to-read-its-own-file.sh). */
    private Reason silence(String address, NodeReply reply) {
        return context().routes().hasPasswordWithSpaces()
                ? why(PlanObstacle.SENTINEL_PASSWORD_UNQUOTED, address)
                : why(PlanObstacle.GIVES_NO_ANSWER, address, said(reply));
    }

    private void awaitOthers(List<NodeReply> replies) {
        boolean hasFound = SentinelQuery.master(replies, step.name())
                .filter(master -> master.usableSentinels() > step.others()
                        && master.heirs().size() >= step.replicas())
                .isPresent();
        if (hasFound) {
            complete();
        } else {
            laterWithin(
                    workedUntil + LOADING_SECONDS,
                    this::look,
                    why(PlanObstacle.SENTINEL_FORGETFUL, step.sentinel().hostAndPort()));
        }
    }

    @Override
    public boolean waitsForPerson() {
        return (isHandedOver || difference.isPresent()) && !isFinished();
    }

    @Override
    public Optional<Reason> awaited() {
        return difference.isPresent() && !isFinished() ? difference : super.awaited();
    }

    /** The first time the person has done the work, then accepts what differs. */
    @Override
    public void proceed() {
        if (isHandedOver) {
            isHandedOver = false;
            workedUntil = seconds();
            look();
        } else if (difference.isPresent()) {
            complete();
        }
    }

    @Override
    public void stop() {
        super.stop();
        stopsHere();
    }
}
