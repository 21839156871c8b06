package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.clusterarium.app.operation.ServerQuery;
import org.clusterarium.app.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.operation.SettingTrial;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.Configure}. A server without a file, or whose file this user may not write, keeps the value until it restarts. */
final class ConfigureStep extends NodeStep {
    private final PlanStep.Configure step;
    private List<Verification> saved = List.of();

    ConfigureStep(StepContext context, PlanStep.Configure step) {
        super(context);
        this.step = step;
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "config|set", "config|get", "info");
    }

    @Override
    public void begin() {
        if (step.isTrial()) {
            askInTurn(
                    step.node(),
                    SettingTrial.QUESTIONS,
                    before -> set(
                            step.value(),
                            () -> watch(new SettingTrial(before), isFirst() ? 0 : SettingTrial.WATCH_MILLIS)));
        } else {
            set(step.value(), this::save);
        }
    }

    /** Only the first node is watched for a while. One look at each other node keeps a large cluster quick. */
    private boolean isFirst() {
        return context().plan().steps().getFirst().equals(step);
    }

    private void set(String value, Runnable then) {
        order(
                step.node(),
                List.of(NodeCommand.of("CONFIG", "SET", step.parameter(), value)),
                PlanObstacle.TAKES_IT_NOT,
                then);
    }

    /** Also if a stop is wanted: the node must not be left with a value that harms it. */
    private void watch(SettingTrial trial, long millis) {
        askInTurn(step.node(), SettingTrial.QUESTIONS, now -> {
            Optional<Reason> harm = trial.harm(now);
            if (harm.isPresent()) {
                undo(harm.get());
            } else if (millis < SettingTrial.WATCH_MILLIS) {
                afterPause(() -> watch(trial, millis + PAUSE_MILLIS));
            } else {
                save();
            }
        });
    }

    private void undo(Reason harm) {
        NodeCommand set = NodeCommand.of("CONFIG", "SET", step.parameter(), step.before());
        NodeCommand get = NodeCommand.of("CONFIG", "GET", step.parameter());
        askInTurn(step.node(), List.of(set, get), replies -> {
            boolean isBack = ServerQuery.settings(List.of(replies.getLast())).containsValue(step.before());
            fail(why(
                    isBack ? PlanObstacle.TRIAL_UNDONE : PlanObstacle.TRIAL_NOT_UNDONE,
                    step.node(),
                    step.parameter(),
                    harm));
        });
    }

    private void save() {
        if (step.parameter().equals("appendonly")) {
            awaitAof();
        } else {
            rewrite();
        }
    }

    /** A server that starts with {@code appendonly yes} and without that file has no keys. So the option is saved only after the file. */
    private void awaitAof() {
        ask(step.node(), INFO, reply -> {
            InfoReply info = InfoReply.of(reply);
            boolean isOn = info.number("aof_enabled").orElse(1) == 1;
            boolean isWriting = info.number("aof_rewrite_in_progress").orElse(1) == 1;
            boolean isScheduled = info.number("aof_rewrite_scheduled").orElse(1) == 1;
            if (isOn && !isWriting && info.text("aof_last_bgrewrite_status").equals(Optional.of("err"))) {
                Consumer<Reason> end = step.isTrial() ? this::undo : this::fail;
                end.accept(why(PlanObstacle.AOF_UNWRITTEN, step.node()));
            } else if (isOn && (isWriting || isScheduled)) {
                laterWithin(LOADING_SECONDS, this::awaitAof, why(PlanObstacle.AOF_PENDING, step.node()));
            } else {
                rewrite();
            }
        });
    }

    private void rewrite() {
        if (!step.rewrite()) {
            complete();
            return;
        }
        ask(step.node(), INFO, reply -> {
            InfoReply info = InfoReply.of(reply);
            Set<WriteObstacle> found = NodeInfo.of(info).obstacles();
            List<NodeId> node = List.of(step.node());
            // CONFIG REWRITE would also save an appendonly that has no file yet
            if (found.contains(WriteObstacle.AOF_REWRITE) || found.contains(WriteObstacle.AOF_MISSING)) {
                end(PlanObstacle.CHECKED_REWRITE_SKIPPED, node);
                return;
            }
            ask(step.node(), ServerRole.REMEMBER, written -> {
                if (written.isOk()) {
                    end(PlanObstacle.CHECKED_REWRITE, 1L);
                } else if (info.text("config_file").equals(Optional.of(""))) {
                    end(PlanObstacle.CHECKED_NO_FILE, node);
                } else {
                    end(PlanObstacle.CHECKED_NO_REWRITE, node, said(written));
                }
            });
        });
    }

    private void end(PlanObstacle rewrite, Object... facts) {
        saved = List.of(Verification.passed(rewrite, facts));
        complete();
    }

    @Override
    public List<Verification> verifications() {
        return saved;
    }
}
