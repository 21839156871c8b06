package org.clusterarium.model.observe;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.Listing;
import org.clusterarium.model.loss.Reading;
import org.clusterarium.model.parse.ClusterInfo;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.Shape;

/**
 * What one node reported about itself and its cluster in one poll.
 *
 * @param address where it was polled, which may differ from the address it announces
 * @param timeMicros when its last answer arrived
 * @param view its CLUSTER NODES
 * @param opsPerSecond as in {@link org.clusterarium.model.deployment.NodeStatus}; in the first poll as the server samples it
 * @param runId of the process, empty if unknown: shows whether two addresses lead to the same server
 * @param viewMicros when it reported its view and cluster state; may be older than its INFO
 * @param self its own line in its view; empty if there is none
 * @param writes the evidence about lost writes in its INFO, with times of its own
 */
public record NodeObservation(
        NodeAddress address,
        long timeMicros,
        ClusterTopology view,
        NodeInfo info,
        ClusterInfo cluster,
        double opsPerSecond,
        String runId,
        long viewMicros,
        Optional<ClusterNode> self,
        Optional<Reading> writes) {
    /** A view counts as current if it is at most this much older than the newest one. Large clusters are polled in turns. */
    private static final long RECENT_MICROS = 3_000_000;

    /** The observation of a member of a cluster. */
    public NodeObservation(
            NodeAddress address,
            long timeMicros,
            ClusterTopology view,
            NodeInfo info,
            ClusterInfo cluster,
            double opsPerSecond) {
        this(address, timeMicros, view, info, cluster, opsPerSecond, "", timeMicros, view.myself(), Optional.empty());
    }

    /** The observation of a server outside a cluster. */
    static NodeObservation ofServer(
            NodeAddress address, long timeMicros, ReplicationView view, NodeInfo info, double opsPerSecond) {
        ClusterTopology topology = view.topology();
        ClusterInfo health = ReplicationView.health(info);
        return new NodeObservation(
                address,
                timeMicros,
                topology,
                info,
                health,
                opsPerSecond,
                info.runId(),
                timeMicros,
                topology.myself(),
                Optional.empty());
    }

    /** Returns the answers whose views are current, compared with the newest view. */
    static List<NodeObservation> recent(List<NodeObservation> answers) {
        long newest =
                answers.stream().mapToLong(NodeObservation::viewMicros).max().orElse(0);
        return answers.stream()
                .filter(answer -> answer.viewMicros() >= newest - RECENT_MICROS)
                .toList();
    }

    /** Marks the answers as {@code Shape.GROUPS} if Sentinels monitor several masters; otherwise returns them unchanged. */
    public static List<NodeObservation> inGroups(List<NodeObservation> answers, SentinelReports sentinels) {
        return sentinels.masterNames().size() < 2
                ? answers
                : answers.stream().map(NodeObservation::inGroup).toList();
    }

    private static NodeObservation inGroup(NodeObservation answer) {
        return answer.shape().has(Capability.BUS)
                ? answer
                : answer.withView(
                        new ClusterTopology(Shape.GROUPS, answer.view().nodes()));
    }

    NodeObservation withView(ClusterTopology newView) {
        return new NodeObservation(
                address, timeMicros, newView, info, cluster, opsPerSecond, runId, viewMicros, newView.myself(), writes);
    }

    NodeObservation withWrites(Optional<Reading> reading) {
        return new NodeObservation(
                address, timeMicros, view, info, cluster, opsPerSecond, runId, viewMicros, self, reading);
    }

    /** Returns a copy with a later timestamp, after the node has shown that it is alive and unchanged. */
    public NodeObservation aliveAt(long micros) {
        return micros > timeMicros ? withFigures(micros, info, opsPerSecond) : this;
    }

    /** Returns a copy with the same view and newer INFO data. */
    NodeObservation withFigures(long newMicros, NodeInfo newInfo, double newOpsPerSecond) {
        return new NodeObservation(
                address, newMicros, view, newInfo, cluster, newOpsPerSecond, runId, viewMicros, self, writes);
    }

    /** Returns the facts that the node reported about itself, apart from its view. */
    public ServerState facts() {
        boolean isDown = shape().has(Capability.BUS) && !cluster.ok();
        return ServerState.of(info, isDown);
    }

    /** What the node says about the other members. A master lists only the replicas that are connected to it. */
    Listing listing() {
        return shape().has(Capability.BUS)
                ? Listing.ofCluster(view)
                : new Listing(
                        view, info.histories(), Set.of(), Set.of(), node -> node.isReplica() || info.masterLinkUp());
    }

    /** The kind of deployment that this node sees, such as a cluster or a replication group. */
    public Shape shape() {
        return view.shape();
    }

    public Optional<NodeId> id() {
        return self.map(ClusterNode::id);
    }

    /** The {@code availability-zone} of each of these servers that has one. */
    public static Map<NodeId, String> zones(List<NodeObservation> answers) {
        Map<NodeId, String> zones = new TreeMap<>();
        answers.forEach(answer ->
                answer.id().ifPresent(id -> answer.info().zone().ifPresent(zone -> zones.put(id, zone))));
        return zones;
    }
}
