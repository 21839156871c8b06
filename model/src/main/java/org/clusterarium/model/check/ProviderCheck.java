package org.clusterarium.model.check;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.parse.Platform;
import org.clusterarium.model.topology.Capability;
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
        // trust a master that reports an online replica, even if this program cannot reach that replica
        findings.removeIf(finding -> finding instanceof PlacementFinding.MasterWithoutReplica lone
                && check.unaskedReplicas(lone.master()) > 0);
        if (sentinels.isEmpty() && check.isManaged()) {
            findings.removeIf(ProviderCheck::isProvidersMatter);
            findings.add(new ReplicationFinding.ProviderFailsOver(check.topology.masters().stream()
                    .mapToInt(master -> check.unaskedReplicas(master.id()))
                    .sum()));
            return;
        }
        List<NodeId> withoutConfig = servers.facts().keySet().stream()
                .filter(node -> servers.factsOf(node).config() != ServerState.ConfigAccess.NOT_FORBIDDEN)
                .toList();
        if (!withoutConfig.isEmpty()) {
            findings.add(new ConfigurationFinding.SettingsHidden(withoutConfig));
        }
        otherProduct(servers.facts().values()).ifPresent(product -> {
            if (check.topology.has(Capability.BUS)) {
                findings.add(new ReplicationFinding.NoElection(product));
            }
            findings.add(new ReplicationFinding.OtherProduct(product));
        });
    }

    /** The name of the product if a server only answers as Redis does, such as Kvrocks. */
    public static Optional<String> otherProduct(Collection<ServerState> servers) {
        return servers.stream()
                .map(ServerState::platform)
                .filter(Platform::isOtherProduct)
                .map(Platform::withoutElection)
                .findFirst();
    }

    /** Whether the servers answer as those of a managed service do. */
    public static boolean isManaged(ClusterObservation servers) {
        return new ProviderCheck(servers).isManaged();
    }

    /** Counts the replicas that a master reports as online, but that have not answered this program; 0 in a cluster. */
    private int unaskedReplicas(NodeId master) {
        long asked = topology.replicasOf(master).stream()
                .filter(replica -> servers.facts().containsKey(replica.id()))
                .count();
        return topology.has(Capability.BUS)
                ? 0
                : (int) Math.max(0, servers.factsOf(master).platform().onlineReplicas() - asked);
    }

    /**
     * Whether a master has online replicas, and either INFO names a managed service or all servers forbid CONFIG.
     * Operators forbid CONFIG too, so that case needs a second sign: replicas that we cannot reach, or one host for a whole cluster that has removed it.
     */
    private boolean isManaged() {
        Collection<ServerState> asked = servers.facts().values();
        if (topology.masters().stream()
                .noneMatch(master -> servers.factsOf(master.id()).platform().onlineReplicas() > 0)) {
            return false;
        } else if (asked.stream().anyMatch(server -> server.platform().isProvided())) {
            return true;
        }
        if (topology.has(Capability.BUS)) {
            return asked.stream().allMatch(server -> server.config() == ServerState.ConfigAccess.REMOVED)
                    && topology.nodes().stream().map(servers::hostOf).distinct().count() == 1;
        }
        // ProviderReplicas has left the unreachable replicas out of the topology
        return asked.stream().noneMatch(server -> server.config() == ServerState.ConfigAccess.NOT_FORBIDDEN)
                && topology.masters().stream()
                        .anyMatch(master ->
                                servers.factsOf(master.id()).platform().onlineReplicas()
                                        > topology.replicasOf(master.id()).size());
    }

    private static boolean isProvidersMatter(Finding finding) {
        return switch (finding) {
            case PlacementFinding.MasterWithoutReplica _ -> false;
            case PlacementFinding _, ConfigurationFinding _, ReplicationFinding.NoAutomaticFailover _ -> true;
            default -> false;
        };
    }
}
