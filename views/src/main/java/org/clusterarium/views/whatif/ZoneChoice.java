package org.clusterarium.views.whatif;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.NodeId;

/**
 * A zone that can fail in the forecast.
 *
 * @param hosts those that are wholly in it
 * @param nodes its nodes on other hosts
 * @param alone the damage if only this zone fails
 */
public record ZoneChoice(String name, Set<String> hosts, Set<NodeId> nodes, Outlook.Damage alone) {
    public ZoneChoice {
        hosts = Set.copyOf(hosts);
        nodes = Set.copyOf(nodes);
    }

    /** @param dead the nodes that have failed already */
    static List<ZoneChoice> of(DeploymentSnapshot snapshot, Set<NodeId> dead, OutageForecaster forecaster) {
        return FailureDomains.of(snapshot).zones().values().stream()
                .distinct()
                .sorted()
                .map(zone -> of(zone, snapshot, dead, forecaster))
                .toList();
    }

    private static ZoneChoice of(
            String zone, DeploymentSnapshot snapshot, Set<NodeId> dead, OutageForecaster forecaster) {
        Set<String> hosts = new TreeSet<>();
        Set<NodeId> nodes = new TreeSet<>();
        Set<NodeId> dying = new TreeSet<>(dead);
        for (HostStatus host : snapshot.hosts()) {
            List<NodeId> there = host.nodes().stream()
                    .filter(node -> host.otherZones()
                            .map(own -> own.get(node))
                            .or(host::zone)
                            .equals(Optional.of(zone)))
                    .toList();
            dying.addAll(there);
            if (host.zone().equals(Optional.of(zone)) && host.otherZones().isEmpty()) {
                hosts.add(host.host().name());
            } else {
                nodes.addAll(there);
            }
        }
        return new ZoneChoice(zone, hosts, nodes, forecaster.damage(dying, hosts));
    }
}
