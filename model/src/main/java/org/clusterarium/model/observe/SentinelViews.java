package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Listing;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;

/** Builds topology views from Sentinel reports, for servers that do not answer themselves. */
public final class SentinelViews {
    private SentinelViews() {}

    /** One view for each Sentinel that answers and watches a master. */
    public static List<NodeView> of(SentinelReports reports) {
        Shape shape = reports.masterNames().size() > 1 ? Shape.GROUPS : Shape.REPLICATION;
        return reports.all().stream()
                .filter(one -> one.answers() && !one.masters().isEmpty())
                .map(one -> new NodeView(one.key(), new ClusterTopology(shape, nodes(one.masters()))))
                .toList();
    }

    /** All servers and Sentinels that a Sentinel knows. */
    public static Listing listing(SentinelReport one) {
        Map<NodeId, ClusterNode> known = new LinkedHashMap<>();
        nodes(one.masters()).forEach(node -> known.put(node.id(), node));
        List<InstanceReport> instances = new ArrayList<>();
        Set<NodeId> sentinels = new HashSet<>();
        for (MasterReport master : one.masters()) {
            instances.add(master.instance());
            master.replicas().forEach(replica -> instances.add(replica.instance()));
            instances.addAll(master.sentinels());
            for (InstanceReport other : master.sentinels()) {
                ClusterNode peer = node(other, NodeFlag.MASTER, Optional.empty());
                known.putIfAbsent(peer.id(), peer);
                sentinels.add(peer.id());
            }
        }
        instances.removeIf(instance -> instance.id().isEmpty());
        return new Listing(
                new ClusterTopology(Shape.GROUPS, List.copyOf(known.values())),
                Set.of(),
                instances.stream().map(InstanceReport::id).collect(Collectors.toSet()),
                sentinels,
                node -> instances.stream()
                        .anyMatch(instance -> instance.isUsable()
                                && AddressId.of(instance.address()).equals(node.id())));
    }

    private static List<ClusterNode> nodes(List<MasterReport> masters) {
        Map<NodeId, ClusterNode> nodes = new LinkedHashMap<>();
        for (MasterReport master : masters) {
            ClusterNode masterNode = node(master.instance(), NodeFlag.MASTER, Optional.empty());
            nodes.put(masterNode.id(), masterNode);
            master.replicas().forEach(replica -> {
                ClusterNode node = node(replica.instance(), NodeFlag.REPLICA, Optional.of(masterNode.id()));
                nodes.putIfAbsent(node.id(), node);
            });
        }
        return List.copyOf(nodes.values());
    }

    private static ClusterNode node(InstanceReport server, NodeFlag role, Optional<NodeId> master) {
        return ClusterNode.of(AddressId.of(server.address()), server.address(), role, master, SlotSet.EMPTY)
                .with(NodeFlag.FAIL, server.state() != DownState.UP);
    }

    /**
     * Returns the snapshot with the Sentinel reports added. A dead master that was replaced cannot report that, so it gets its replica role from the Sentinels.
     *
     * @param before the topology of the previous result; such a master keeps its role from there while no Sentinel answers
     */
    public static DeploymentSnapshot withSentinels(
            DeploymentSnapshot snapshot, SentinelReports sentinels, ClusterTopology before) {
        if (sentinels.isEmpty()) {
            return snapshot;
        }
        ClusterTopology topology = snapshot.topology();
        List<ClusterNode> nodes = topology.nodes().stream()
                .map(node -> {
                    if (!isUnreachableMaster(snapshot, node)) {
                        return node;
                    }
                    return sentinels.nameOf(node.address()).isPresent()
                            ? withRoleFromSentinels(node, sentinels)
                            : withEarlierRole(node, snapshot, before);
                })
                .toList();
        return (nodes.equals(topology.nodes()) ? snapshot : snapshot.with(topology.with(nodes))).with(sentinels);
    }

    private static boolean isUnreachableMaster(DeploymentSnapshot snapshot, ClusterNode node) {
        NodeStatus status = snapshot.nodes().get(node.id());
        return node.isMaster() && (status == null || !status.reachable());
    }

    private static ClusterNode withRoleFromSentinels(ClusterNode node, SentinelReports sentinels) {
        return sentinels
                .nameOf(node.address())
                .flatMap(sentinels::leading)
                .map(leading -> leading.master().instance().address())
                .filter(master -> !master.hostAndPort().equals(node.address().hostAndPort()))
                .map(master -> node.asReplicaOf(AddressId.of(master)))
                .orElse(node);
    }

    /** Keeps the server a replica, unless a server that answers follows it. */
    private static ClusterNode withEarlierRole(ClusterNode node, DeploymentSnapshot now, ClusterTopology before) {
        boolean isFollowed = now.topology().replicasOf(node.id()).stream().anyMatch(one -> now.answers(one.id()));
        return before.node(node.id())
                .filter(any -> !isFollowed)
                .flatMap(ClusterNode::masterId)
                .map(node::asReplicaOf)
                .orElse(node);
    }
}
