package org.clusterarium.views.doctor;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.clusterarium.model.health.Latencies.Slowness;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.investigate.SlowCommand;
import org.clusterarium.model.investigate.SlowLog;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.moment.MomentViewModel;

/** Finds servers that slow commands block repeatedly. It uses their slow logs, so this computer's load does not matter. The logs are read only after a late reply. */
final class BlockedNodes {
    private static final long COOLDOWN_MICROS = 20_000_000;
    private static final long RECENT_SECONDS = 60;
    private static final long LONG_MICROS = 100_000;
    private static final int MIN_LONG_COMMANDS = 3;

    /** Commands that this program sends for polling and slot migration; they are ignored. */
    private static final Set<String> OWN_COMMANDS = Set.of("CLUSTER", "INFO", "MIGRATE", "RESTORE-ASKING");

    private final MomentViewModel moment;
    private final LatestRequest request;
    private SlowLog log = new SlowLog(List.of());
    private long cooldownMicros;

    BlockedNodes(MomentViewModel moment, Executor windowThread) {
        this.moment = moment;
        request = new LatestRequest(windowThread);
        moment.deployment().subscribe(another -> {
            request.cancel();
            log = new SlowLog(List.of());
            cooldownMicros = 0;
        });
    }

    /** Called once per frame, with the wall time since the last call, and whether a recent answer came late. */
    void pulse(long elapsedWallMicros, boolean wasLate) {
        cooldownMicros -= elapsedWallMicros;
        boolean isRemote = moment.deployment().get().flatMap(Deployment::remote).isPresent();
        if (cooldownMicros <= 0 && wasLate && isRemote && moment.live().get()) {
            cooldownMicros = COOLDOWN_MICROS;
            // after a failure, the next late reply triggers another read
            moment.inspection()
                    .ifPresent(port ->
                            request.await(port.investigate(Investigator::slowLog), read -> log = read, failure -> {}));
        }
    }

    /** Each blocked node with its longest command, and when its last long command ended. */
    Map<NodeId, Slowness> found() {
        return found(log, moment.reachableTopology(), moment.timeMicros().get());
    }

    static Map<NodeId, Slowness> found(SlowLog log, ClusterTopology topology, long nowMicros) {
        long nowSeconds = TimeUnit.MICROSECONDS.toSeconds(nowMicros);
        Map<String, List<SlowCommand>> byNode = log.entries().stream()
                .filter(one -> one.micros() >= LONG_MICROS && Math.abs(nowSeconds - one.atSeconds()) <= RECENT_SECONDS)
                .filter(one -> !OWN_COMMANDS.contains(one.words().getFirst().toUpperCase(Locale.ROOT)))
                .collect(Collectors.groupingBy(one -> one.node().hostAndPort()));
        Map<NodeId, Slowness> found = new LinkedHashMap<>();
        for (ClusterNode node : topology.nodes()) {
            List<SlowCommand> own = byNode.getOrDefault(node.address().hostAndPort(), List.of());
            if (own.size() >= MIN_LONG_COMMANDS) {
                long worst = own.stream().mapToLong(SlowCommand::micros).max().orElseThrow();
                found.put(
                        node.id(),
                        new Slowness(TimeUnit.SECONDS.toMicros(own.getFirst().atSeconds()), worst));
            }
        }
        return found;
    }
}
