package org.clusterarium.app.engine.monitor.truth;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.connect.ExchangeListener.Exchange;
import org.clusterarium.app.engine.connect.GatewayClosedException;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.SessionGateway;
import org.clusterarium.app.engine.connect.Subscription;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.engine.Simulation;
import org.jspecify.annotations.Nullable;

/**
 * A gateway that reaches simulated nodes as the program reaches remote ones: over the network, with the timeouts and reconnects of the real transport. It does not
 * compare the identities of servers, knows no host names, and logs in with the password of the simulation. Its faults hit only its own traffic. For one thread at a time.
 */
public final class ObserverGateway implements SessionGateway {
    private static final GatewayLimits LIMITS = GatewayLimits.REMOTE;
    private static final long CONNECT_MICROS = micros(LIMITS.connectTimeout());
    private static final long COMMAND_MICROS = micros(LIMITS.commandTimeout());
    private static final long SEPARATE_MICROS = 1_000_000;
    private static final long ESTABLISHED_MICROS = 1_000_000;
    private static final long MAX_RECONNECT_MICROS = 500_000;
    private static final int MAX_UNANSWERED_COMMANDS = 6;
    private static final NodeCommand HELLO = NodeCommand.of("HELLO", "2", "SETNAME", "clusterarium");
    private static final List<NodeCommand> GREETING =
            List.of(HELLO, NodeCommand.of("CLIENT", "SETINFO", "LIB-NAME", "clusterarium"));
    private static final Set<TroubleKind> REJECTIONS = Set.of(TroubleKind.TOO_MANY_CLIENTS, TroubleKind.PROTECTED_MODE);

    private final Simulation simulation;
    private final Timer timer;
    private final ExchangeListener listener;
    private final NodeRandom random;
    private final Map<String, ObserverRoute> routes = new HashMap<>();
    private final Map<String, Link> links = new HashMap<>();
    private final Set<String> reached = new HashSet<>();
    private final List<ObserverSocket> sockets = new ArrayList<>();
    private final Set<String> withoutLogin = new HashSet<>();
    private final CommandCount count = new CommandCount();
    private Runnable onConnectionLost = () -> {};
    private AddressMap addresses = AddressMap.EMPTY;
    private long exchanges;
    private boolean isClosed;

    /** Runs a task of the observing program later in virtual time. */
    @FunctionalInterface
    public interface Timer {
        void after(long micros, Runnable task);
    }

    /** @param seed of the delays of its packets */
    public ObserverGateway(Simulation simulation, long seed) {
        this(simulation, seed, simulation::after, ExchangeListener.NONE);
    }

    /** @param timer delivers every reply and timeout, so it can hold them back while the program is suspended */
    public ObserverGateway(Simulation simulation, long seed, Timer timer, ExchangeListener listener) {
        this.simulation = simulation;
        this.timer = timer;
        this.listener = listener;
        this.random = new NodeRandom(seed);
    }

    /** Makes each round trip to a node longer; 0 heals. The seed divides the delay between question and answer. */
    public void delay(NodeAddress node, long micros) {
        long out = micros * random.nextInt(101) / 100;
        route(node).delay(out, micros - out);
    }

    /** From now on no packet passes between the observer and this node, and neither side is told. */
    public void loseRoute(NodeAddress node) {
        route(node).lose();
    }

    /** Lets packets pass again, also those that were held back. */
    public void restoreRoute(NodeAddress node) {
        route(node).restore();
    }

    /** Resets every connection of the observer, as a firewall does that has lost its state. */
    public void closeConnections() {
        sockets.forEach(ObserverSocket::reset);
    }

    @Override
    public ConnectionMode mode() {
        return ConnectionMode.OBSERVE;
    }

    @Override
    public void switchTo(ConnectionMode newMode) {
        if (newMode != mode()) {
            throw new IllegalArgumentException("An observer changes nothing");
        }
    }

    @Override
    public AddressMap routes() {
        return addresses;
    }

    /** Simulated nodes are where they announce themselves, so the map changes no address. */
    @Override
    public void routes(AddressMap newRoutes) {
        addresses = newRoutes;
    }

    @Override
    public boolean isBalanced(NodeAddress reachable) {
        return false;
    }

    @Override
    public ClusterGateway forPolling() {
        return this;
    }

    @Override
    public ClusterGateway forSteps() {
        return this;
    }

    @Override
    public ClusterGateway onKeys() {
        return this;
    }

