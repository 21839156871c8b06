package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.parse.NodeInfo.CopyFigures;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** What a snapshot tells a check: the views, hosts and figures. Epochs and configuration are not in it and stay unchecked. */
public final class SnapshotObservation {
    private SnapshotObservation() {}

    /** Empty if no node answers. */
    public static Optional<ClusterObservation> of(DeploymentSnapshot snapshot) {
        return of(snapshot, !snapshot.topology().has(Capability.BUS));
    }

    /**
     * The observation of a snapshot of a recording; empty if no node answers. The history and logs keep one picture of a cluster; without a view, no check
     * would find anything in it.
     */
    public static Optional<ClusterObservation> ofRecorded(DeploymentSnapshot snapshot) {
        return of(snapshot, true);
    }

    private static Optional<ClusterObservation> of(DeploymentSnapshot snapshot, boolean sharesPicture) {
        List<NodeView> views = new ArrayList<>();
        snapshot.views().forEach((observer, view) -> views.add(new NodeView(observer, view)));
        if (views.isEmpty() && sharesPicture) {
            // snapshots keep own views of cluster members only: other servers share the one picture that was made of
            // their answers
            snapshot.nodes().values().stream()
                    .filter(NodeStatus::reachable)
                    .forEach(server -> views.add(new NodeView(server.id(), snapshot.topology())));
        }
        if (views.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ClusterObservation(views, hosts(snapshot), facts(snapshot), Map.of(), Map.of()));
    }

    /**
     * The observation of a snapshot, with what an earlier survey has added: the configuration, and figures that are not polled.
     *
     * @param closer the latest close look; empty before the first
     */
    public static Optional<ClusterObservation> of(DeploymentSnapshot snapshot, Optional<ClusterObservation> closer) {
        return of(snapshot)
                .map(seen -> closer.map(look -> new ClusterObservation(
                                seen.views(),
                                seen.hosts(),
                                facts(snapshot, look, snapshot.health().ok()),
                                Map.of(),
                                look.configuration()))
                        .orElse(seen));
    }

    /** A close look whose figures are brought up to date; for a snapshot in which the servers say of each other what they said then. */
    public static ClusterObservation refreshed(ClusterObservation look, DeploymentSnapshot snapshot) {
        Map<NodeId, NodeFacts> facts = facts(snapshot, look, false);
        facts.keySet().retainAll(look.facts().keySet());
        return new ClusterObservation(look.views(), look.hosts(), facts, look.currentEpochs(), look.configuration());
    }

    private static Map<NodeId, NodeFacts> facts(
            DeploymentSnapshot snapshot, ClusterObservation look, boolean isClusterUp) {
        Map<NodeId, NodeFacts> facts = facts(snapshot);
        facts.replaceAll((node, now) -> look.facts().getOrDefault(node, now).at(now, isClusterUp));
        return facts;
    }

    /** The cluster as a plan sees it: of each node what it says of itself. The topology of the snapshot, if no node told its view. */
    public static ClusterTopology merged(DeploymentSnapshot snapshot) {
        return of(snapshot).map(seen -> MergedView.of(seen.views())).orElse(snapshot.topology());
    }

    /** Which host each node is on, by name. */
    public static Map<NodeId, String> hosts(DeploymentSnapshot snapshot) {
        Map<NodeId, String> hosts = new TreeMap<>();
        for (HostStatus host : snapshot.hosts()) {
            host.nodes().forEach(node -> hosts.put(node, host.host().name()));
        }
        return hosts;
    }

    /** Figures of the nodes that answered. */
    public static Map<NodeId, NodeFacts> facts(DeploymentSnapshot snapshot) {
        Map<NodeId, NodeFacts> facts = new TreeMap<>();
        for (NodeStatus status : snapshot.nodes().values()) {
            if (status.reachable()) {
                facts.put(
                        status.id(),
                        new NodeFacts(
                                status.keys(),
                                status.usedMemoryBytes(),
                                0,
                                status.replicationOffset(),
                                status.masterLinkUp(),
                                "",
                                0,
                                false,
                                status.copying(),
                                List.of(),
                                status.obstacles(),
                                -1,
                                false,
                                Set.of(),
                                CopyFigures.NONE,
                                0,
                                0,
                                0,
                                Optional.empty()));
            }
        }
        return facts;
    }
}
