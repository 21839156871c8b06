package org.clusterarium.app.engine.monitor.survey;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.LongSupplier;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.connect.ExchangeListener.Exchange;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/** Keeps which nodes give no usable answer, why and since when, and which commands were denied to this user. */
public final class NodeTroubles implements ExchangeListener {
    private final LongSupplier nowMicros;
    private final Map<NodeAddress, Trouble> troubles = new ConcurrentHashMap<>();
    private final Set<String> denied = new ConcurrentSkipListSet<>();
    private final Set<NodeAddress> denying = ConcurrentHashMap.newKeySet();

    public NodeTroubles(LongSupplier nowMicros) {
        this.nowMicros = nowMicros;
    }

    /** Returns the current troubles, sorted by address. */
    public List<Trouble> now() {
        return troubles.values().stream()
                .sorted(Comparator.comparing(Trouble::node, NodeAddress.BY_HOST_AND_PORT))
                .toList();
    }

    /** Returns the nodes that speak RESP, even if they refuse this user's login: a Sentinel may be among them. */
    public List<NodeAddress> speakingResp(List<NodeAddress> nodes) {
        return nodes.stream()
                .filter(node -> {
                    Trouble trouble = troubles.get(node.withoutBus());
                    return trouble == null || trouble.kind().isLoginFailure();
                })
                .toList();
    }

    /** Returns the first login trouble of these nodes; empty if all accept the login, or none can be reached. */
    public Optional<Trouble> ofLogin(List<NodeAddress> nodes) {
        return nodes.stream()
                .map(node -> troubles.get(node.withoutBus()))
                .filter(trouble -> trouble != null && trouble.kind().isLoginFailure())
                .findFirst();
    }

    /** Forgets the trouble of a node until it has another. */
    public void forget(NodeAddress node) {
        troubles.remove(node.withoutBus());
    }

    /** Commands that a server has denied to this user, as ACL rules name them: {@code cluster|nodes}. */
    public List<String> denied() {
        return List.copyOf(denied);
    }

    /** Whether this node has denied a command to this user. */
    public boolean hasDenied(NodeAddress node) {
        return denying.contains(node.withoutBus());
    }

    @Override
    public void answered(Exchange exchange, NodeReply reply) {
        NodeAddress node = exchange.node().withoutBus();
        switch (reply) {
            case NodeReply.Unreachable lost -> recordTrouble(node, lost.kind(), lost.reason());
            case NodeReply.Error failure -> handleError(node, exchange, failure);
            default -> clearTrouble(node, exchange);
        }
    }

    /** Clears the trouble of a node that has replied. A loading node also answers INFO and a few others, so it counts as back only when it answers CLUSTER. */
    private void clearTrouble(NodeAddress node, Exchange exchange) {
        Trouble known = troubles.get(node);
        boolean isLoading = known != null
                && known.kind() == TroubleKind.LOADING
                && !exchange.command().name().equals("CLUSTER");
        if (!isLoading) {
            troubles.remove(node);
        }
    }

    private void handleError(NodeAddress node, Exchange exchange, NodeReply.Error failure) {
        TroubleKind kind = TroubleKind.ofError(failure.message());
        switch (kind) {
            case NO_PERMISSION -> {
                denied.add(exchange.command().aclName());
                denying.add(node);
                clearTrouble(node, exchange);
            }
            case OTHER -> clearTrouble(node, exchange);
            default -> recordTrouble(node, kind, failure.message());
        }
    }

    private void recordTrouble(NodeAddress node, TroubleKind kind, String detail) {
        troubles.merge(
                node,
                new Trouble(node, kind, detail, nowMicros.getAsLong()),
                (before, now) -> new Trouble(node, kind, detail, before.sinceMicros()));
    }
}
