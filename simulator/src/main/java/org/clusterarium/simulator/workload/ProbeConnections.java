package org.clusterarium.simulator.workload;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultClientResources;
import io.lettuce.core.resource.Delay;
import io.lettuce.core.resource.SocketAddressResolver;
import io.lettuce.core.sentinel.api.StatefulRedisSentinelConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * One lettuce connection per node, and another one for slots that it imports, opened in the background and reconnected by lettuce: a dead node refuses at once
 * instead of delaying other requests.
 */
final class ProbeConnections implements AutoCloseable {
    private static final Duration RECONNECT_DELAY = Duration.ofMillis(100);
    /** Short, so that the probe reconnects quickly to a host that comes back. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(300);

    private final ClientResources resources;
    private final RedisClient client;
    private final Map<String, CompletableFuture<StatefulRedisConnection<String, String>>> connections =
            new ConcurrentHashMap<>();
    /** Separate connections for ASK redirects: ASKING applies only to the next command, so nothing may come between. */
    private final Map<String, CompletableFuture<StatefulRedisConnection<String, String>>> askingConnections =
            new ConcurrentHashMap<>();

    private final Map<String, CompletableFuture<StatefulRedisSentinelConnection<String, String>>> sentinels =
            new ConcurrentHashMap<>();
    private final Duration timeout;
    private final Optional<String> password;
    private volatile boolean closed;

    ProbeConnections(ProbeOptions options) {
        this.timeout = Duration.ofMillis(options.commandTimeoutMillis());
        this.password = options.password();
        this.resources = DefaultClientResources.builder()
                .ioThreadPoolSize(2)
                .computationThreadPoolSize(2)
                .reconnectDelay(Delay.constant(RECONNECT_DELAY))
                .socketAddressResolver(new RouteResolver(options.mayWriteTo()))
                .build();
        this.client = RedisClient.create(resources);
        client.setOptions(ClientOptions.builder()
                .protocolVersion(ProtocolVersion.RESP2)
                .pingBeforeActivateConnection(false)
                .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                .socketOptions(
                        SocketOptions.builder().connectTimeout(CONNECT_TIMEOUT).build())
                .timeoutOptions(TimeoutOptions.enabled(timeout))
                .build());
    }

    /** Commands of the node, null while there is no connection; then one is being opened. */
    @Nullable
    RedisAsyncCommands<String, String> to(String node) {
        if (closed) {
            return null;
        }
        CompletableFuture<StatefulRedisConnection<String, String>> future =
                connections.computeIfAbsent(node, this::open);
        if (future.isCompletedExceptionally()) {
            connections.remove(node, future);
            return null;
        }
        StatefulRedisConnection<String, String> connection = future.getNow(null);
        return connection != null && connection.isOpen() ? connection.async() : null;
    }

    /** Asks a Sentinel for a master's address. The callback is not called while there is no connection, or if the request fails. */
    void askSentinel(String sentinel, String master, Consumer<SocketAddress> callback) {
        if (closed) {
            return;
        }
        CompletableFuture<StatefulRedisSentinelConnection<String, String>> connection = sentinels.compute(
                sentinel,
                (node, known) -> known == null || known.isCompletedExceptionally()
                        ? client.connectSentinelAsync(StringCodec.UTF8, uri(node))
                        : known);
        if (connection.isDone() && !connection.isCompletedExceptionally()) {
            connection.join().async().getMasterAddrByName(master).thenAccept(callback);
        }
    }

    /** Sends a command. Waits for the first connection to the node, but fails at once while an established connection is lost. */
    CompletionStage<String> send(String node, ProbeClient.SlotCommand command) {
        RedisAsyncCommands<String, String> commands = to(node);
        if (commands != null) {
            return command.apply(commands);
        }
        CompletableFuture<StatefulRedisConnection<String, String>> first = connections.get(node);
        return first == null || first.isDone()
                ? CompletableFuture.failedFuture(new IllegalStateException("Not connected to " + node))
                : first.thenCompose(connection -> command.apply(connection.async()));
    }

    /** Sends ASKING and then the command, for a slot that the node is importing. */
    CompletionStage<String> sendAsking(String node, ProbeClient.SlotCommand command) {
        if (closed) {
            return CompletableFuture.failedFuture(new IllegalStateException("No more questions"));
        }
        return askingConnections
                .compute(node, (name, known) -> known == null || known.isCompletedExceptionally() ? open(name) : known)
                .thenCompose(connection -> {
                    synchronized (connection) {
                        connection.async().asking();
                        return command.apply(connection.async());
                    }
                });
    }

    private CompletableFuture<StatefulRedisConnection<String, String>> open(String node) {
        return client.connectAsync(StringCodec.UTF8, uri(node)).toCompletableFuture();
    }

    private RedisURI uri(String node) {
        int colon = node.lastIndexOf(':');
        RedisURI.Builder server = RedisURI.builder()
                .withHost(node.substring(0, colon))
                .withPort(Integer.parseInt(node.substring(colon + 1)))
                .withClientName("clusterarium-probe")
                .withTimeout(timeout);
        password.ifPresent(text -> server.withPassword(text.toCharArray()));
        return server.build();
    }

    /** Resolves forbidden servers to an unreachable address. It must not throw: on a reconnect Lettuce would then reuse the previous address. */
    private static final class RouteResolver extends SocketAddressResolver {
        private static final SocketAddress NOWHERE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

        private final Predicate<NodeAddress> permitted;

        RouteResolver(Predicate<NodeAddress> permitted) {
            this.permitted = permitted;
        }

        @Override
        public SocketAddress resolve(RedisURI uri) {
            return permitted.test(new NodeAddress(uri.getHost(), uri.getPort(), 0)) ? super.resolve(uri) : NOWHERE;
        }
    }

    @Override
    public void close() {
        closed = true;
        client.shutdown(0, 2, TimeUnit.SECONDS);
        resources.shutdown(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
