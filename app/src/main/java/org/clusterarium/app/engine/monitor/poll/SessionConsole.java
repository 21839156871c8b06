package org.clusterarium.app.engine.monitor.poll;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.app.engine.connect.SessionGateway;
import org.clusterarium.model.console.CommandTable;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.ServerConsole;

/** Sends commands that the user types to the servers of a session. */
public record SessionConsole(SessionGateway gateway) implements ServerConsole {
    @Override
    public CompletionStage<CommandTable> commands(NodeAddress node) {
        return gateway.sendAll(node, CommandTable.QUERIES)
                .thenApply(replies -> CommandTable.parse(replies.getFirst(), replies.getLast()))
                .exceptionally(closed -> CommandTable.EMPTY);
    }

    @Override
    public Sent send(List<NodeAddress> nodes, NodeCommand command, CommandTable table) {
        ClusterGateway typed = gateway.typed(table::traits);
        Map<NodeAddress, CompletableFuture<NodeReply>> underWay = new LinkedHashMap<>();
        nodes.forEach(node -> underWay.put(node, typed.send(node, command).toCompletableFuture()));
        CompletionStage<Map<NodeAddress, NodeReply>> all = CompletableFuture.allOf(
                        underWay.values().toArray(CompletableFuture[]::new))
                .thenApply(done -> {
                    Map<NodeAddress, NodeReply> replies = new LinkedHashMap<>();
                    underWay.forEach((node, reply) -> replies.put(node, reply.join()));
                    return replies;
                });
        return new Sent() {
            @Override
            public CompletionStage<Map<NodeAddress, NodeReply>> replies() {
                return all;
            }

            @Override
            public void cancel() {
                typed.close();
            }
        };
    }
}
