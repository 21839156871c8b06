package org.clusterarium.views.wizard.addnode;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/**
 * The hosts of a lab or a simulation, as places for a further Java node.
 *
 * @param members the nodes that belong to the deployment
 */
record LabHosts(Lab lab, ClusterTopology members) {
    /** The hosts that run, those with the fewest members first. */
    List<String> names() {
        Map<String, Long> load = running()
                .collect(Collectors.groupingBy(
                        node -> node.host().name(), Collectors.filtering(this::isMember, Collectors.counting())));
        return load.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue()
                        .thenComparing(Map.Entry::getKey, Comparator.naturalOrder()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** An empty node on this host. A wizard that was cancelled may have left one; otherwise the lab starts it. */
    CompletionStage<NodeAddress> emptyNode(String host) {
        return running()
                .filter(node -> node.host().name().equals(host) && !isMember(node))
                .findFirst()
                .<CompletionStage<NodeAddress>>map(idle -> CompletableFuture.completedFuture(idle.address()))
                .orElseGet(() -> lab.startNode(host));
    }

    private Stream<LabNode> running() {
        return lab.nodes().stream().filter(node -> node.state() == ProcessState.RUNNING);
    }

    private boolean isMember(LabNode node) {
        return members.node(node.id()).isPresent();
    }
}
