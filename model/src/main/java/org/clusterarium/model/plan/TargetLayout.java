package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * The layout in which a job ends. A shard is named by its master at the start; a new shard by the empty server that begins it.
 *
 * @param shards the shard of each server that has a place
 * @param masters the master of each shard
 * @param founder the server that begins the new shard, if there is one
 */
record TargetLayout(Map<NodeId, NodeId> shards, Map<NodeId, NodeId> masters, Optional<NodeId> founder) {
    /**
     * Searches the best layout. It leaves out replicas that are down or cut off, and masters without slots.
     *
     * @param picture has the newcomers as masters without slots
     * @param kept the masters of the shards that stay
     * @throws RefusedException if a shard would have no server
     */
    static TargetLayout search(
            ClusterPicture picture, List<NodeId> kept, Set<NodeId> coming, Set<NodeId> going, boolean addsShard) {
        ClusterTopology now = picture.topology();
        List<ClusterNode> nodes = now.nodes().stream()
                .filter(node -> !going.contains(node.id()))
                .filter(node -> coming.contains(node.id())
                        || kept.contains(now.topMaster(node.id())) && isCopy(picture, node)
                        || isSpare(now, node, kept, going))
                .toList();
        List<Seating.Shard> shards = new ArrayList<>();
        Map<NodeId, Integer> copies = new HashMap<>();
        now.nodes().stream()
                .filter(node -> going.contains(node.id()) || isCopy(picture, node))
                .forEach(node -> copies.merge(now.topMaster(node.id()), 1, Integer::sum));
        kept.forEach(master -> shards.add(new Seating.Shard(copies.getOrDefault(master, 1), false)));
        if (addsShard) {
            shards.add(new Seating.Shard(coming.size(), true));
        }
        Seating seating = new Seating(servers(picture, nodes, kept, coming), shards, now.has(Capability.BUS));
        SeatingSearch.improve(seating);

        List<NodeId> names = new ArrayList<>(kept);
        Optional<NodeId> founder = IntStream.concat(
                        IntStream.of(seating.masterOf(shards.size() - 1)), IntStream.range(0, nodes.size()))
                .filter(server -> addsShard && seating.shardOf(server) == kept.size())
                .mapToObj(server -> nodes.get(server).id())
                .filter(coming::contains)
                .findFirst();
        founder.ifPresent(names::add);
        return of(seating, nodes, names, founder);
    }

    private static TargetLayout of(
            Seating seating, List<ClusterNode> nodes, List<NodeId> names, Optional<NodeId> founder) {
        TargetLayout layout = new TargetLayout(new LinkedHashMap<>(), new LinkedHashMap<>(), founder);
        for (int shard = 0; shard < names.size(); shard++) {
            if (seating.masterOf(shard) == Seating.NONE) {
                throw new RefusedException(PlanObstacle.NO_SERVER_LEFT, names.get(shard));
            }
            layout.masters.put(
                    names.get(shard), nodes.get(seating.masterOf(shard)).id());
        }
        for (int server = 0; server < nodes.size(); server++) {
            layout.shards.put(nodes.get(server).id(), names.get(seating.shardOf(server)));
        }
        return layout;
    }

    /** Whether a server has the keys of its shard. The replicas of a dead master have no link, and the plan promotes one of them. */
    static boolean isCopy(ClusterPicture picture, ClusterNode node) {
        boolean awaitsPromotion = node.masterId()
                .filter(master -> !picture.factsOf(master).masterLinkUp())
                .isPresent();
        return !picture.isDown(node)
                && (node.isMaster()
                        || awaitsPromotion
                        || picture.factsOf(node.id()).masterLinkUp());
    }

    /** Whether a cluster replica needs another master, because its own has no slots and leaves or is gone. */
    private static boolean isSpare(ClusterTopology now, ClusterNode node, List<NodeId> kept, Set<NodeId> going) {
        NodeId master = now.topMaster(node.id());
        return now.has(Capability.BUS)
                && node.isReplica()
                && node.isUsable()
                && !kept.contains(master)
                && (going.contains(master) || !now.isUsable(master));
    }

    private static List<Seating.Server> servers(
            ClusterPicture picture, List<ClusterNode> nodes, List<NodeId> kept, Set<NodeId> coming) {
        Map<Object, Integer> hosts = new HashMap<>();
        Map<Object, Integer> zones = new HashMap<>();
        List<Seating.Server> servers = new ArrayList<>();
        for (ClusterNode node : nodes) {
            String host = picture.hostOf(node);
            // a host whose zone is unknown counts as a zone of its own, as in the checks
            Object zone = picture.domains().zoneOf(node).<Object>map(List::of).orElse(host);
            hosts.putIfAbsent(host, hosts.size());
            zones.putIfAbsent(zone, zones.size());
            servers.add(new Seating.Server(
                    hosts.getOrDefault(host, 0),
                    zones.getOrDefault(zone, 0),
                    kept.indexOf(picture.topology().topMaster(node.id())),
                    kept.contains(node.id()),
                    coming.contains(node.id()),
                    FailoverPlanner.isWelcome(picture, node)));
        }
        return servers;
    }
}
