package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.RespClient;

/**
 * Who is in the cluster and who is not, as most nodes see it.
 *
 * @param spares nodes that are in no cluster
 */
record Membership(ClusterTopology view, List<CliNode> members, List<CliNode> spares) {
    static Membership of(List<CliNode> nodes) throws IOException {
        List<ClusterTopology> views = new ArrayList<>();
        for (CliNode node : nodes) {
            try (RespClient client = new RespClient(node.port(), "")) {
                views.add(ClusterNodesParser.parse((String) client.call("CLUSTER", "NODES")));
            }
        }
        // one that was forgotten may still believe that it belongs to all others
        ClusterTopology view = views.stream()
                .max(Comparator.comparingLong(one -> views.stream()
                        .filter(other -> ids(other).equals(ids(one)))
                        .count()))
                .orElseThrow();
        List<String> known =
                view.nodes().stream().map(node -> node.address().hostAndPort()).toList();
        return new Membership(
                view,
                nodes.stream().filter(node -> known.contains(node.address())).toList(),
                nodes.stream().filter(node -> !known.contains(node.address())).toList());
    }

    private static Set<NodeId> ids(ClusterTopology view) {
        return view.nodes().stream().map(ClusterNode::id).collect(Collectors.toSet());
    }

    /** Masters with slots. */
    List<ClusterNode> owners() {
        return view.masters().stream().filter(node -> !node.slots().isEmpty()).toList();
    }

    List<ClusterNode> replicas() {
        return view.nodes().stream().filter(node -> !node.isMaster()).toList();
    }

    /** The replicas of the master at this address. */
    List<CliNode> replicasOf(String master) {
        String port = master.substring(master.lastIndexOf(':') + 1);
        return members.stream()
                .filter(node -> node.field("master_port", "INFO", "replication").equals(port))
                .toList();
    }

    /** Those that are in no cluster know only themselves. */
    void requireSparesAlone() throws IOException {
        for (CliNode spare : spares) {
            try (RespClient client = new RespClient(spare.port(), "")) {
                assertThat((String) client.call("CLUSTER", "NODES"))
                        .as("what " + spare.address() + " knows, which is in the cluster no more")
                        .hasLineCount(1);
            }
        }
    }

    /** As if they were new: with their old ids the others would refuse them for a minute. */
    void renewSpares() throws IOException {
        for (CliNode spare : spares) {
            try (RespClient client = new RespClient(spare.port(), "")) {
                client.call("FLUSHALL");
                client.call("CLUSTER", "RESET", "HARD");
            }
        }
    }
}
