package org.clusterarium.model.check;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/** Finds hosts that answer this program, but have lost the other hosts. */
public final class NetworkCuts {
    private NetworkCuts() {}

    /** The hosts whose servers all answer, and are parted from the others in both directions. */
    public static List<HostStatus> of(DeploymentSnapshot poll) {
        return poll.hosts().stream()
                .filter(host -> host.nodes().stream().allMatch(poll::answers))
                .filter(host -> hasPartedSentinel(host, poll) || hasPartedNodes(host, poll))
                .toList();
    }

    /** Whether the nodes of the host have lost the majority, and a node that has the majority has lost one of them. */
    private static boolean hasPartedNodes(HostStatus host, DeploymentSnapshot poll) {
        return host.nodes().stream()
                .anyMatch(node -> Stream.ofNullable(poll.views().get(node))
                        .filter(own -> hasFlags(own) && !own.hasMajority())
                        .anyMatch(own -> poll.views().entrySet().stream()
                                .anyMatch(other -> !host.nodes().contains(other.getKey())
                                        && poll.answers(other.getKey())
                                        && hasLost(own, other.getKey())
                                        && hasLost(other.getValue(), node)
                                        && other.getValue().hasMajority())));
    }

    private static boolean hasFlags(ClusterTopology view) {
        return view.nodes().stream().anyMatch(ClusterNode::isFlagged);
    }

    private static boolean hasLost(ClusterTopology view, NodeId node) {
        return view.node(node).filter(ClusterNode::isFlagged).isPresent();
    }

    /**
     * Whether a Sentinel of the host and at least two others have lost each other. That shows the cut before a failover does, after which the Sentinels start the
     * timeout of the old master again.
     */
    public static boolean hasPartedSentinel(HostStatus host, DeploymentSnapshot poll) {
        List<SentinelReport> answering =
                poll.sentinels().all().stream().filter(SentinelReport::answers).toList();
        List<SentinelReport> outside =
                answering.stream().filter(one -> !host.has(one.address())).toList();
        return outside.size() > 1
                && answering.stream()
                        .filter(one -> host.has(one.address()))
                        .anyMatch(
                                own -> outside.stream().allMatch(other -> hasLost(own, other) && hasLost(other, own)));
    }

    private static boolean hasLost(SentinelReport sentinel, SentinelReport peer) {
        return sentinel.masters().stream()
                .flatMap(master -> master.sentinels().stream())
                .anyMatch(seen ->
                        seen.address().hostAndPort().equals(peer.address().hostAndPort())
                                && seen.isLost()
                                && !seen.isRefusing());
    }
}
