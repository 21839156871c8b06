package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.operation.SettingTrial;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.ConfigObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.Configure}. A server without a file, or whose file this user may not write, keeps the value until it restarts. */
record ConfigureStep(PlanStep.Configure step) implements Step {
    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "config|set", "config|get", "info");
    }

    @Override
    public void run(StepIo io) {
        Optional<SettingTrial> trial = step.isTrial()
                ? Optional.of(new SettingTrial(io.ask(step.node(), SettingTrial.QUESTIONS)))
                : Optional.empty();
        io.require(step.node(), StepObstacle.TAKES_IT_NOT, set(step.value()));
        trial.ifPresent(before -> watch(io, before));
        if (step.parameter().equals("appendonly")) {
            awaitAof(io);
        }
        if (step.rewrite()) {
            io.progress().verifications = rewrite(io, List.of(step.node()));
        }
    }

    private NodeCommand set(String value) {
        return NodeCommand.of("CONFIG", "SET", step.parameter(), value);
    }

    /** Watches the node for harm from the new value, and undoes it if needed. Ignores stop requests, so that no harmful value stays set. */
    private void watch(StepIo io, SettingTrial trial) {
        // only the first node of each option is watched for a while; one poll of each other node keeps a large cluster
        // quick
        boolean isFirst = io.context().plan().steps().stream()
                .filter(other -> other instanceof PlanStep.Configure set
                        && set.parameter().equals(step.parameter()))
                .limit(1)
                .anyMatch(step::equals);
        for (long left = isFirst ? SettingTrial.WATCH_MILLIS : 0; ; left -= StepIo.POLL_INTERVAL.toMillis()) {
            Optional<Reason> harm = trial.harm(io.ask(step.node(), SettingTrial.QUESTIONS));
            if (harm.isPresent()) {
                throw undo(io, harm.get());
            } else if (left <= 0) {
                return;
            }
            io.sleepThroughStop(StepIo.POLL_INTERVAL);
        }
    }

    /** Sets the old value again, and returns the failure of the step. */
    private RefusedException undo(StepIo io, Reason harm) {
        List<NodeReply> replies =
                io.ask(step.node(), List.of(set(step.before()), NodeCommand.of("CONFIG", "GET", step.parameter())));
        boolean isBack = ServerQuery.settings(List.of(replies.getLast())).containsValue(step.before());
        return new RefusedException(
                isBack ? ConfigObstacle.TRIAL_UNDONE : ConfigObstacle.TRIAL_NOT_UNDONE,
                step.node(),
                step.parameter(),
                harm);
    }

    /** Waits until the AOF is written, before the option is saved. A server that starts with {@code appendonly yes} and no AOF has no keys. */
    private void awaitAof(StepIo io) {
        Deadline deadline = io.deadline(StepIo.LOADING_TIMEOUT);
        while (true) {
            InfoReply info = InfoReply.of(io.ask(step.node(), StepIo.INFO));
            boolean isOn = info.number("aof_enabled").orElse(1) == 1;
            boolean isWriting = info.number("aof_rewrite_in_progress").orElse(1) == 1;
            boolean isScheduled = info.number("aof_rewrite_scheduled").orElse(1) == 1;
            if (isOn && !isWriting && info.text("aof_last_bgrewrite_status").equals(Optional.of("err"))) {
                Reason unwritten = Reason.of(ConfigObstacle.AOF_UNWRITTEN, step.node());
                throw step.isTrial() ? undo(io, unwritten) : new RefusedException(unwritten);
            } else if (!isOn || !isWriting && !isScheduled) {
                return;
            }
            deadline.retry(Reason.of(ConfigObstacle.AOF_PENDING, step.node()));
        }
    }

    /** Sends CONFIG REWRITE to all these servers at once, and returns the outcome at each. */
    static List<Verification> rewrite(StepIo io, List<NodeId> servers) {
        List<NodeAddress> addresses =
                servers.stream().map(io.context()::addressOf).toList();
        List<InfoReply> infos =
                io.askEach(addresses, StepIo.INFO).stream().map(InfoReply::of).toList();
        List<NodeAddress> ready = IntStream.range(0, servers.size())
                .filter(i -> mayRewrite(infos.get(i)))
                .mapToObj(addresses::get)
                .toList();
        Iterator<NodeReply> written =
                io.askEach(ready, ServerRole.CONFIG_REWRITE).iterator();
        List<Verification> outcomes = new ArrayList<>();
        for (int i = 0; i < servers.size(); i++) {
            List<NodeId> node = List.of(servers.get(i));
            outcomes.add(
                    mayRewrite(infos.get(i))
                            ? outcome(node, infos.get(i), written.next())
                            : Verification.passed(CheckResult.CHECKED_REWRITE_SKIPPED, node));
        }
        return outcomes;
    }

    /** CONFIG REWRITE would also save an appendonly that has no file yet. */
    private static boolean mayRewrite(InfoReply info) {
        Set<WriteObstacle> found = NodeInfo.of(info).obstacles();
        return !found.contains(WriteObstacle.AOF_REWRITE) && !found.contains(WriteObstacle.AOF_MISSING);
    }

    private static Verification outcome(List<NodeId> node, InfoReply info, NodeReply written) {
        if (written.isOk()) {
            return Verification.passed(CheckResult.CHECKED_REWRITE, 1L);
        }
        return info.hasConfigFile().orElse(true)
                ? Verification.passed(CheckResult.CHECKED_NO_REWRITE, node, Reason.fromReply(written))
                : Verification.passed(CheckResult.CHECKED_NO_FILE, node);
    }
}