    @Override
    public ClusterGateway typed(Function<NodeCommand, Set<String>> traits) {
        throw new IllegalStateException("Nobody types in a simulation");
    }

    @Override
    public long download(NodeAddress node, OutputStream sink) throws IOException {
        throw new IOException("The data of a simulated node cannot be downloaded.");
    }

    @Override
    public void logIn(NodeAddress server, Optional<NodeSecret> secret) {
        if (secret.isPresent()) {
            throw new IllegalArgumentException("A simulation has only one password");
        }
        if (withoutLogin.add(server.hostAndPort()) && simulation.password().isPresent()) {
            reconnect(server);
        }
    }

    @Override
    public void logInAsUsual(NodeAddress server) {
        if (withoutLogin.remove(server.hostAndPort()) && simulation.password().isPresent()) {
            reconnect(server);
        }
    }

    @Override
    public Optional<Subscription> subscribe(
            NodeAddress server, NodeCommand command, BiConsumer<String, String> onMessage) {
        if (isClosed || !CommandPolicy.permits(mode(), command)) {
            throw new CommandRefusedException(command, mode());
        }
        listener.sendingAll(List.of(Exchange.poll(++exchanges, mode(), server, command)));
        Connection own = connect(server, GREETING);
        ObserverSubscription subscription = new ObserverSubscription(own.socket(), timer, onMessage);
        var unused = own.ready().thenRun(() -> subscription.begin(command));
        return Optional.of(subscription);
    }

