package org.clusterarium.model.observe;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * What is known of a deployment without asking its nodes. Of a remote cluster nothing is.
 *
 * @param hosts the machines of a lab, in order; empty for remote clusters, whose hosts follow from their addresses
 * @param processes every node a lab has started
 * @param probe what the probe workload saw
 */
public record Surroundings(List<Host> hosts, Map<NodeId, LabNode> processes, ProbeReport probe) {
    public static final Surroundings REMOTE = new Surroundings(List.of(), Map.of(), ProbeReport.NONE);

    public Surroundings {
        hosts = List.copyOf(hosts);
        processes = Collections.unmodifiableMap(new LinkedHashMap<>(processes));
    }

    /** Of a lab with these servers and Sentinels. */
    public static Surroundings ofLab(List<Host> hosts, List<LabNode> processes, ProbeReport probe) {
        Map<NodeId, LabNode> byId = new LinkedHashMap<>();
        processes.forEach(process -> byId.put(process.id(), process));
        return new Surroundings(hosts, byId, probe);
    }

    /** Whether the hosts of a lab differ by their ports only, as on macOS. */
    boolean sharesAddress() {
        return hosts.size() > 1 && hosts.get(0).address().equals(hosts.get(1).address());
    }

    /** The addresses of the servers and Sentinels of a host. */
    List<NodeAddress> addressesOn(Host host) {
        return processes.values().stream()
                .filter(process -> process.host().equals(host))
                .map(LabNode::address)
                .toList();
    }
}
