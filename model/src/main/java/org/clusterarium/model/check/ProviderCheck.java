package org.clusterarium.model.check;

import java.util.Collection;
import java.util.List;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/** Adapts the findings to servers that others run: managed services, and products that only answer as Redis does. */
public final class ProviderCheck {
    private final ClusterObservation servers;
    private final ClusterTopology topology;

    private ProviderCheck(ClusterObservation servers) {
        this.servers = servers;
        topology = MergedView.of(servers.views());
    }

    /**
     * Removes the findings that rest on what a customer cannot see or change, and adds one that says so.
     *
     * @param findings of all other checks; modified
     */
    public static void adapt(List<Finding> findings, ClusterObservation servers, SentinelReports sentinels) {
        ProviderCheck check = new ProviderCheck(servers);
        // a master that reports a replica as online knows better than a program that cannot reach it
        findings.removeIf(finding -> finding instanceof PlacementFinding.MasterWithoutReplica lone
                && check.hasUnaskedReplica(lone.master()));
        if (sentinels.isEmpty() && check.isManaged()) {
            List<NodeId> unasked = check.unaskedReplicas();
            findings.removeIf(finding -> isProvidersMatter(finding, unasked));
            findings.add(new ReplicationFinding.ProviderFailsOver(unasked));
        } else if (check.topology.has(Capability.BUS)) {
            servers.facts().values().stream()
                    .map(server -> server.platform().withoutElection())
                    .filter(name -> !name.isEmpty())
                    .findFirst()
                    .ifPresent(product -> findings.add(new ReplicationFinding.NoElection(product)));
        }
    }

    private boolean hasUnaskedReplica(NodeId master) {
        long asked = topology.replicasOf(master).stream()
                .filter(replica -> servers.facts().containsKey(replica.id()))
                .count();
        return !topology.has(Capability.BUS)
                && servers.factsOf(master).platform().onlineReplicas() > asked;
    }

    /** Operators take CONFIG away too. So it takes a second sign: replicas that clients cannot reach, or one address for a whole cluster. */
    private boolean isManaged() {
        Collection<ServerState> asked = servers.facts().values();
        if (topology.masters().stream()
                .noneMatch(master -> servers.factsOf(master.id()).platform().onlineReplicas() > 0)) {
            return false;
        } else if (asked.stream().anyMatch(server -> server.platform().isProvided())) {
            return true;
        }
        boolean lacksConfig = asked.stream()
                .allMatch(server ->
                        server.probes().filter(ServerState.Probes::lacksConfig).isPresent());
        return lacksConfig
                && (topology.has(Capability.BUS)
                        ? topology.nodes().stream()
                                        .map(servers::hostOf)
                                        .distinct()
                                        .count()
                                == 1
                        : topology.masters().stream().anyMatch(master -> hasUnaskedReplica(master.id())));
    }

    private List<NodeId> unaskedReplicas() {
        return topology.masters().stream()
                .filter(master -> hasUnaskedReplica(master.id()))
                .flatMap(master -> topology.replicasOf(master.id()).stream()
                        .filter(replica -> !servers.facts().containsKey(replica.id())
                                && servers.factsOf(master.id()).replicas().stream()
                                        .anyMatch(listed -> AddressId.of(listed).equals(replica.id()))))
                .map(ClusterNode::id)
                .toList();
    }

    private static boolean isProvidersMatter(Finding finding, List<NodeId> unasked) {
        return switch (finding) {
            case MembershipFinding.NotAsked f -> unasked.contains(f.node());
            case MembershipFinding.NodeFailed f -> unasked.contains(f.node());
            case PlacementFinding.MasterWithoutReplica _ -> false;
            case PlacementFinding _, ConfigurationFinding _, ReplicationFinding.NoAutomaticFailover _ -> true;
            default -> false;
        };
    }
}
