package org.clusterarium.model.observe;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.LabNames;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * What is known about a lab without querying its nodes. Empty for a remote deployment.
 *
 * @param hosts the machines of a lab, in order; empty for remote clusters, whose hosts follow from their addresses
 * @param processes every node a lab has started
 * @param sentinels those of the processes that are Sentinels, in the order in which they were added
 * @param firstNames the {@link LabNames} with which the nodes begin, as the copies of a lab's nodes do; empty if nodes keep their addresses, as real
 *     servers and their copies do
 * @param probe what the probe workload saw
 */
public record Surroundings(
        List<Host> hosts,
        Map<NodeId, LabNode> processes,
        List<NodeId> sentinels,
        Optional<Map<NodeId, String>> firstNames,
        ProbeReport probe) {
    public static final Surroundings REMOTE =
            new Surroundings(List.of(), Map.of(), List.of(), Optional.empty(), ProbeReport.NONE);

    public Surroundings {
        hosts = List.copyOf(hosts);
        processes = Collections.unmodifiableMap(new LinkedHashMap<>(processes));
        sentinels = List.copyOf(sentinels);
    }

    /** The surroundings of a lab with these servers and Sentinels. */
    public static Surroundings ofLab(
            List<Host> hosts,
            List<LabNode> servers,
            List<LabNode> sentinels,
            Optional<Map<NodeId, String>> firstNames,
            ProbeReport probe) {
        Map<NodeId, LabNode> byId = new LinkedHashMap<>();
        servers.forEach(process -> byId.put(process.id(), process));
        sentinels.forEach(process -> byId.put(process.id(), process));
        return new Surroundings(hosts, byId, sentinels.stream().map(LabNode::id).toList(), firstNames, probe);
    }

    /** Whether the hosts of a lab differ by their ports only, as on macOS. */
    boolean sharesAddress() {
        return hosts.size() > 1 && hosts.get(0).address().equals(hosts.get(1).address());
    }

    /** The only host with this address. A removed node that gossip has brought back has no process, but belongs there. */
    Optional<Host> hostAt(String address) {
        return hosts.stream()
                .filter(host -> host.address().equals(address) && !sharesAddress())
                .findFirst();
    }

    /** The addresses of the servers and Sentinels of a host. */
    List<NodeAddress> addressesOn(Host host) {
        return processesOn(host).stream().map(LabNode::address).toList();
    }

    /** The servers and Sentinels of a host. */
    List<LabNode> processesOn(Host host) {
        return processes.values().stream()
                .filter(process -> process.host().equals(host))
                .toList();
    }
}
