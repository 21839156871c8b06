package org.clusterarium.app.servers;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/**
 * By plain sockets with a thread each: for an operation, which sends ten thousands of commands a second while the servers need the processors, and for
 * programs that run for a second, in which lettuce and netty would hardly be loaded. Keys travel over connections of their own, so that no impatient question
 * cuts them meanwhile.
 */
final class SocketTransport implements Transport {
    private static final long ASIDE_MILLIS = 1_000;

    private final GatewayOptions options;
    private final Map<String, DirectLink> links = new ConcurrentHashMap<>();
    private final Map<String, MigratePipeline> turnTakers = new ConcurrentHashMap<>();
    private final Map<String, KeyRelay> relays = new ConcurrentHashMap<>();
    private volatile long patienceMillis;

    SocketTransport(GatewayOptions options) {
        this.options = options;
        this.patienceMillis = options.limits().commandTimeout().toMillis();
    }

    /** For replies from now on, those to keys on their way left out. */
    void patience(Duration patience) {
        patienceMillis = patience.toMillis();
    }

    @Override
    public CompletionStage<List<NodeReply>> send(NodeAddress node, List<NodeCommand> commands) {
        MigratePipeline keys = turnTakers.get(node.hostAndPort());
        // the server does one thing at a time: who asks it while keys travel waits for them
        long waitMillis = keys == null ? 0 : keys.ownMillis();
        return links.computeIfAbsent(node.hostAndPort(), address -> new DirectLink(options, node, () -> patienceMillis))
                .send(commands, waitMillis);
    }

    /** As {@link org.clusterarium.model.deployment.ClusterGateway#askAside}. */
    CompletionStage<List<NodeReply>> aside(NodeAddress node, NodeCommand question) {
        DirectLink link = new DirectLink(options, node, () -> ASIDE_MILLIS);
        return link.send(List.of(question), 0).thenApply(replies -> {
            link.close();
            boolean isHeldBack =
                    replies.getFirst() instanceof NodeReply.Unreachable lost && lost.kind() == TroubleKind.NO_ANSWER;
            return isHeldBack ? List.of(new NodeReply.Nothing()) : replies;
        });
    }

    @Override
    public void hangUp(NodeAddress node) {
        DirectLink link = links.remove(node.hostAndPort());
        if (link != null) {
            link.close();
        }
    }

    /** As {@link org.clusterarium.model.deployment.ClusterGateway#sendInTurn}. */
    CompletionStage<List<NodeReply>> sendInTurn(NodeAddress node, List<List<NodeCommand>> groups) {
        return turnTakers
                .computeIfAbsent(node.hostAndPort(), address -> new MigratePipeline(options, node))
                .send(groups);
    }

    /** As {@link org.clusterarium.model.deployment.ClusterGateway#canRelay}, of nodes where they are reached. */
    CompletionStage<Boolean> canRelay(NodeAddress source, NodeAddress target) {
        return relay(source, target).isWorthwhile();
    }

    /** As {@link org.clusterarium.model.deployment.ClusterGateway#relay}, of nodes where they are reached. */
    CompletionStage<List<NodeReply>> relay(SlotRelay order) {
        return relay(order.source(), order.target()).send(order);
    }

    private KeyRelay relay(NodeAddress source, NodeAddress target) {
        return relays.computeIfAbsent(
                source.hostAndPort() + " " + target.hostAndPort(), way -> new KeyRelay(options, source, target));
    }

    @Override
    public void close() {
        relays.values().forEach(KeyRelay::close);
        turnTakers.values().forEach(MigratePipeline::close);
        links.values().forEach(DirectLink::close);
    }
}
