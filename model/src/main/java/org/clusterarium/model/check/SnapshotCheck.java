package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * All findings about a monitored deployment: those of {@link HealthCheck}, plus those that only continuous polling reveals.
 * For example, no view shows a server that has just died, and outside a cluster none ever does.
 */
public final class SnapshotCheck {
    private final DeploymentSnapshot now;
    private final ClusterTopology topology;
    private final Map<NodeId, ServerState> facts;
    private final Set<Finding> findings;

    private SnapshotCheck(DeploymentSnapshot now, Map<NodeId, ServerState> facts, Collection<Finding> known) {
        this.facts = facts;
        this.now = now;
        topology = now.topology();
        findings = new LinkedHashSet<>(known);
    }

    /** @param servers what the servers said, by {@link ClusterObservation}; empty if none answers */
    public static List<Finding> check(DeploymentSnapshot now, Optional<ClusterObservation> servers) {
        SnapshotCheck check = new SnapshotCheck(
                now,
                servers.map(ClusterObservation::facts).orElse(Map.of()),
                HealthCheck.check(servers, now.sentinels()));
        check.addSilentNodes();
        return List.copyOf(check.findings);
    }

    /** Whether there are servers but none replies, so that all data is stale. False if a lab knows that all are off or paused: that is an outage. */
    public static boolean isSilent(DeploymentSnapshot snapshot) {
        Collection<NodeStatus> nodes = snapshot.nodes().values();
        return nodes.stream().noneMatch(NodeStatus::reachable)
                && !nodes.stream().allMatch(status -> status.process().isHalted());
    }

    /** Reports each server that does not answer: as failed if there is evidence, otherwise only as not asked. */
    private void addSilentNodes() {
        Set<NodeId> alreadyReported = new HashSet<>();
        for (Finding finding : findings) {
            switch (finding) {
                case MembershipFinding.NodeFailed f -> alreadyReported.add(f.node());
                case MembershipFinding.NodeSuspected f -> alreadyReported.add(f.node());
                default -> {}
            }
        }
        for (ClusterNode node : topology.nodes()) {
            if (now.answers(node.id()) || !now.nodes().containsKey(node.id())) {
                continue;
            }
            List<NodeId> witnesses = witnesses(node);
            boolean isDown = now.process(node.id()).isHalted() || !witnesses.isEmpty();
            if (isDown && !alreadyReported.contains(node.id())) {
                findings.remove(new MembershipFinding.NotAsked(node.id()));
                findings.add(new MembershipFinding.NodeFailed(node.id(), witnesses));
            } else if (!alreadyReported.contains(node.id())) {
                findings.add(new MembershipFinding.NotAsked(node.id()));
            }
        }
    }

    /** Outside a cluster: the servers, or else Sentinels, that have also lost a server that does not reply to us. Cluster nodes report this with flags. */
    private List<NodeId> witnesses(ClusterNode silent) {
        // after a failover, the new master does not list the old one until the Sentinels have reconfigured it
        if (topology.has(Capability.BUS) || silent.isReplica() && now.isReachedOnlyBySentinels(silent)) {
            return List.of();
        }
        List<NodeId> witnesses = new ArrayList<>();
        for (ClusterNode other : topology.nodes()) {
            NodeStatus status = now.nodes().get(other.id());
            if (status == null || !status.reachable()) {
                continue;
            }
            ClusterTopology view = now.views().getOrDefault(other.id(), ClusterTopology.EMPTY);
            boolean isLostReplica = silent.masterId().filter(other.id()::equals).isPresent()
                    && (view.node(other.id()).isPresent()
                                    && view.node(silent.id()).isEmpty()
                            || hasDropped(other.id(), silent));
            if (isLostReplica || now.hasLostLink(other.id(), silent.id())) {
                witnesses.add(other.id());
            }
        }
        if (now.sentinels().reach(silent.address())) {
            return witnesses;
        }
        if (witnesses.isEmpty()) {
            now.sentinels().reportingDown(silent.address()).forEach(sentinel -> witnesses.add(sentinel.key()));
        }
        if (witnesses.isEmpty()) {
            // also accept a missing link: after a failover, Sentinels list the dead master as a replica,
            // and start its down-after-milliseconds again
            now.sentinels().withoutLinkToReplica(silent.address()).forEach(sentinel -> witnesses.add(sentinel.key()));
        }
        return witnesses;
    }

    /** Whether the INFO of a master no longer lists a replica. Its view cannot show that, because views keep the servers that were known before. */
    private boolean hasDropped(NodeId master, ClusterNode replica) {
        return facts.getOrDefault(master, ServerState.UNKNOWN)
                .info()
                .filter(info -> info.master() && !info.obstacles().contains(WriteObstacle.UNTOLD))
                .filter(info -> info.replicas().stream().map(AddressId::of).noneMatch(replica.id()::equals))
                .isPresent();
    }
}
