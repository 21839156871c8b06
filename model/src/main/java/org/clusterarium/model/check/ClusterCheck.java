package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Compares what several nodes say and looks for holes, disputes, unfinished moves and single points of failure: what
 * {@code redis-cli --cluster check} finds ({@code redis-cli.c}, clusterManagerCheckCluster), and where the cluster is ill or would not
 * survive the loss of one host. Findings come in a fixed order.
 */
public final class ClusterCheck {
    private ClusterCheck() {}

    /**
     * Checks a cluster of which only the topology is known.
     *
     * @param views at least one
     * @param hostOf what dies together with the node
     * @throws IllegalArgumentException without a view
     */
    public static List<Finding> check(List<NodeView> views, Function<ClusterNode, String> hostOf) {
        Map<NodeId, String> hosts = new TreeMap<>();
        views.forEach(view -> view.topology().nodes().forEach(node -> hosts.put(node.id(), hostOf.apply(node))));
        return check(new ClusterObservation(views, hosts, Map.of(), Map.of(), Map.of()));
    }

    public static List<Finding> check(ClusterObservation observation) {
        ClusterTopology merged = MergedView.of(observation.views());
        List<Finding> findings = new ArrayList<>();
        if (merged.has(Capability.SLOTS)) {
            findings.addAll(SlotCheck.check(observation.views(), merged));
        }
        if (merged.has(Capability.BUS)) {
            findings.addAll(checkState(observation, merged));
            findings.addAll(MembershipCheck.check(observation.views(), merged));
            findings.addAll(AddressCheck.check(observation, merged));
        }
        if (merged.has(Capability.EPOCHS)) {
            findings.addAll(EpochCheck.check(observation, merged));
        }
        findings.addAll(WriteCheck.check(observation, merged));
        findings.addAll(PlacementCheck.check(merged, observation));
        List<NodeId> masters = merged.masters().stream().map(ClusterNode::id).toList();
        if (!merged.has(Capability.SHARDS) && masters.size() > 1) {
            List<NodeId> split = ReplicationCheck.split(masters, observation.facts());
            findings.add(split.isEmpty() ? new Finding.SeveralMasters(masters) : new Finding.SplitMasters(split));
        }
        findings.addAll(ReplicationCheck.check(observation, merged));
        findings.addAll(SuccessorCheck.check(observation, merged));
        if (merged.has(Capability.BUS)) {
            findings.addAll(ReplicationCheck.outsiders(observation.facts(), merged));
        }
        findings.addAll(ConfigurationCheck.check(observation.configuration(), merged.has(Capability.BUS)));
        ConfigurationCheck.checkVersions(observation.facts()).ifPresent(findings::add);
        return merged.has(Capability.SLOTS) ? withSilentMasters(findings, observation, merged) : List.copyOf(findings);
    }

    private static List<Finding> withSilentMasters(
            List<Finding> findings, ClusterObservation observation, ClusterTopology merged) {
        List<Finding> silent = SilentMasterCheck.check(observation, merged);
        Set<NodeId> masters = silent.stream()
                .map(finding -> ((ReplicaFinding.MasterSilent) finding).master())
                .collect(Collectors.toSet());
        return Stream.concat(
                        silent.stream(),
                        findings.stream().filter(finding -> !SilentMasterCheck.isExplained(finding, masters)))
                .toList();
    }

    private static List<Finding> checkState(ClusterObservation observation, ClusterTopology merged) {
        // a master without slots refuses no client: one that has just joined says fail for some seconds
        Set<NodeId> idle = merged.assignedSlots().isEmpty()
                ? Set.of()
                : merged.masters().stream()
                        .filter(master -> master.slots().isEmpty())
                        .map(ClusterNode::id)
                        .collect(Collectors.toSet());
        List<NodeId> down = observation.facts().entrySet().stream()
                .filter(node -> node.getValue().isDown())
                .map(Map.Entry::getKey)
                .filter(node -> !idle.contains(node))
                .toList();
        return down.isEmpty() ? List.of() : List.of(new Finding.ClusterDown(down));
    }
}
