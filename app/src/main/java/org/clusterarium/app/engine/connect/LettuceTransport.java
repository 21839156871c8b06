package org.clusterarium.app.engine.connect;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.protocol.RedisCommand;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.lettuce.core.resource.SocketAddressResolver;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.HashedWheelTimer;
import io.netty.util.Timer;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.observe.ServerIdentity;
import org.clusterarium.model.topology.NodeAddress;

/** The transport of the window, based on lettuce: a few threads can poll any number of nodes for hours. */
final class LettuceTransport implements Transport {
    private static final int SHUTDOWN_SECONDS = 2;
    private static final int GRACE_MILLIS = 250;
    private static final int MAX_PARALLEL_CONNECTS = 100;
    /** The loss of a younger connection is not reported: a server that closes each connection at once would be polled without a pause. */
    private static final Duration ESTABLISHED = Duration.ofSeconds(1);
    /** One timer serves all deployments, because a timer wakes ten times a second. All other threads are per deployment, so that none waits for another. */
    private static final Timer TIMER = new HashedWheelTimer(new DefaultThreadFactory("lettuce-timer", true));

    private final GatewayOptions options;
    private final ClientResources resources;
    private final RedisClient client;
    private final Map<String, NodeLink> links = new ConcurrentHashMap<>();
    private final Map<String, InetSocketAddress> endpoints = new ConcurrentHashMap<>();

    /** The host name that the node at each endpoint announces, or an empty text. */
    private final Map<String, String> announcedNames = new ConcurrentHashMap<>();

    private final ConnectLimiter connectLimiter = new ConnectLimiter(MAX_PARALLEL_CONNECTS);
    /** Nodes that were connected before: they need not wait behind those that never answered. */
    private final Set<String> reached = ConcurrentHashMap.newKeySet();

    /** What the connection to each node has shown. */
    private final Map<String, ServerIdentity> identities = new ConcurrentHashMap<>();

    private volatile Runnable onConnectionLost = () -> {};

    LettuceTransport(GatewayOptions options) {
        this.options = options;
        this.resources = DefaultClientResources.builder()
                .timer(TIMER)
                .ioThreadPoolSize(2)
                .computationThreadPoolSize(2)
                .socketAddressResolver(new RouteResolver(endpoints))
                .nettyCustomizer(new ChannelSetup())
                .build();
        this.client = RedisClient.create(resources);
        client.setOptions(clientOptions(options));
    }

