package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.DataSource.KeyWriter;
import org.clusterarium.app.engine.connect.ExchangeListener.Exchange;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.MemberTrust.Logins;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.kubernetes.KubeDeployment;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ClusterGateway.OwnCommands;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Verdict;
import org.clusterarium.model.kubernetes.PodAccess;
import org.clusterarium.model.observe.ExpectedServers;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Sighting;

/**
 * The gateway to real servers. It uses lettuce for observing and {@link SocketTransport} for operations. It speaks RESP2, so that all server versions reply in the
 * same format. Stages complete on the threads of the connections.
 */
public final class ServerGateway implements SessionGateway {
    private static final NodeCommand SYNC = NodeCommand.of("SYNC");

    /** Minimum timeout when restoring keys. A server needs seconds for a very large value, and with a shorter timeout every retry would fail. */
    private static final long WRITE_TIMEOUT_MILLIS = 30_000;
    /** Timeout for commands typed in the window, where the user can cancel a command that takes too long. */
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

    final MemberTrust trust;
    private final Logins logins;
    final GatewayOptions options;
    final SocketTransport direct;
    private final Transport polling;
    final ExchangeLog exchanges;
    final HeldPasswords passwords;

    private final ClusterGateway defaultView;
    private final Optional<PodAccess> pods;
    private final Duration typedCommandTimeout;
    private volatile ConnectionMode mode;
    private volatile AddressMap routes;
    private volatile boolean closed;

    public ServerGateway(ConnectionMode mode, SecretSupplier secrets, GatewayLimits limits) {
        this(GatewayOptions.plain(mode, secrets, limits));
    }

    public ServerGateway(GatewayOptions options) {
        this(options, false);
    }

    private ServerGateway(GatewayOptions given, boolean isCommandLine) {
        this.trust = new MemberTrust(given.limits().connectTimeout());
        this.logins = new Logins(given.secrets(), trust);
        this.options = given.withSecrets(logins);
        this.mode = options.mode();
        this.routes = options.routes();
        this.exchanges = new ExchangeLog(options, this::mode);
        this.passwords = new HeldPasswords(node -> logins.secretFor(routes().reachable(node)), exchanges.labels);
        this.direct = new SocketTransport(options);
        this.typedCommandTimeout = isCommandLine ? options.limits().commandTimeout() : MAX_TIMEOUT;
        this.polling = isCommandLine ? direct : new LettuceTransport(options);
        this.defaultView = new GatewayView(this, CommandPolicy::permits, false, polling);
        this.pods = options.tunnel().kubernetes().map(deployment -> new PodEvictions(this, deployment));
    }

    /** Makes a gateway without Lettuce, for one command. It {@linkplain #holdServers holds its servers} as long as it lives. */
    public static ServerGateway forCommandLine(GatewayOptions options) {
        options.servers().hold();
        return new ServerGateway(options, true);
    }

    /**
     * From now on sends the password only to these addresses, and to addresses that enough members list.
     *
     * @param seeds addresses that the user named
     * @param earlier addresses that were reached in an earlier session
     */
    public void trustOnly(Collection<NodeAddress> seeds, Collection<NodeAddress> earlier) {
        List<NodeAddress> named = new ArrayList<>(seeds);
        options.routes().entries().forEach(entry -> named.add(entry.reachable()));
        options.servers().name(named);
        trust.trustSeeds(named);
        trust.trustSeeds(earlier);
    }

    @Override
    public Runnable holdServers() {
        return options.servers().hold();
    }

    @Override
    public Optional<KubeDeployment> kubernetes() {
        return options.tunnel().kubernetes();
    }

    @Override
    public Optional<PodAccess> podAccess() {
        return pods;
    }

    /** Which server each reachable address has led to. */
    public ExpectedServers servers() {
        return options.servers();
    }

    @Override
    public NodeAddress lastEndpoint(NodeAddress reachable) {
        return options.endpoints().lastUsed(reachable);
    }

    @Override
    public boolean isBalanced(NodeAddress reachable) {
        return servers().isBalanced(reachable);
    }

    /** Sets the reply timeout of operations and of the command line. It is short during discovery, so that a hanging server is reported soon. */
    public void timeout(Duration timeout) {
        direct.timeout(timeout);
    }

    @Override
    public ConnectionMode mode() {
        return mode;
    }

    @Override
    public void switchTo(ConnectionMode newMode) {
        mode = newMode;
    }

    @Override
    public AddressMap routes() {
        return routes;
    }

    @Override
    public void routes(AddressMap newRoutes) {
        routes = newRoutes;
    }

    /** {@inheritDoc} Existing connections to the server are reopened, unless neither login has a password. */
    @Override
    public void logIn(NodeAddress server, Optional<NodeSecret> secret) {
        if (logins.set(server, secret)) {
            hangUp(server);
        }
    }

    @Override
    public void logInAsUsual(NodeAddress server) {
        if (logins.forget(server)) {
            hangUp(server);
        }
    }

    boolean isClosed() {
        return closed;
    }

    void hangUp(NodeAddress server) {
        direct.hangUp(server);
        polling.hangUp(server);
    }

