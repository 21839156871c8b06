package org.clusterarium.app.servers;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Carries out {@link SlotRelay}s between two nodes. One hand leaves the source time for its clients, which it serves while the target takes copies.
 * Where there are no clients, the source works for a second hand then.
 */
final class KeyRelay implements AutoCloseable {
    private final RelayWorker first;
    private final RelayWorker second;

    /** Both where they are reached. */
    KeyRelay(GatewayOptions options, NodeAddress source, NodeAddress target) {
        this.first = new RelayWorker(options, source, target);
        this.second = new RelayWorker(options, source, target);
    }

    /** As {@link org.clusterarium.model.deployment.ClusterGateway#canRelay}. */
    CompletionStage<Boolean> isWorthwhile() {
        return first.isWorthwhile();
    }

    /** As {@link org.clusterarium.model.deployment.ClusterGateway#relay}. */
    CompletionStage<List<NodeReply>> send(SlotRelay relay) {
        RelayBatch order = new RelayBatch(relay);
        return first.look(order)
                .thenCompose(done -> CompletableFuture.allOf(first.carryOut(order), second.help(order)))
                .thenApply(done -> order.outcomes());
    }

    @Override
    public void close() {
        first.close();
        second.close();
    }
}
