package org.clusterarium.app.engine.operation.verify;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.ConfigValue;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;

/** Asks a Sentinel for the result of a step. Create it before the step begins. Blocks. */
final class SentinelReadBack {
    private static final Verification PASSED = Verification.passed(CheckResult.CHECKED_SENTINELS);
    /** A Sentinel reads its clock only ten times per second. */
    private static final long CLOCK_TOLERANCE_MILLIS = 500;

    private final ServerReader reader;
    private final long beganNanos = System.nanoTime();

    SentinelReadBack(ServerReader reader) {
        this.reader = reader;
    }

    /** @throws ServerReader.NoAnswer if the Sentinel does not answer, or refuses */
    Verification check(SentinelStep step) {
        return switch (step) {
            case SentinelStep.FailOver _, SentinelStep.Restart _, SentinelStep.Prefer _ -> PASSED;
            case SentinelStep.Monitor added -> checkMonitored(added);
            case SentinelStep.Remove removed ->
                passIf(master(removed.sentinel(), removed.name()).isEmpty(), removed.sentinel());
            case SentinelStep.Reset reset -> passIf(wasReset(reset), reset.sentinel());
            case SentinelStep.Set set ->
                field(set.sentinel(), set.name(), set.option())
                        .filter(value -> ConfigValue.areSame(value, set.value()))
                        .map(same -> PASSED)
                        .orElse(Verification.unverified(
                                CheckResult.CHECK_OTHER_VALUE, set.sentinel().hostAndPort(), set.option()));
        };
    }

    /** The step accepts "Duplicate master name", and another Sentinel may know a later epoch. So the name alone proves nothing. */
    private Verification checkMonitored(SentinelStep.Monitor step) {
        return master(step.sentinel(), step.name())
                .map(fields -> hasAddress(fields, step.master())
                        ? PASSED
                        : Verification.unverified(
                                CheckResult.CHECK_OTHER_VALUE, step.sentinel().hostAndPort(), step.name()))
                .orElseGet(() -> passIf(false, step.sentinel()));
    }

    /** A Sentinel may resolve a host name, so only IP addresses are compared. */
    static boolean hasAddress(Map<String, NodeReply> master, NodeAddress wanted) {
        String ip = IpText.normalised(wanted.host());
        NodeReply none = new NodeReply.Nil();
        return master.getOrDefault("port", none).exact().equals(Integer.toString(wanted.port()))
                && (ip == null
                        || ip.equals(IpText.normalised(
                                master.getOrDefault("ip", none).exact())));
    }

    private static Verification passIf(boolean isChanged, NodeAddress sentinel) {
        return isChanged ? PASSED : Verification.failed(CheckResult.NOT_CHANGED, sentinel.hostAndPort());
    }

    /** Whether the master's {@code role-reported-time} has restarted during the step, as SENTINEL RESET makes it do. */
    private boolean wasReset(SentinelStep.Reset step) {
        Optional<String> age = field(step.sentinel(), step.name(), "role-reported-time");
        long stepMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
        return age.filter(millis ->
                        millis.matches("[0-9]{1,18}") && Long.parseLong(millis) <= stepMillis + CLOCK_TOLERANCE_MILLIS)
                .isPresent();
    }

    private Optional<String> field(NodeAddress sentinel, String name, String field) {
        return master(sentinel, name).map(fields -> fields.get(field)).flatMap(NodeReply::text);
    }

    private Optional<Map<String, NodeReply>> master(NodeAddress sentinel, String name) {
        return reader.require(sentinel, NodeCommand.of("SENTINEL", "MASTERS")).items().stream()
                .map(NodeReply::fields)
                .filter(fields ->
                        fields.getOrDefault("name", new NodeReply.Nil()).exact().equals(name))
                .findFirst();
    }
}
