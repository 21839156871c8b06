package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;

/**
 * Reconstructs Sentinels from their logs, to simulate a failover again. The logs name the master, the quorum and the Sentinels. All other settings are Redis
 * defaults, not observed values.
 */
public final class LoggedSentinels {
    /** The text of a {@code +odown} event. Groups: 1 name of the master, 2 host, 3 port, 4 quorum. */
    private static final Pattern ODOWN = Pattern.compile("master (\\S+) (\\S+) (\\d{1,5}) #quorum \\d+/(\\d{1,4})");
    /** The text of an event about another Sentinel. Groups: 1 id, 2 host, 3 port. */
    private static final Pattern PEER = Pattern.compile("sentinel ([0-9a-f]{40}) (\\S+) (\\d{1,5}) @ .*");

    private static final int DEFAULT_PORT = 26_379;
    private static final long FAILOVER_TIMEOUT_MILLIS = 180_000;

    private LoggedSentinels() {}

    /**
     * The deployment just before a failure, with the Sentinels that then agreed on it.
     *
     * @param timeline made of logs
     * @param downAfterMillis the Sentinels' {@code down-after-milliseconds}, which logs do not contain
     * @return empty if no Sentinel wrote such an agreement, or fewer Sentinels are known than the quorum needs
     */
    public static Optional<DeploymentSnapshot> before(Timeline timeline, long failureMicros, long downAfterMillis) {
        DeploymentSnapshot before = timeline.snapshotAt(failureMicros - 1);
        Map<NodeId, NodeAddress> sentinels = sentinels(timeline);
        return sentinelEvents(timeline, failureMicros)
                .filter(published -> published.event().equals("+odown"))
                .map(published -> ODOWN.matcher(published.text()))
                .filter(Matcher::matches)
                .findFirst()
                .filter(odown -> Integer.parseInt(odown.group(4)) <= sentinels.size())
                .flatMap(odown -> before.topology().masters().stream()
                        .filter(master -> master.address().withoutBus().equals(address(odown)))
                        .findFirst()
                        .map(master -> report(
                                odown.group(1),
                                new MonitorSettings(
                                        Integer.parseInt(odown.group(4)), downAfterMillis, FAILOVER_TIMEOUT_MILLIS, 1),
                                master,
                                before.topology())))
                .map(master -> before.with(reports(master, sentinels, before.timeMicros())));
    }

    private static Stream<TraceEvent.SentinelPublished> sentinelEvents(Timeline timeline, long fromMicros) {
        return timeline.events(fromMicros, Long.MAX_VALUE).stream()
                .filter(TraceEvent.SentinelPublished.class::isInstance)
                .map(TraceEvent.SentinelPublished.class::cast);
    }

    private static NodeAddress address(Matcher parts) {
        return new NodeAddress(parts.group(2), Integer.parseInt(parts.group(3)), 0);
    }

    /** Where the Sentinels are, as far as their logs name each other. */
    public static Map<NodeId, NodeAddress> addresses(Timeline timeline) {
        Map<NodeAddress, NodeId> named = new LinkedHashMap<>();
        sentinelEvents(timeline, Long.MIN_VALUE)
                .map(published -> PEER.matcher(published.text()))
                .filter(Matcher::matches)
                .forEach(peer -> named.put(address(peer), new NodeId(peer.group(1))));
        Map<NodeId, NodeAddress> all = new TreeMap<>();
        named.forEach((address, id) -> all.put(id, address));
        return all;
    }

    /** All Sentinels with their addresses. Rotated logs may lack ids and addresses; a Sentinel known only from its own log gets a made-up host. */
    private static Map<NodeId, NodeAddress> sentinels(Timeline timeline) {
        Map<NodeId, NodeAddress> all = addresses(timeline);
        List<NodeId> writers = sentinelEvents(timeline, Long.MIN_VALUE)
                .map(TraceEvent.SentinelPublished::sentinel)
                .distinct()
                .toList();
        for (NodeId writer : writers) {
            if (all.size() < writers.size()) {
                all.putIfAbsent(writer, new NodeAddress("sentinel" + (all.size() + 1), DEFAULT_PORT, 0));
            }
        }
        return all;
    }

    private static MasterReport report(
            String name, MonitorSettings settings, ClusterNode master, ClusterTopology topology) {
        List<ReplicaReport> replicas = topology.replicasOf(master.id()).stream()
                .map(replica -> new ReplicaReport(
                        healthyInstance(replica.address(), replica.id(), "slave"),
                        Optional.of(master.address().withoutBus()),
                        0,
                        ClusterPicture.Watching.DEFAULT_PRIORITY,
                        0,
                        0,
                        false))
                .toList();
        return new MasterReport(
                name,
                healthyInstance(master.address(), master.id(), "master"),
                settings,
                0,
                "",
                0,
                false,
                replicas,
                List.of());
    }

    private static SentinelReports reports(MasterReport master, Map<NodeId, NodeAddress> sentinels, long timeMicros) {
        List<SentinelReport> reports = new ArrayList<>();
        sentinels.forEach((id, address) -> {
            List<InstanceReport> peers = sentinels.entrySet().stream()
                    .filter(other -> !other.getKey().equals(id))
                    .map(other -> healthyInstance(other.getValue(), other.getKey(), "sentinel"))
                    .toList();
            reports.add(new SentinelReport(
                    address,
                    Optional.of(id),
                    id.value(),
                    true,
                    timeMicros,
                    false,
                    "",
                    List.of(master.withPeers(master.replicas(), peers))));
        });
        return new SentinelReports(reports);
    }

    private static InstanceReport healthyInstance(NodeAddress address, NodeId id, String role) {
        return new InstanceReport(address.withoutBus(), id.value(), Set.of(role), 0, 0, 0);
    }
}
