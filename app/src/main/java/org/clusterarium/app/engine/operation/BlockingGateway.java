package org.clusterarium.app.engine.operation;

import java.util.List;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** Sends commands and waits for their replies, for code that runs both in steps and outside them. */
public record BlockingGateway(ClusterGateway gateway, Waiter waiter) {

    /** Waits for a stage that does not fail. A step must hand control back to its runner meanwhile. */
    public interface Waiter {
        <T> T await(CompletionStage<T> stage);
    }

    /** Makes a gateway that blocks the calling thread. Steps must not use it. */
    public static BlockingGateway of(ClusterGateway gateway) {
        return new BlockingGateway(gateway, BlockingGateway::join);
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    /** Sends commands to one database as one pipeline. Returns their replies in order, or none if the gateway refuses to send them. */
    List<NodeReply> ask(NodeAddress node, int database, List<NodeCommand> commands) {
        return commands.isEmpty()
                ? List.of()
                : waiter.await(gateway.sendAll(node, database, commands).exceptionally(refused -> List.of()));
    }
}
