package org.clusterarium.app.servers.watch;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Asks each server that answers for the figures that the history keeps. */
public final class MetricRound {
    private static final List<NodeCommand> INFO = List.of(NodeCommand.of("INFO"));

    private MetricRound() {}

    /**
     * Sends one INFO to each server. Never fails: servers that do not tell their figures are missing.
     *
     * @param reachable where a node is asked, from its id and what it announces
     */
    public static CompletableFuture<Map<NodeId, Map<Metric, Double>>> read(
            ClusterGateway gateway, BiFunction<NodeId, NodeAddress, NodeAddress> reachable, DeploymentSnapshot now) {
        Map<NodeId, Map<Metric, Double>> readings = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(now.topology().nodes().stream()
                        .filter(node -> now.answers(node.id()))
                        .map(node -> gateway.sendAll(
                                        reachable
                                                .apply(node.id(), node.address())
                                                .withoutBus(),
                                        INFO)
                                .thenAccept(replies -> replies.getFirst()
                                        .text()
                                        .ifPresent(info -> readings.put(node.id(), Metric.read(InfoReply.parse(info)))))
                                .toCompletableFuture())
                        .toArray(CompletableFuture[]::new))
                .handle((done, garbled) -> Map.copyOf(readings));
    }
}
