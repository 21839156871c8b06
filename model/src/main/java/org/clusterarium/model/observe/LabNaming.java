package org.clusterarium.model.observe;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.LabNames;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeId;

/** Names the nodes of a lab that have got their first role. An empty master has none yet: every replica of a cluster begins as one. */
final class LabNaming {
    private LabNaming() {}

    /** The names of the processes on each host; none where nodes keep their addresses. */
    static Map<Host, Map<NodeId, String>> next(List<HostStatus> before, ClusterTopology topology, Surroundings around) {
        Map<Host, Map<NodeId, String>> byHost = new HashMap<>();
        if (around.firstNames().isEmpty()) {
            return byHost;
        }
        // an empty map tells that the nodes of this host will get names
        around.hosts().forEach(host -> byHost.put(host, new LinkedHashMap<>()));
        LabNames names = new LabNames(before);
        around.firstNames().get().forEach(names::keep);
        if (!topology.has(Capability.BUS)) {
            before.forEach(host -> followMove(host, around, names));
        }
        around.sentinels().forEach(names::addSentinel);
        addServers(topology, around, names);
        for (LabNode process : around.processes().values()) {
            names.of(process.id())
                    .ifPresent(name -> byHost.computeIfAbsent(process.host(), first -> new LinkedHashMap<>())
                            .put(process.id(), name));
        }
        before.forEach(host -> keepRemoved(host, around, byHost));
        return byHost;
    }

    /** Keeps the names of removed servers, because Sentinels, nodes that were down and past events still tell of them. A server that has moved has taken its name along. */
    private static void keepRemoved(HostStatus before, Surroundings around, Map<Host, Map<NodeId, String>> byHost) {
        for (Host host : around.hosts()) {
            if (host.name().equals(before.host().name())) {
                before.names().orElse(Map.of()).forEach((id, name) -> {
                    if (!LabNames.isOfSentinel(name)
                            && !byHost.getOrDefault(host, Map.of()).containsValue(name)) {
                        byHost.computeIfAbsent(host, first -> new LinkedHashMap<>())
                                .put(id, name);
                    }
                });
            }
        }
    }

    private static void addServers(ClusterTopology topology, Surroundings around, LabNames names) {
        Map<NodeId, ClusterNode> known = topology.byId();
        List<ClusterNode> servers = around.processes().keySet().stream()
                .filter(known::containsKey)
                .map(known::get)
                .toList();
        List<ClusterNode> unnamed =
                servers.stream().filter(node -> names.of(node.id()).isEmpty()).toList();
        // without slots, only the first servers can be masters before they have a replica
        boolean areFirst = !topology.has(Capability.SLOTS) && unnamed.size() == servers.size();
        Set<NodeId> followed =
                servers.stream().flatMap(node -> node.masterId().stream()).collect(Collectors.toSet());
        unnamed.stream()
                .filter(ClusterNode::isMaster)
                .filter(node -> areFirst
                        || followed.contains(node.id())
                        || (topology.has(Capability.SLOTS) && !node.slots().isEmpty()))
                .sorted((one, other) -> Integer.compare(lowestSlot(one), lowestSlot(other)))
                .forEach(node -> names.addMaster(node.id()));
        unnamed.forEach(node -> node.masterId().ifPresent(master -> names.addReplica(node.id(), master)));
    }

    private static int lowestSlot(ClusterNode node) {
        return node.slots().stream().findFirst().orElse(Integer.MAX_VALUE);
    }

    /** Transfers the names after a host has moved. Its servers then have new ids, in the same order. */
    private static void followMove(HostStatus before, Surroundings around, LabNames names) {
        List<NodeId> gone = before.names().orElse(Map.of()).keySet().stream()
                .filter(id -> before.nodes().contains(id) && !around.processes().containsKey(id))
                .toList();
        List<NodeId> fresh = around.processes().values().stream()
                .filter(process -> process.host().name().equals(before.host().name()))
                .map(LabNode::id)
                .filter(id -> names.of(id).isEmpty() && !around.sentinels().contains(id))
                .toList();
        for (int i = 0; i < Math.min(gone.size(), fresh.size()); i++) {
            names.moved(gone.get(i), fresh.get(i));
        }
    }
}