    /** Sends a command to the node with this announced address. {@link #routes()} gives the address at which it is reachable. */
    @Override
    public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
        return defaultView.send(node, command);
    }

    @Override
    public CompletionStage<List<NodeReply>> sendAll(NodeAddress node, List<NodeCommand> commands) {
        return defaultView.sendAll(node, commands);
    }

    @Override
    public OwnCommands ownCommands(NodeAddress node) {
        return defaultView.ownCommands(node);
    }

    @Override
    public Supplier<NodeAddress> follow(NodeAddress node) {
        return defaultView.follow(node);
    }

    @Override
    public Optional<Sighting> sighting(NodeAddress node) {
        return defaultView.sighting(node);
    }

    @Override
    public void setOnConnectionLost(Runnable listener) {
        defaultView.setOnConnectionLost(listener);
    }

    @Override
    public Optional<Subscription> subscribe(
            NodeAddress server, NodeCommand command, BiConsumer<String, String> onMessage) {
        if (closed || !CommandPolicy.permits(mode, command)) {
            throw new CommandRefusedException(command, mode);
        }
        options.listener().sendingAll(List.of(Exchange.poll(exchanges.nextNumber(), mode, server, command)));
        return Optional.of(SocketSubscription.begin(options, server, command, onMessage));
    }

    @Override
    public ClusterLock lock(List<NodeAddress> servers, LockClaim claim, boolean takesFromSilent) {
        requireOperating(NodeCommand.of("CLIENT", "SETNAME"));
        return ClusterLock.take(LockLink.to(servers, options, exchanges), claim, takesFromSilent);
    }

    /** {@inheritDoc} Its commands are logged as polls. */
    @Override
    public ClusterGateway forPolling() {
        return new GatewayView(this, CommandPolicy::permitsWithSelect, true, polling);
    }

    /** The gateway with which a lab asks its nodes for one key again and again. The commands count as polls. */
    public ClusterGateway onFollowedKey() {
        return new GatewayView(this, CommandPolicy::permits, true, direct);
    }

    /** {@inheritDoc} {@link CommandPolicy#permitsStep} decides which commands are allowed. */
    @Override
    public ClusterGateway forSteps() {
        return new GatewayView(this, CommandPolicy::permitsStep, false, direct);
    }

    /** {@inheritDoc} It does not use lettuce, which would intercept the replies within a transaction. */
    @Override
    public ClusterGateway onKeys() {
        return new GatewayView(this, CommandPolicy::permitsOnKey, false, direct);
    }

    /**
     * {@inheritDoc} {@link Verdict} decides whether it may be sent. It has a connection of its own at each node, so that it delays nothing else. Logs keep the size
     * of its reply, not the reply.
     */
    @Override
    public ClusterGateway typed(Function<NodeCommand, Set<String>> traits) {
        return new TypedView(this, traits, new SingleUseTransport(options, typedCommandTimeout));
    }

    /** Downloads over a separate connection. Refused in observe mode, because the server may have to fork. */
    @Override
    public long download(NodeAddress node, OutputStream sink) throws IOException {
        requireOperating(SYNC);
        return downloadOnRequest(node, sink);
    }

    @Override
    public long downloadOnRequest(NodeAddress node, OutputStream sink) throws IOException {
        NodeAddress reachableTarget = routes.reachable(node);
        return exchanges.run(reachableTarget, SYNC, size -> NodeReply.Text.OK, () -> {
            try (DirectSocket socket = DirectSocket.open(options, reachableTarget)) {
                return new RdbDownload(socket, reachableTarget).downloadTo(sink, RdbDownload.LARGE_BYTES);
            }
        });
    }

    @Override
    public NodeReply monitor(NodeAddress node, Duration maxDuration, ByteReceiver taker) {
        requireOperating(CommandFeed.MONITOR);
        NodeAddress reachableTarget = routes.reachable(node);
        try {
            return exchanges.run(
                    reachableTarget,
                    CommandFeed.MONITOR,
                    reply -> reply,
                    () -> CommandFeed.of(options, reachableTarget, maxDuration, taker));
        } catch (IOException e) {
            return FailureText.reply(e);
        }
    }

    /** {@inheritDoc} The logs record it as one command, because it can send millions. */
    @Override
    public KeyWriter writer(NodeAddress node) throws IOException {
        if (!CommandPolicy.permitsStep(mode, KeyWriter.RESTORE)) {
            throw new CommandRefusedException(KeyWriter.RESTORE, mode);
        }
        NodeAddress reachableTarget = routes.reachable(node);
        return exchanges.run(reachableTarget, KeyWriter.RESTORE, socket -> NodeReply.Text.OK, () -> {
            DirectSocket socket = DirectSocket.open(options, reachableTarget);
            socket.timeout(Math.max(options.limits().commandTimeout().toMillis(), WRITE_TIMEOUT_MILLIS));
            return socket;
        });
    }

    /**
     * A connection for a migration. No allow-list applies to it, because a migration passes on each write of the source.
     *
     * @param server where it is reached
     * @param purpose what the logs get for the connection
     */
    public DirectSocket forMigration(NodeAddress server, NodeCommand purpose) throws IOException {
        requireOperating(purpose);
        log(server, purpose);
        return DirectSocket.open(options, server);
    }

    /**
     * Logs a command that the caller is about to send over its own connection.
     *
     * @throws IllegalStateException if the audit log cannot be written
     */
    public List<Exchange> log(NodeAddress server, NodeCommand command) {
        return exchanges.sending(server, command);
    }

    void requireOperating(NodeCommand command) {
        if (mode == ConnectionMode.OBSERVE) {
            throw new CommandRefusedException(command, ConnectionMode.OBSERVE);
        }
    }

    @Override
    public void close() {
        closed = true;
        direct.close();
        polling.close();
        options.tunnel().close();
        options.listener().closed();
    }
}
