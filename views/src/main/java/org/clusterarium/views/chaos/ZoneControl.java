package org.clusterarium.views.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Fault;

/** What can be done to all hosts of a zone of a lab at once. */
public record ZoneControl(String name, List<HostControl> hosts) {
    public ZoneControl {
        hosts = List.copyOf(hosts);
    }

    /** The zones of these hosts, in order of name. */
    static List<ZoneControl> of(List<HostControl> hosts, DeploymentSnapshot snapshot) {
        FailureDomains domains = FailureDomains.of(snapshot);
        Map<String, List<HostControl>> byZone = new TreeMap<>();
        hosts.forEach(host -> domains.zoneOfMachine(host.name())
                .ifPresent(zone ->
                        byZone.computeIfAbsent(zone, _ -> new ArrayList<>()).add(host)));
        return byZone.entrySet().stream()
                .map(zone -> new ZoneControl(zone.getKey(), zone.getValue()))
                .toList();
    }

    public boolean canKill() {
        return hosts.stream().anyMatch(HostControl::canKill);
    }

    /** Kills the hosts that run, or boots all if none does. */
    public List<Fault> toggle() {
        return canKill()
                ? hosts.stream()
                        .filter(HostControl::canKill)
                        .<Fault>map(host -> new Fault.KillHost(host.name()))
                        .toList()
                : hosts.stream()
                        .filter(HostControl::canBoot)
                        .<Fault>map(host -> new Fault.BootHost(host.name()))
                        .toList();
    }
}
