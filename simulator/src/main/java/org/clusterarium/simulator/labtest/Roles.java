package org.clusterarium.simulator.labtest;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/**
 * Asks the servers of a test which of them are masters.
 *
 * @param masterName by which Sentinels know the master; empty in a cluster
 */
record Roles(Testbed bed, String masterName) {
    boolean isCluster() {
        return masterName.isEmpty();
    }

    /** The servers that a client asks for the masters: the nodes of a cluster, or the Sentinels. */
    List<Server> discoveryServers() {
        return isCluster() ? bed.servers() : bed.sentinels();
    }

    /**
     * The masters with their slots, if all running discovery servers agree on them; otherwise none.
     *
     * @param ignored servers that are not asked, because they are cut off
     */
    Map<String, SlotSet> masters(List<Server> ignored) {
        List<Map<String, SlotSet>> views = discoveryServers().stream()
                .filter(one -> one.state() == Server.State.RUNNING && !ignored.contains(one))
                .map(this::mastersSeenBy)
                .distinct()
                .toList();
        return views.size() == 1 ? views.getFirst() : Map.of();
    }

    private Map<String, SlotSet> mastersSeenBy(Server discoveryServer) {
        Map<String, SlotSet> masters = new TreeMap<>();
        if (!isCluster()) {
            List<NodeReply> address =
                    askSentinel(discoveryServer, "GET-MASTER-ADDR-BY-NAME").items();
            if (address.size() == 2) {
                String name = address.get(0).text().orElse("") + ":"
                        + address.get(1).text().orElse("");
                masters.put(name, SlotSet.of(new SlotRange(0, HashSlot.COUNT - 1)));
            }
        } else if (discoveryServer.ask("CLUSTER", "INFO").exact().contains("cluster_state:ok")) {
            nodes(discoveryServer).stream()
                    .filter(node -> !node.slots().isEmpty())
                    .forEach(node -> masters.put(node.name(), node.slots()));
        }
        return masters;
    }

    private static List<ClusterNode> nodes(Server server) {
        String text = server.ask("CLUSTER", "NODES").exact();
        return text.isEmpty() ? List.of() : ClusterNodesParser.parse(text).nodes();
    }

    private NodeReply askSentinel(Server sentinel, String question) {
        return sentinel.ask("SENTINEL", question, masterName);
    }

    List<Server> replicasOf(Server master) {
        return bed.servers().stream()
                .filter(one -> masterOf(bed.replication(one)).equals(master.name()))
                .toList();
    }

    private static String masterOf(InfoReply info) {
        return info.text("master_host").orElse("") + ":"
                + info.text("master_port").orElse("");
    }

    /** What keeps the servers from being ready for the next fault; empty if nothing does. */
    Optional<String> whyNotReady() {
        Map<String, InfoReply> infos = new TreeMap<>();
        bed.servers().forEach(server -> infos.put(server.name(), bed.replication(server)));
        Map<String, SlotSet> masters = masters(List.of());
        List<String> problems =
                new ArrayList<>(masters.isEmpty() ? List.of("they do not agree on the masters") : List.of());
        infos.forEach((name, info) -> {
            InfoReply master = infos.get(masterOf(info));
            boolean isInPlace = masters.containsKey(name)
                    ? info.text("role").orElse("").equals("master")
                    : master != null
                            && masters.containsKey(masterOf(info))
                            && info.text("master_link_status").orElse("").equals("up")
                            && info.text("master_replid").equals(master.text("master_replid"));
            if (!isInPlace) {
                problems.add(name + " is neither a master nor in sync with one");
            }
        });
        return problems.stream()
                .findFirst()
                .or(() -> discoveryServers().stream()
                        .filter(discoveryServer -> !seesAll(discoveryServer, masters.size()))
                        .findFirst()
                        .map(discoveryServer -> discoveryServer.name() + " does not reach all others"));
    }

    private boolean seesAll(Server discoveryServer, int masters) {
        if (isCluster()) {
            List<ClusterNode> nodes = nodes(discoveryServer);
            return nodes.stream().allMatch(ClusterNode::isReached)
                    && nodes.stream().filter(ClusterNode::isMaster).count() == masters;
        }
        long healthy = Stream.of(
                        List.of(askSentinel(discoveryServer, "MASTER")),
                        askSentinel(discoveryServer, "REPLICAS").items(),
                        askSentinel(discoveryServer, "SENTINELS").items())
                .flatMap(List::stream)
                .map(NodeReply::fields)
                // accept master_down: Sentinels of Valkey 9 keep it long after a failover
                .filter(fields -> field(fields, "flags").matches("master|slave|sentinel(,master_down)?")
                        && !field(fields, "master-link-status").equals("err"))
                .count();
        // all servers and Sentinels, except the one that was asked
        return healthy == bed.all().size() - 1;
    }

    private static String field(Map<String, NodeReply> fields, String name) {
        return fields.getOrDefault(name, new NodeReply.Nil()).text().orElse("");
    }
}