    @Override
    public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
        return sendAll(node, List.of(command)).thenApply(List::getFirst);
    }

    @Override
    public CompletionStage<List<NodeReply>> sendAll(NodeAddress node, List<NodeCommand> commands) {
        return sendIfPermitted(
                node,
                commands,
                () -> links.computeIfAbsent(node.hostAndPort(), first -> new Link(node))
                        .send(commands));
    }

    @Override
    public CompletionStage<NodeReply> sendOnSeparateConnection(NodeAddress node, NodeCommand question) {
        return sendIfPermitted(node, List.of(question), () -> {
                    Connection own = connect(node, List.of(HELLO));
                    return own.exchange(List.of(question), SEPARATE_MICROS).thenApply(replies -> {
                        own.socket().close();
                        return replies.getFirst().equals(ObserverSocket.NO_ANSWER)
                                ? List.<NodeReply>of(new NodeReply.Nil())
                                : replies;
                    });
                })
                .thenApply(List::getFirst);
    }

    @Override
    public void reconnect(NodeAddress node) {
        Link link = links.remove(node.hostAndPort());
        if (link != null && link.current != null) {
            link.current.closeOnceReady();
        }
    }

    @Override
    public void setOnConnectionLost(Runnable onLoss) {
        onConnectionLost = onLoss;
    }

    @Override
    public OwnCommands ownCommands(NodeAddress node) {
        return count.of(node);
    }

    @Override
    public void close() {
        isClosed = true;
        List.copyOf(sockets).forEach(ObserverSocket::close);
    }

    private CompletionStage<List<NodeReply>> sendIfPermitted(
            NodeAddress node, List<NodeCommand> commands, Supplier<CompletionStage<List<NodeReply>>> send) {
        for (NodeCommand command : commands) {
            if (!CommandPolicy.permitsWithSelect(mode(), command)) {
                return CompletableFuture.failedFuture(new CommandRefusedException(command, mode()));
            }
        }
        if (isClosed) {
            return CompletableFuture.failedFuture(new GatewayClosedException());
        }
        List<Exchange> all = commands.stream()
                .map(command -> Exchange.poll(++exchanges, mode(), node, command))
                .toList();
        listener.sendingAll(all);
        return send.get().thenApply(replies -> {
            listener.answeredAll(all, replies);
            count.answered(node, commands, true, replies.size());
            return replies;
        });
    }

    private ObserverRoute route(NodeAddress node) {
        return routes.computeIfAbsent(node.hostAndPort(), first -> new ObserverRoute(simulation));
    }

    private Connection connect(NodeAddress node, List<NodeCommand> greeting) {
        ObserverSocket socket = new ObserverSocket(route(node), timer);
        sockets.removeIf(ObserverSocket::isClosed);
        sockets.add(socket);
        return new Connection(
                socket,
                socket.open(simulation.network(), node, random, CONNECT_MICROS)
                        .thenCompose(opened -> opened.isOk() ? authenticate(node, socket) : done(opened))
                        .thenCompose(login -> login.isOk() ? greet(socket, greeting) : done(login))
                        .thenApply(outcome -> {
                            if (!outcome.isOk()) {
                                socket.close();
                            }
                            return outcome;
                        }));
    }

    private CompletableFuture<NodeReply> authenticate(NodeAddress node, ObserverSocket socket) {
        return simulation
                .password()
                .filter(any -> !withoutLogin.contains(node.hostAndPort()))
                .map(password -> socket.exchange(List.of(NodeCommand.of("AUTH", password)), COMMAND_MICROS)
                        .thenApply(List::getFirst))
                .orElseGet(() -> done(NodeReply.Text.OK));
    }

    /** A server that only refuses the name is used all the same. */
    private static CompletableFuture<NodeReply> greet(ObserverSocket socket, List<NodeCommand> greeting) {
        return socket.exchange(greeting, COMMAND_MICROS)
                .thenApply(replies -> replies.stream()
                        .filter(reply -> !reply.answered()
                                || (reply instanceof NodeReply.Error error
                                        && REJECTIONS.contains(TroubleKind.ofError(error.message()))))
                        .findFirst()
                        .orElse(NodeReply.Text.OK));
    }

    private static CompletableFuture<NodeReply> done(NodeReply outcome) {
        return CompletableFuture.completedFuture(outcome);
    }

    private static long micros(Duration duration) {
        return TimeUnit.MICROSECONDS.convert(duration);
    }

    /** @param ready completes with OK after the login and the greeting, or else with what each command gets as its reply */
    private record Connection(ObserverSocket socket, CompletableFuture<NodeReply> ready) {
        CompletableFuture<List<NodeReply>> exchange(List<NodeCommand> commands, long timeoutMicros) {
            return ready.thenCompose(outcome -> outcome.isOk()
                    ? socket.exchange(commands, timeoutMicros)
                    : CompletableFuture.completedFuture(Collections.nCopies(commands.size(), outcome)));
        }

        void closeOnceReady() {
            var unused = ready.thenRun(socket::close);
        }
    }

    /** The shared connection to one node. After a failure to connect it pauses, and repeats that failure meanwhile. */
    private final class Link {
        private final NodeAddress node;
        private @Nullable Connection current;
        private long pauseMicros = micros(LIMITS.shortestRetry());
        private long notBeforeMicros;
        private int unanswered;

        Link(NodeAddress node) {
            this.node = node;
        }

        CompletableFuture<List<NodeReply>> send(List<NodeCommand> commands) {
            if (current == null || !isUsable(current)) {
                Connection attempt = connect(node, GREETING);
                current = new Connection(
                        attempt.socket(), attempt.ready().thenApply(outcome -> noteAttempt(attempt.socket(), outcome)));
            }
            return current.exchange(commands, COMMAND_MICROS).thenApply(replies -> {
                replies.forEach(this::noteReply);
                return replies;
            });
        }

        private boolean isUsable(Connection known) {
            if (!known.ready().isDone()) {
                return true;
            }
            return known.ready().join().isOk() ? !known.socket().isClosed() : simulation.nowMicros() < notBeforeMicros;
        }

        private NodeReply noteAttempt(ObserverSocket socket, NodeReply outcome) {
            long now = simulation.nowMicros();
            if (outcome.isOk()) {
                reached.add(node.hostAndPort());
                pauseMicros = micros(LIMITS.shortestRetry());
                socket.setOnLoss(() -> {
                    if (simulation.nowMicros() - now > ESTABLISHED_MICROS) {
                        onConnectionLost.run();
                    }
                });
            } else {
                notBeforeMicros = now + pauseMicros;
                boolean isSoon = reached.contains(node.hostAndPort())
                        || (outcome instanceof NodeReply.Unreachable lost && lost.kind() == TroubleKind.REFUSED);
                pauseMicros = Math.min(2 * pauseMicros, isSoon ? MAX_RECONNECT_MICROS : micros(LIMITS.longestRetry()));
            }
            return outcome;
        }

        /** A host that has lost power never closes its connections. */
        private void noteReply(NodeReply reply) {
            unanswered = reply.equals(ObserverSocket.NO_ANSWER) ? unanswered + 1 : 0;
            Connection known = current;
            if (unanswered >= MAX_UNANSWERED_COMMANDS
                    && known != null
                    && known.ready().isDone()) {
                unanswered = 0;
                current = null;
                known.socket().close();
            }
        }
    }
}
