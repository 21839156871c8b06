package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/** Whether a deployment would survive the loss of one zone. A risk that one host alone causes is left to the finding about that host. */
final class ZoneCheck {
    private final FailureDomains domains;
    private final List<ClusterNode> servers;
    private final Set<Optional<String>> zones;
    private final boolean hasSeveralHosts;

    ZoneCheck(ClusterTopology topology, FailureDomains domains) {
        this.domains = domains;
        servers = topology.nodes().stream()
                .filter(node -> node.isMember() && !node.has(NodeFlag.NOADDR))
                .toList();
        zones = servers.stream().map(domains::zoneOf).collect(Collectors.toSet());
        hasSeveralHosts = !domains.zones().isEmpty() && !isOneHost(servers);
    }

    /** Reports once that all servers share a zone, or that some have none. */
    Optional<Finding> ofAllServers() {
        if (zones.size() == 1) {
            return zones.iterator().next().filter(_ -> hasSeveralHosts).map(PlacementFinding.OneZone::new);
        }
        List<NodeId> unknown = servers.stream()
                .filter(node -> node.isUsable() && domains.zoneOf(node).isEmpty())
                .map(ClusterNode::id)
                .toList();
        return unknown.isEmpty() ? Optional.empty() : Optional.of(new PlacementFinding.ZoneUnknown(unknown));
    }

    /** @param replicas those that can take over */
    Optional<Finding> ofShard(ClusterNode master, List<ClusterNode> replicas) {
        return domains.zoneOf(master)
                .filter(_ -> !replicas.isEmpty()
                        && replicas.stream().allMatch(replica -> domains.shareZone(master, replica)))
                .filter(_ -> isOwnRisk(
                        Stream.concat(Stream.of(master), replicas.stream()).toList()))
                .map(zone -> new PlacementFinding.ReplicasInZoneOfMaster(master.id(), zone));
    }

    /** @param masters those that vote */
    List<Finding> ofMajority(List<ClusterNode> masters) {
        Map<String, List<ClusterNode>> byZone = new TreeMap<>();
        masters.forEach(master -> domains.zoneOf(master)
                .ifPresent(zone ->
                        byZone.computeIfAbsent(zone, _ -> new ArrayList<>()).add(master)));
        List<Finding> findings = new ArrayList<>();
        byZone.forEach((zone, there) -> {
            if (masters.size() - there.size() <= masters.size() / 2 && there.size() > 1 && isOwnRisk(there)) {
                findings.add(new PlacementFinding.MajorityInOneZone(zone, there.size(), masters.size()));
            }
        });
        return findings;
    }

    /** Finds a zone without which the Sentinels of this master would be too few for a failover. */
    static Optional<Finding> ofSentinels(
            String name, SentinelReports reports, MasterReport master, FailureDomains domains) {
        Map<String, Integer> byZone = new TreeMap<>();
        reports.opinions(name)
                .forEach(one -> domains.zoneOf(one.sentinel().address())
                        .ifPresent(zone -> byZone.merge(zone, 1, Integer::sum)));
        boolean hasSeveralZones = Set.copyOf(domains.zones().values()).size() > 1;
        return byZone.entrySet().stream()
                .filter(zone -> hasSeveralZones && master.voters() - zone.getValue() < master.neededSentinels())
                .findFirst()
                .map(zone -> new SentinelFinding.InOneZone(name, zone.getKey(), zone.getValue(), master.voters()));
    }

    /** Whether no other finding says already that these nodes fail together. */
    private boolean isOwnRisk(List<ClusterNode> nodes) {
        return zones.size() > 1 && !(hasSeveralHosts && isOneHost(nodes));
    }

    private boolean isOneHost(List<ClusterNode> nodes) {
        return nodes.stream().map(domains::machineOf).distinct().count() == 1;
    }
}
