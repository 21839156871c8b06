package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.ExchangeListener.Exchange;
import org.clusterarium.model.deployment.ClientEndpoint;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ClusterGateway.OwnCommands;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.Listing;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Pacing;
import org.clusterarium.model.deployment.PasswordHolder;
import org.clusterarium.model.deployment.ServerCertificate;
import org.clusterarium.model.kubernetes.PodAccess;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Sighting;

/** A gateway to these servers with the allow-list and the transport of one purpose. */
class GatewayView implements ClusterGateway {
    private final ServerGateway gateway;
    private final GatewayOptions options;
    private final SocketTransport direct;
    private final ExchangeLog exchanges;
    private final MemberTrust trust;
    private final BiPredicate<ConnectionMode, NodeCommand> policy;
    private final boolean isPolling;
    private final Transport transport;

    GatewayView(
            ServerGateway gateway,
            BiPredicate<ConnectionMode, NodeCommand> policy,
            boolean isPolling,
            Transport transport) {
        this.gateway = gateway;
        this.options = gateway.options;
        this.direct = gateway.direct;
        this.exchanges = gateway.exchanges;
        this.trust = gateway.trust;
        this.policy = policy;
        this.isPolling = isPolling;
        this.transport = transport;
    }

    @Override
    public ConnectionMode mode() {
        return gateway.mode();
    }

    @Override
    public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
        return sendAll(node, List.of(command)).thenApply(replies -> replies.get(0));
    }

    @Override
    public CompletionStage<List<NodeReply>> sendAll(NodeAddress node, List<NodeCommand> commands) {
        NodeAddress reachableTarget = reachable(node);
        return sendIfPermitted(reachableTarget, commands, () -> transport.send(reachableTarget, commands));
    }

    @Override
    public CompletionStage<List<NodeReply>> sendPaced(NodeAddress node, List<List<NodeCommand>> groups, Pacing pacing) {
        NodeAddress reachableTarget = reachable(node);
        return sendIfPermitted(
                reachableTarget, ClusterGateway.flat(groups), () -> direct.sendInTurn(reachableTarget, groups, pacing));
    }

    @Override
    public CompletionStage<Long> roundTripMicros(NodeAddress node) {
        return gateway.isClosed() ? CompletableFuture.completedStage(0L) : direct.roundTripMicros(reachable(node));
    }

    @Override
    public CompletionStage<NodeReply> sendOnSeparateConnection(NodeAddress node, NodeCommand question) {
        NodeAddress reachableTarget = reachable(node);
        return sendIfPermitted(reachableTarget, List.of(question), () -> direct.aside(reachableTarget, question))
                .thenApply(List::getFirst);
    }

    @Override
    public int maxPipeline() {
        return transport instanceof SocketTransport ? SocketTransport.MAX_PIPELINE : ClusterGateway.super.maxPipeline();
    }

    @Override
    public void reconnect(NodeAddress node) {
        transport.hangUp(reachable(node));
    }

    @Override
    public void abort(NodeAddress node) {
        direct.abort(reachable(node));
    }

    @Override
    public void setOnConnectionLost(Runnable listener) {
        transport.setOnConnectionLost(listener);
    }

    @Override
    public OwnCommands ownCommands(NodeAddress node) {
        return exchanges.ownCommands(reachable(node));
    }

    @Override
    public void reportListing(NodeAddress node, Listing listing) {
        trust.recordView(reachable(node), listing.view(), listing.histories(), gateway.routes());
        options.servers().record(reachable(node), listing, gateway.routes());
        if (isPolling && options.endpoints().hasMoved(node, listing.view())) {
            gateway.hangUp(node);
        }
    }

    @Override
    public CompletionStage<Void> learnEndpoints(NodeAddress node, ClusterTopology view) {
        return options.endpoints().learn(this, node, view);
    }

    @Override
    public Optional<ClientEndpoint> namedEndpoint(ClusterNode self) {
        boolean isMapped =
                !options.routes().reachable(self.id(), self.address()).equals(self.address());
        return isMapped || gateway.isClosed()
                ? Optional.empty()
                : options.endpoints().check(self, options);
    }

    @Override
    public Optional<ServerCertificate> certificate(NodeAddress node, boolean isFresh) {
        if (!options.tls().enabled() || gateway.isClosed()) {
            return Optional.empty();
        }
        NodeAddress target = reachable(node);
        return options.tlsMaterial()
                .recentCertificate(target)
                .filter(_ -> !isFresh)
                .or(() -> {
                    try (DirectSocket _ = DirectSocket.open(options, target)) {
                        return options.tlsMaterial().recentCertificate(target);
                    } catch (IOException noConnection) {
                        return Optional.empty();
                    }
                });
    }

    @Override
    public Supplier<NodeAddress> follow(NodeAddress node) {
        return gateway.kubernetes().map(pods -> pods.follow(node)).orElse(() -> node);
    }

    @Override
    public Optional<PodAccess> podAccess() {
        return gateway.podAccess();
    }

    @Override
    public Optional<PasswordHolder> passwords() {
        return Optional.of(gateway.passwords);
    }

    @Override
    public Optional<Sighting> sighting(NodeAddress node) {
        return options.servers().sighting(reachable(node), node, System.currentTimeMillis());
    }

    @Override
    public boolean recall(Sighting stored) {
        return options.servers().recall(reachable(stored.address()), stored, System.currentTimeMillis());
    }

    @Override
    public void markGuessed(Collection<NodeAddress> addresses, boolean areLikely) {
        trust.guessed(addresses, areLikely);
    }

    private NodeAddress reachable(NodeAddress node) {
        return isPolling ? node : gateway.routes().reachable(node);
    }

    private CompletionStage<List<NodeReply>> sendIfPermitted(
            NodeAddress reachableTarget, List<NodeCommand> commands, Supplier<CompletionStage<List<NodeReply>>> send) {
        ConnectionMode now = mode();
        for (NodeCommand command : commands) {
            if (!policy.test(now, command)) {
                return CompletableFuture.failedFuture(new CommandRefusedException(command, now));
            }
        }
        if (gateway.isClosed()) {
            return CompletableFuture.failedFuture(new GatewayClosedException());
        }
        List<Exchange> all = new ArrayList<>(commands.size());
        for (NodeCommand command : commands) {
            all.add(new Exchange(
                    exchanges.nextNumber(), now, reachableTarget, command, isPolling, changes(now, command)));
        }
        return exchanges.around(all, reachableTarget, isPolling, send, this::forLog);
    }

    boolean changes(ConnectionMode now, NodeCommand command) {
        boolean isPollSelect = isPolling && command.name().equals("SELECT");
        return !isPollSelect && !CommandPolicy.changesNothing(command);
    }

    /** Returns the reply as the logs should record it. */
    NodeReply forLog(NodeReply reply) {
        return reply;
    }

    @Override
    public void close() {
        gateway.close();
    }
}
