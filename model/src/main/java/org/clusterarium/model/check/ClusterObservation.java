package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * The results of polling the nodes of a cluster once: the input of the health checks. Only the views are required; missing data is not checked.
 * A survey is an observation that also has the configuration and the probes. Figures are the numbers of each poll, such as keys, memory and offsets.
 *
 * @param views each reachable node's own CLUSTER NODES; at least one
 * @param domains the machine and the zone of each node
 * @param facts from INFO
 * @param currentEpochs {@code cluster_current_epoch} of CLUSTER INFO
 * @param configuration replies to CONFIG GET, by node and parameter; never secrets
 */
public record ClusterObservation(
        List<NodeView> views,
        FailureDomains domains,
        Map<NodeId, ServerState> facts,
        Map<NodeId, Long> currentEpochs,
        Map<NodeId, Map<String, String>> configuration) {
    /** @throws IllegalArgumentException without a view */
    public ClusterObservation {
        if (views.isEmpty()) {
            throw new IllegalArgumentException("A check needs the view of at least one node");
        }
        views = List.copyOf(views);

        facts = sorted(facts);
        currentEpochs = sorted(currentEpochs);
        configuration = sorted(configuration);
    }

    /** Creates an observation without zones. */
    public ClusterObservation(
            List<NodeView> views,
            Map<NodeId, String> hosts,
            Map<NodeId, ServerState> facts,
            Map<NodeId, Long> currentEpochs,
            Map<NodeId, Map<String, String>> configuration) {
        this(views, FailureDomains.ofMachines(hosts), facts, currentEpochs, configuration);
    }

    /** An observation that has nothing but views. */
    public static ClusterObservation of(List<NodeView> views) {
        return new ClusterObservation(views, Map.of(), Map.of(), Map.of(), Map.of());
    }

    /** What a snapshot shows: views, hosts and figures, but no epochs and no configuration. Empty if no node answers. */
    public static Optional<ClusterObservation> of(DeploymentSnapshot snapshot) {
        return of(snapshot, !snapshot.topology().has(Capability.BUS));
    }

    /** What a snapshot of a recording shows; empty if no node answers. Histories and logs keep one topology, which then counts as the view of each node. */
    public static Optional<ClusterObservation> ofRecorded(DeploymentSnapshot snapshot) {
        return of(snapshot, true);
    }

    private static Optional<ClusterObservation> of(DeploymentSnapshot snapshot, boolean sharesTopology) {
        List<NodeView> views = new ArrayList<>();
        snapshot.views().forEach((observer, view) -> views.add(new NodeView(observer, view)));
        if (views.isEmpty() && sharesTopology) {
            snapshot.nodes().values().stream()
                    .filter(NodeStatus::reachable)
                    .forEach(server -> views.add(new NodeView(server.id(), snapshot.topology())));
        }
        return views.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClusterObservation(
                        views, FailureDomains.of(snapshot), serversOf(snapshot), Map.of(), Map.of()));
    }

    /** The state of each server that answered the last poll of the snapshot. */
    public static Map<NodeId, ServerState> serversOf(DeploymentSnapshot snapshot) {
        return updated(Map.of(), snapshot, false);
    }

    /** The topology that plans use: each node as it describes itself. Without views, it is the topology of the snapshot. */
    public static ClusterTopology mergedTopology(DeploymentSnapshot snapshot) {
        return of(snapshot).map(seen -> MergedView.of(seen.views())).orElse(snapshot.topology());
    }

    /** Returns this survey with the figures of a later snapshot, in which the topology has not changed. */
    public ClusterObservation withFiguresOf(DeploymentSnapshot later) {
        Map<NodeId, ServerState> now = updated(facts, later, false);
        now.keySet().retainAll(facts.keySet());
        return new ClusterObservation(views, domains, now, currentEpochs, configuration);
    }

    /** Returns the views and figures of a later snapshot, with the configuration and probes of this survey. Empty if no node answers. */
    public Optional<ClusterObservation> withViewsOf(DeploymentSnapshot later) {
        Map<NodeId, ServerState> now = updated(facts, later, later.health().ok());
        return of(later).map(seen -> new ClusterObservation(seen.views, seen.domains, now, Map.of(), configuration));
    }

    static Map<NodeId, ServerState> updated(
            Map<NodeId, ServerState> earlier, DeploymentSnapshot snapshot, boolean isClusterUp) {
        Map<NodeId, ServerState> servers = new TreeMap<>();
        for (NodeStatus status : snapshot.nodes().values()) {
            if (status.reachable()) {
                servers.put(
                        status.id(),
                        earlier.getOrDefault(status.id(), ServerState.UNKNOWN).after(status, isClusterUp));
            }
        }
        return servers;
    }

    /** The failure domain of a node: nodes with the same value fail together. */
    public String hostOf(ClusterNode node) {
        return domains.machineOf(node);
    }

    /** {@link ServerState#UNKNOWN} for a node that was not asked. */
    public ServerState factsOf(NodeId node) {
        return facts.getOrDefault(node, ServerState.UNKNOWN);
    }

    /** A node's replies to CONFIG GET; empty if it gave none. */
    public Map<String, String> settingsOf(NodeId node) {
        return configuration.getOrDefault(node, Map.of());
    }

    private static <V> Map<NodeId, V> sorted(Map<NodeId, V> map) {
        return Collections.unmodifiableMap(new TreeMap<>(map));
    }

    /** The cluster as one of its nodes describes it: its CLUSTER NODES. */
    public record NodeView(NodeId observer, ClusterTopology topology) {
        /** Whether the node owns slots and knows no other node. A server that starts without its {@code nodes.conf} claims the slots of its keys. */
        public boolean isLoneOwner() {
            return topology.nodes().size() == 1 && !topology.slotsOf(observer).isEmpty();
        }
    }
}
