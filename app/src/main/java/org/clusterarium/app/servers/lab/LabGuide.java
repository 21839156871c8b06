package org.clusterarium.app.servers.lab;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterarium.app.servers.watch.SessionAccess;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/**
 * Where the nodes of a lab are: where they say.
 *
 * @param all nodes at the moment of asking
 * @param sentinelProcesses likewise; may be left out if each host has an IP address of its own
 * @param folder ends with the lab
 * @param look polls now
 * @param watching what its Sentinels say; nothing in a cluster
 */
record LabGuide(
        Supplier<List<LabNode>> all,
        Supplier<List<LabNode>> sentinelProcesses,
        Path folder,
        Runnable look,
        Supplier<SentinelReports> watching)
        implements SessionAccess.Guide {
    @Override
    public SentinelReports sentinels() {
        return watching.get();
    }

    @Override
    public List<NodeAddress> nodes() {
        return all.get().stream()
                .filter(node -> node.state() == ProcessState.RUNNING)
                .map(LabNode::address)
                .toList();
    }

    @Override
    public AddressMap routes() {
        return AddressMap.EMPTY;
    }

    @Override
    public void reachedAt(AddressMap.Entry way) {
        throw new IllegalStateException("The nodes of a lab are where they say: " + way);
    }

    @Override
    public Map<NodeId, String> hosts() {
        Map<NodeId, String> hosts = new LinkedHashMap<>();
        all.get().forEach(node -> hosts.put(node.id(), node.host().name()));
        sentinelProcesses
                .get()
                .forEach(
                        one -> hosts.put(AddressId.of(one.address()), one.host().name()));
        return hosts;
    }

    @Override
    public String hostOf(NodeAddress address) {
        return LabNode.hostAt(all.get(), address);
    }

    @Override
    public Optional<Path> ownFolder() {
        return Optional.of(folder);
    }

    @Override
    public void refresh() {
        look.run();
    }
}
