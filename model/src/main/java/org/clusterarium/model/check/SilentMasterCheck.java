package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.ClusterTopology.Voters;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/**
 * Masters of a cluster that have just died: the others call one failed only after the node timeout, but its slots are refused from the first moment on.
 * It is taken for dead if it does not answer here, and another node has lost it too: its replicas, or without replicas any node.
 */
final class SilentMasterCheck {
    private static final long MILLIS_PER_SECOND = 1_000;

    private SilentMasterCheck() {}

    static List<Finding> check(ClusterObservation observation, ClusterTopology merged) {
        Set<NodeId> answering =
                observation.views().stream().map(NodeView::observer).collect(Collectors.toSet());
        List<Finding> findings = new ArrayList<>();
        boolean canElect = Voters.of(merged, master -> answering.contains(master.id()) || master.isUsable())
                .hasMajority();
        for (ClusterNode master : merged.masters()) {
            boolean isAgreed = master.has(NodeFlag.FAIL) || master.has(NodeFlag.NOADDR);
            if (answering.contains(master.id()) || master.slots().isEmpty() || isAgreed) {
                continue;
            }
            List<NodeId> replicas = merged.replicasOf(master.id()).stream()
                    .filter(replica -> answering.contains(replica.id()) && !replica.has(NodeFlag.NOFAILOVER))
                    .map(ClusterNode::id)
                    .toList();
            boolean isLost = replicas.isEmpty()
                    ? isDisconnected(master.id(), observation)
                    : replicas.stream()
                            .noneMatch(replica -> factsOf(replica, observation).masterLinkUp());
            if (isLost || master.has(NodeFlag.PFAIL)) {
                findings.add(new ReplicaFinding.MasterSilent(
                        master.id(),
                        canElect ? replicas : List.of(),
                        silence(replicas, observation),
                        canElect ? usualSeconds(replicas, observation) : 0));
            }
        }
        return findings;
    }

    /** One node is enough: each connects again ten times per second, and calls the link connected while it tries. */
    private static boolean isDisconnected(NodeId master, ClusterObservation observation) {
        return observation.views().stream()
                .flatMap(view -> view.topology().nodes().stream())
                .anyMatch(node -> node.id().equals(master) && !node.linkConnected());
    }

    private static NodeFacts factsOf(NodeId node, ClusterObservation observation) {
        return observation.facts().getOrDefault(node, NodeFacts.UNKNOWN);
    }

    private static long silence(List<NodeId> replicas, ClusterObservation observation) {
        return replicas.stream()
                .mapToLong(replica -> factsOf(replica, observation).copies().linkDownSeconds())
                .max()
                .orElse(0);
    }

    /** Seen on redis 7.0 and Valkey 9.1 with node timeouts of 1, 5 and 15 s: 1.4 to 2.4, 7.3 to 8.6 and 19.6 to 22.9 s. */
    private static long usualSeconds(List<NodeId> replicas, ClusterObservation observation) {
        return replicas.stream()
                .map(replica -> observation.configuration().getOrDefault(replica, Map.of()))
                .mapToLong(settings -> WriteCheck.number(settings, "cluster-node-timeout"))
                .filter(timeout -> timeout > 0)
                .map(timeout -> (timeout * 3 / 2 + MILLIS_PER_SECOND + MILLIS_PER_SECOND - 1) / MILLIS_PER_SECOND)
                .max()
                .orElse(0);
    }

    /** Whether a finding only repeats what is told of masters that have just died. */
    static boolean isExplained(Finding finding, Set<NodeId> silent) {
        return switch (finding) {
            case Finding.NotAsked f -> silent.contains(f.node());
            case Finding.NodeSuspected f -> silent.contains(f.node());
            case Finding.ReplicaLinkDown f -> silent.contains(f.master());
            case Finding.ReplicaCopies f -> silent.contains(f.master());
            case Finding.MasterWithoutReplica f -> silent.contains(f.master());
            case Finding.LinkDown f -> silent.containsAll(f.to());
            default -> false;
        };
    }
}
