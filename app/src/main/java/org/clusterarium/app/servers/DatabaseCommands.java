package org.clusterarium.app.servers;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Commands in a database other than the first. Connections are shared, so the choice of the database, the commands and the way back to the
 * first leave in one piece.
 */
public final class DatabaseCommands {
    private DatabaseCommands() {}

    /**
     * The reply to a command that was not carried out because its database could not be chosen. Servers of one cluster may have different numbers of
     * databases, and none has keys in one that it does not have.
     */
    public static NodeReply unchosen(NodeCommand command, NodeReply refusal) {
        boolean isMissing = refusal instanceof NodeReply.Failure said
                && (said.message().contains("DB index is out of range")
                        || said.message().contains("SELECT is not allowed in cluster mode"));
        return !isMissing
                ? refusal
                : switch (command.words()) {
                    case "CLUSTER GETKEYSINSLOT" -> new NodeReply.Sequence(List.of());
                    case "CLUSTER COUNTKEYSINSLOT" -> new NodeReply.Whole(0);
                    default -> refusal;
                };
    }

    /** @return the replies to the commands; if the database cannot be chosen, each of them is the reason */
    public static CompletionStage<List<NodeReply>> send(
            ClusterGateway gateway, NodeAddress node, int database, List<NodeCommand> commands) {
        if (commands.isEmpty()) {
            return CompletableFuture.completedStage(List.of());
        }
        if (database == 0) {
            return gateway.sendAll(node, commands);
        }
        List<NodeCommand> all = new ArrayList<>(commands.size() + 2);
        all.add(NodeCommand.of("SELECT", Integer.toString(database)));
        all.addAll(commands);
        all.add(NodeCommand.of("SELECT", "0"));
        return gateway.sendAll(node, all).thenApply(replies -> {
            NodeReply chosen = replies.get(0);
            return chosen instanceof NodeReply.Text
                    ? replies.subList(1, replies.size() - 1)
                    : commands.stream()
                            .map(command -> unchosen(command, chosen))
                            .toList();
        });
    }
}