    private static ClientOptions clientOptions(GatewayOptions options) {
        ClientOptions.Builder builder = ClientOptions.builder()
                .autoReconnect(false)
                // an ACL user may lack the permission to PING
                .pingBeforeActivateConnection(false)
                .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                .protocolVersion(ProtocolVersion.RESP2)
                .maintNotificationsConfig(MaintNotificationsConfig.disabled())
                .requestQueueSize(GatewayLimits.PENDING_COMMANDS)
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(options.limits().connectTimeout())
                        .build())
                .timeoutOptions(TimeoutOptions.builder()
                        .timeoutCommands(true)
                        .timeoutSource(new Timeout(options.limits()))
                        .build());
        if (options.tls().enabled()) {
            builder.sslOptions(options.tlsMaterial().options());
        }
        return builder.build();
    }

    @Override
    public CompletionStage<List<NodeReply>> send(NodeAddress node, List<NodeCommand> commands) {
        NodeLink link = links.computeIfAbsent(
                node.hostAndPort(),
                address -> new NodeLink(
                        () -> connect(options.endpoints().dial(node)),
                        reached.contains(address),
                        options.limits(),
                        System::nanoTime));
        return link.connection()
                .thenCompose(connection -> requireExpected(node, connection))
                .thenCompose(connection -> dispatch(connection, commands)
                        .toCompletableFuture()
                        .orTimeout(fallbackTimeoutMillis(commands), TimeUnit.MILLISECONDS))
                .exceptionally(failure -> commands.stream()
                        .map(command -> (NodeReply) FailureText.reply(failure))
                        .toList())
                .thenApply(replies -> {
                    replies.forEach(reply -> link.recordReply(
                            !(reply instanceof NodeReply.Unreachable lost && lost.kind() == TroubleKind.NO_ANSWER)));
                    return replies;
                });
    }

    /** Returns the fallback timeout of a batch in milliseconds. Lettuce has its own timeout; this one covers commands that lettuce loses. */
    private long fallbackTimeoutMillis(List<NodeCommand> commands) {
        long own =
                commands.stream().mapToLong(DirectSocket::blockingMillis).max().orElse(0);
        return options.limits().commandTimeout().toMillis() + own + GRACE_MILLIS;
    }

    /** Sends all commands in one write and collects their replies. */
    private static CompletionStage<List<NodeReply>> dispatch(
            StatefulRedisConnection<byte[], byte[]> connection, List<NodeCommand> commands) {
        List<AsyncCommand<byte[], byte[], NodeReply>> batch = new ArrayList<>(commands.size());
        for (NodeCommand command : commands) {
            batch.add(new AsyncCommand<>(ReplyOutput.toLettuce(command)));
        }
        connection.dispatch(batch);
        List<CompletableFuture<NodeReply>> replies = new ArrayList<>(batch.size());
        for (AsyncCommand<byte[], byte[], NodeReply> command : batch) {
            replies.add(command.toCompletableFuture().exceptionally(failure -> FailureText.reply(failure)));
        }
        CompletableFuture<Void> all = CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new));
        onceClosed(
                connection,
                all,
                () -> replies.forEach(reply -> reply.complete(FailureText.reply(new ClosedChannelException()))));
        return all.thenApply(
                done -> replies.stream().map(CompletableFuture::join).toList());
    }

    /**
     * Runs {@code fail} if the connection closes before the replies arrive, because lettuce loses commands that it gets during the close. Sentinels close all
     * connections of a new master, which would otherwise seem to hang until the timeout.
     */
    private static void onceClosed(
            StatefulRedisConnection<?, ?> connection, CompletableFuture<Void> replies, Runnable fail) {
        replies.copy()
                .completeOnTimeout(null, GRACE_MILLIS, TimeUnit.MILLISECONDS)
                .thenRun(() -> {
                    if (replies.isDone()) {
                        return;
                    }
                    if (connection.isOpen()) {
                        onceClosed(connection, replies, fail);
                    } else {
                        fail.run();
                    }
                });
    }

    @Override
    public void setOnConnectionLost(Runnable listener) {
        onConnectionLost = listener;
    }

    private void reportLoss(StatefulRedisConnection<?, ?> connection) {
        long openedNanos = System.nanoTime();
        connection.addListener(new RedisConnectionStateListener() {
            @Override
            public void onRedisDisconnected(RedisChannelHandler<?, ?> lost) {
                if (!lost.isClosed() && System.nanoTime() - openedNanos > ESTABLISHED.toNanos()) {
                    onConnectionLost.run();
                }
            }
        });
    }

    @Override
    public void hangUp(NodeAddress node) {
        NodeLink link = links.remove(node.hostAndPort());
        if (link != null) {
            link.close();
        }
    }

    @Override
    public void close() {
        connectLimiter.close();
        CompletableFuture.allOf(links.values().stream()
                        .map(link -> link.close().toCompletableFuture())
                        .toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, SHUTDOWN_SECONDS, TimeUnit.SECONDS)
                .join();
        client.shutdownAsync(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS)
                .exceptionally(failure -> null)
                .join();
        resources
                .shutdown(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(SHUTDOWN_SECONDS, TimeUnit.SECONDS);
    }

    private CompletionStage<StatefulRedisConnection<byte[], byte[]>> connect(Endpoints.Dial dial) {
        return connectAt(dial)
                .exceptionallyCompose(failure -> explained(dial, failure)
                        .thenCompose(cause ->
                                dial.movesOn(cause) ? connect(dial) : CompletableFuture.failedStage(dial.failure())));
    }

    private CompletionStage<Throwable> explained(Endpoints.Dial dial, Throwable failure) {
        return dial.wasReached()
                        || !ProtocolProbe.mayExplain(failure, options.tls().enabled())
                ? CompletableFuture.completedStage(failure)
                : CompletableFuture.supplyAsync(
                        () -> ProtocolProbe.explain(options, dial.endpoint())
                                .map(Throwable.class::cast)
                                .orElse(failure),
                        Time.REAL::startNative);
    }

    private CompletionStage<StatefulRedisConnection<byte[], byte[]>> connectAt(Endpoints.Dial dial) {
        NodeAddress node = dial.node();
        NodeAddress target = dial.endpoint();
        return options.route(target)
                .thenCompose(endpoint -> HostResolver.resolved(endpoint, Time.REAL)
                        .orTimeout(2 * options.limits().connectTimeout().toMillis(), TimeUnit.MILLISECONDS))
                .thenCompose(endpoint -> {
                    endpoints.put(key(target.host(), target.port()), named(endpoint, target.host()));
                    announcedNames.put(key(target.host(), endpoint.getPort()), dial.announcedName());
                    return connectLimiter.take(reached.contains(node.hostAndPort()), () -> connectInTime(target));
                })
                .thenApply(connection -> {
                    reached.add(node.hostAndPort());
                    reportLoss(connection);
                    return connection;
                })
                .thenCompose(connection -> logIn(node, connection)
                        .thenCompose(done -> greet(node, connection, ClientName.COMMANDS, dial::accepts))
                        .whenComplete((isExpected, refused) -> {
                            if (refused != null || !isExpected) {
                                connection.closeAsync();
                            }
                        })
                        .thenCompose(isExpected ->
                                isExpected ? CompletableFuture.completedStage(connection) : connectAt(dial)));
    }

    /** Like {@link DirectSocket#requireExpected}. */
    private CompletionStage<StatefulRedisConnection<byte[], byte[]>> requireExpected(
            NodeAddress node, StatefulRedisConnection<byte[], byte[]> connection) {
        if (options.servers().isExpected(node, identities.getOrDefault(node.hostAndPort(), ServerIdentity.UNKNOWN))) {
            return CompletableFuture.completedStage(connection);
        }
        return greet(node, connection, List.of(), options.servers().search(node)::accepts)
                .thenCompose(isExpected -> isExpected
                        ? CompletableFuture.completedStage(connection)
                        : connection
                                .closeAsync()
                                .thenCompose(closed -> CompletableFuture.failedStage(new ClosedChannelException())));
    }

    /**
     * Logs in. A node that only other nodes have listed must first show that it requires a password. Lettuce's own handshake is not used: there a refusal races with
     * the close of the connection, and may get lost.
     */
    private CompletionStage<Boolean> logIn(NodeAddress node, StatefulRedisConnection<byte[], byte[]> connection) {
        SecretSupplier secrets = options.secrets();
        CompletionStage<Boolean> done = CompletableFuture.completedStage(true);
        return secrets.secretFor(node)
                .filter(usual -> secrets.isUnconfirmed(node))
                .map(usual -> exchange(connection, List.of(NodeCommand.of("PING")), replies -> {
                    usual.requireWanted(replies.getFirst());
                    return true;
                }))
                .orElse(done)
                .thenCompose(wanted -> secrets.confirmedFor(node))
                .thenCompose(secret -> secret.map(known -> exchange(connection, List.of(known.command()), replies -> {
                            NodeSecret.requireAccepted(replies.getFirst());
                            return true;
                        }))
                        .orElse(done));
    }

    /** Names the connection, and returns whether it has reached the expected server. */
    private CompletionStage<Boolean> greet(
            NodeAddress node,
            StatefulRedisConnection<byte[], byte[]> connection,
            List<NodeCommand> greeting,
            IdentityCheck check) {
        List<NodeCommand> commands =
                ClusterGateway.flat(List.of(greeting, options.servers().questions(node)));
        return exchange(connection, commands, replies -> {
            for (NodeReply reply : replies) {
                ClientName.requireServed(reply);
            }
            ServerIdentity shown = ServerIdentity.of(replies.subList(greeting.size(), replies.size()));
            if (!check.accepts(shown)) {
                return false;
            }
            identities.put(node.hostAndPort(), shown);
            if (!greeting.isEmpty() && replies.getFirst().isUnknownCommand()) {
                var unused = dispatch(connection, List.of(ClientName.WITHOUT_HELLO));
            }
            return true;
        });
    }

    private interface IdentityCheck {
        boolean accepts(ServerIdentity shown) throws IOException;
    }

    private interface ReplyReader<T> {
        T read(List<NodeReply> replies) throws IOException;
    }

    /** Sends the commands that prepare a connection, and reads their replies. */
    private <T> CompletionStage<T> exchange(
            StatefulRedisConnection<byte[], byte[]> connection, List<NodeCommand> commands, ReplyReader<T> reader) {
        return dispatch(connection, commands)
                .toCompletableFuture()
                .orTimeout(fallbackTimeoutMillis(List.of()), TimeUnit.MILLISECONDS)
                .thenApply(replies -> {
                    try {
                        return reader.read(replies);
                    } catch (IOException refused) {
                        throw new CompletionException(refused);
                    }
                });
    }

    /** Connects within twice the connect timeout. A connection that succeeds later is closed. */
    private CompletionStage<StatefulRedisConnection<byte[], byte[]>> connectInTime(NodeAddress node) {
        CompletableFuture<StatefulRedisConnection<byte[], byte[]>> attempt =
                client.connectAsync(ByteArrayCodec.INSTANCE, uri(node)).toCompletableFuture();
        CompletableFuture<StatefulRedisConnection<byte[], byte[]>> inTime =
                attempt.copy().orTimeout(2 * options.limits().connectTimeout().toMillis(), TimeUnit.MILLISECONDS);
        attempt.thenAccept(connection -> {
            if (inTime.isCompletedExceptionally()) {
                connection.closeAsync();
            }
        });
        return inTime;
    }

    private RedisURI uri(NodeAddress node) {
        RedisURI.Builder uri = RedisURI.Builder.redis(node.host(), node.port())
                .withTimeout(options.limits().connectTimeout())
                .withLibraryName("")
                .withLibraryVersion("");
        if (options.tls().enabled()) {
            uri.withSsl(true).withVerifyPeer(options.tlsMaterial().verification());
        }
        return uri.build();
    }

    /** Lettuce checks the certificate against the name in the socket address, which is a local one behind a tunnel. */
    private static InetSocketAddress named(InetSocketAddress route, String host) {
        if (route.getHostString().equals(host)) {
            return route;
        }
        try {
            InetAddress ip = route.isUnresolved() ? InetAddress.getByName(route.getHostString()) : route.getAddress();
            return new InetSocketAddress(InetAddress.getByAddress(host, ip.getAddress()), route.getPort());
        } catch (UnknownHostException e) {
            throw new CompletionException(e);
        }
    }

    private static String key(String host, int port) {
        return host + ":" + port;
    }

    /** Completes each new channel. Lettuce has one name for SNI, but each node has its own. */
    private final class ChannelSetup implements NettyCustomizer {
        @Override
        public void afterChannelInitialized(Channel channel) {
            new ReplyGuard().addTo(channel.pipeline());
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            if (tls != null) {
                SSLEngine engine = tls.engine();
                String name = announcedNames.getOrDefault(key(engine.getPeerHost(), engine.getPeerPort()), "");
                engine.setSSLParameters(options.tlsMaterial().withServerName(engine.getSSLParameters(), name));
            }
        }
    }

    /** Gives lettuce the socket address of a node from the route that was determined just before. TLS still uses the node's own name. */
    private static final class RouteResolver extends SocketAddressResolver {
        private final Map<String, InetSocketAddress> endpoints;

        RouteResolver(Map<String, InetSocketAddress> endpoints) {
            this.endpoints = endpoints;
        }

        @Override
        public SocketAddress resolve(RedisURI uri) {
            InetSocketAddress endpoint = endpoints.get(key(uri.getHost(), uri.getPort()));
            return endpoint == null ? super.resolve(uri) : endpoint;
        }
    }

    /** The timeout of a command: the command timeout, plus the time that the command may take on the server. */
    private static final class Timeout extends TimeoutOptions.TimeoutSource {
        private final GatewayLimits limits;

        Timeout(GatewayLimits limits) {
            this.limits = limits;
        }

        @Override
        public long getTimeout(RedisCommand<?, ?, ?> command) {
            return limits.commandTimeout().toMillis()
                    + ReplyOutput.original(command)
                            .map(DirectSocket::blockingMillis)
                            .orElse(0L);
        }
    }
}
