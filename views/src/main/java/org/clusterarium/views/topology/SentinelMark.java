package org.clusterarium.views.topology;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/** What is written of the Sentinel on a host; its texts are {@code sentinel.<name>}. */
enum SentinelMark {
    /** There is none. */
    NONE,
    WATCHES,
    /** It was elected, or stands for election, and replaces a master. */
    LEADS,
    SILENT;

    /** The masters that the Sentinels on a host send clients to: two opinions are seen as two lines. */
    static List<NodeId> watched(SentinelReports reports, HostStatus host, ClusterTopology topology) {
        Set<String> masters = reports.all().stream()
                .filter(one -> host.has(one.address()) && one.answers())
                .flatMap(one -> one.masters().stream())
                .map(master -> master.instance().address().hostAndPort())
                .collect(Collectors.toSet());
        if (masters.isEmpty()) {
            // asked for each host: a thousand hosts would compare a million addresses
            return List.of();
        }
        return topology.nodes().stream()
                .filter(node -> masters.contains(node.address().hostAndPort()))
                .map(ClusterNode::id)
                .toList();
    }

    static SentinelMark of(SentinelReports reports, HostStatus host) {
        List<SentinelReport> there =
                reports.all().stream().filter(one -> host.has(one.address())).toList();
        if (there.isEmpty()) {
            return NONE;
        }
        if (there.stream().noneMatch(SentinelReport::answers)) {
            return SILENT;
        }
        return there.stream()
                        .flatMap(one -> one.masters().stream())
                        .anyMatch(master -> !master.failoverState().isEmpty())
                ? LEADS
                : WATCHES;
    }
}
