package org.clusterarium.views.sentinel;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.PromotionCheck;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.RecordedDeployment;

/** Three Sentinels that watch {@code shop} on 10.0.0.1 with two replicas. The first one alone does not reach the master. */
public final class SampleSentinels {
    static final long AT = 1_700_000_000_000_000L;

    private SampleSentinels() {}

    public static RecordedDeployment recorded() {
        return recorded(snapshot());
    }

    /** The same group, with this result at the replica that would take over. */
    public static RecordedDeployment with(PromotionCheck ofSuccessor) {
        return recorded(snapshot().with(snapshot().sentinels().with(Map.of(AddressId.of(server(2)), ofSuccessor))));
    }

    private static RecordedDeployment recorded(DeploymentSnapshot snapshot) {
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(snapshot);
        for (int i = 1; i <= 2; i++) {
            timeline.append(new TraceEvent.SentinelPublished(
                    AT - 2_000_000 + i, id(i), "+odown", "master shop 10.0.0.1 6379 #quorum 2/2"));
        }
        timeline.append(
                new TraceEvent.SentinelPublished(AT - 1_000_000, id(1), "+vote-for-leader", id(2).value() + " 7"));
        timeline.append(new TraceEvent.SentinelPublished(AT - 500_000, id(1), "+no-such-event", ""));
        return new RecordedDeployment(Recording.of("shop", timeline, AT - 5_000_000, AT));
    }

    static DeploymentSnapshot snapshot() {
        return snapshot(AT);
    }

    static DeploymentSnapshot snapshot(long micros) {
        SentinelReports reports = new SentinelReports(IntStream.rangeClosed(1, 3)
                .mapToObj(number -> report(number, micros))
                .toList());
        return new DeploymentSnapshot(
                        micros,
                        MergedView.of(SentinelViews.of(reports)),
                        List.of(),
                        Map.of(),
                        ClusterHealth.UNKNOWN,
                        ProbeReport.NONE)
                .with(reports);
    }

    private static SentinelReport report(int number, long micros) {
        List<InstanceReport> others = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            if (i != number) {
                others.add(instance(sentinel(i), id(i).value(), "sentinel"));
            }
        }
        MasterReport master = new MasterReport(
                "shop",
                instance(server(1), "run1", number == 1 ? "s_down,master" : "master"),
                new MonitorSettings(2, 5_000, 10_000, 1),
                6,
                "",
                100,
                false,
                List.of(replica(2, 100), replica(3, 0)),
                others);
        return new SentinelReport(
                sentinel(number), Optional.of(id(number)), "run", true, micros, false, "redis 8.0.2", List.of(master));
    }

    private static ReplicaReport replica(int host, int priority) {
        return new ReplicaReport(
                instance(server(host), "run" + host, "slave"), Optional.of(server(1)), 0, priority, 400, 100, false);
    }

    private static InstanceReport instance(NodeAddress address, String id, String flags) {
        return new InstanceReport(address, id, Set.of(flags.split(",")), 200, 200, 0);
    }

    private static NodeAddress server(int host) {
        return new NodeAddress("10.0.0." + host, 6379, 0);
    }

    private static NodeAddress sentinel(int host) {
        return new NodeAddress("10.0.0." + host, 26379, 0);
    }

    static NodeId id(int sentinel) {
        return new NodeId(Integer.toString(sentinel).repeat(NodeId.LENGTH));
    }
}
