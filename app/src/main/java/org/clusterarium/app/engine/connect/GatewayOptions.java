package org.clusterarium.app.engine.connect;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.kubernetes.KubeDeployment;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.kubernetes.SecretKey;
import org.clusterarium.model.observe.ExpectedServers;
import org.clusterarium.model.topology.NodeAddress;

/**
 * The settings with which a gateway connects.
 *
 * @param mode the initial mode
 * @param routes the initial address map
 * @param tunnel closed together with the gateway
 * @param listener is notified of every command
 * @param endpoints chooses where to connect for each node
 * @param tlsMaterial the files that {@code tls} names
 */
public record GatewayOptions(
        ConnectionMode mode,
        SecretSupplier secrets,
        GatewayLimits limits,
        TlsSettings tls,
        AddressMap routes,
        Tunnel tunnel,
        ExchangeListener listener,
        Endpoints endpoints,
        TlsMaterial tlsMaterial) {
    /** Options for a gateway that has reached no server yet. */
    public GatewayOptions(
            ConnectionMode mode,
            SecretSupplier secrets,
            GatewayLimits limits,
            TlsSettings tls,
            AddressMap routes,
            Tunnel tunnel,
            ExchangeListener listener) {
        this(
                mode,
                secrets,
                limits,
                tls,
                routes,
                tunnel,
                listener,
                new Endpoints(new ExpectedServers(System::nanoTime)),
                new TlsMaterial(tls, tunnel::certificates));
    }

    /** Judges the identity that each connection shows. */
    ExpectedServers servers() {
        return endpoints.servers();
    }

    /** Returns options for direct connections without TLS. */
    public static GatewayOptions plain(ConnectionMode mode, SecretSupplier secrets, GatewayLimits limits) {
        return new GatewayOptions(
                mode, secrets, limits, TlsSettings.OFF, AddressMap.EMPTY, Tunnel.NONE, ExchangeListener.NONE);
    }

    /** Returns the socket address at which to reach the node. Fails with a {@link TroubleException} if the tunnel has no route, or a TLS file is unusable. */
    CompletionStage<InetSocketAddress> route(NodeAddress node) {
        try {
            tlsMaterial.requireUsable();
        } catch (TroubleException unusable) {
            return CompletableFuture.failedFuture(unusable);
        }
        return tunnel.route(node);
    }

    GatewayOptions withSecrets(SecretSupplier newSecrets) {
        return new GatewayOptions(mode, newSecrets, limits, tls, routes, tunnel, listener, endpoints, tlsMaterial);
    }

    /** Returns a copy that connects through the given tunnel. */
    public GatewayOptions through(Tunnel newTunnel) {
        return new GatewayOptions(mode, secrets, limits, tls, routes, newTunnel, listener, endpoints, tlsMaterial);
    }

    public GatewayOptions withListener(ExchangeListener newListener) {
        return new GatewayOptions(mode, secrets, limits, tls, routes, tunnel, newListener, endpoints, tlsMaterial);
    }

    /**
     * The timeouts and reconnect delays of a gateway.
     *
     * @param connectTimeout for the connection and its handshake
     * @param commandTimeout for a reply
     * @param shortestRetry delay after the first failed connection; doubles with every further failure
     * @param longestRetry upper limit of that delay
     */
    public record GatewayLimits(
            Duration connectTimeout, Duration commandTimeout, Duration shortestRetry, Duration longestRetry) {
        /** The limits for nodes on this machine. */
        public static final GatewayLimits DEFAULT = new GatewayLimits(
                Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofMillis(50), Duration.ofMillis(800));

        /** The limits for remote nodes: distance costs time, and a server that is down must not be hammered. */
        public static final GatewayLimits REMOTE = new GatewayLimits(
                Duration.ofSeconds(4), Duration.ofSeconds(4), Duration.ofMillis(100), Duration.ofSeconds(5));

        /** The limits for operations on remote nodes. The command timeout is long, because a MIGRATE of a big key blocks all other commands. */
        public static final GatewayLimits OPERATION = new GatewayLimits(
                Duration.ofSeconds(4), Duration.ofSeconds(15), Duration.ofMillis(100), Duration.ofSeconds(5));
        /** Returns a copy with another timeout for replies. */
        public GatewayLimits withCommandTimeout(Duration timeout) {
            return new GatewayLimits(connectTimeout, timeout, shortestRetry, longestRetry);
        }

        /** Commands that may wait for a reply of one node before further ones are answered as unreachable. */
        static final int PENDING_COMMANDS = 1024;

        /** After this many consecutive commands without a reply, the gateway reconnects: the other end may be gone without closing the connection. */
        static final int MAX_UNANSWERED_COMMANDS = 6;
    }

    /** Routes connections to nodes, either directly or through an intermediary such as an SSH server. */
    public interface Tunnel extends AutoCloseable {
        /** No tunnel: every node is where its address says. */
        Tunnel NONE =
                node -> CompletableFuture.completedFuture(InetSocketAddress.createUnresolved(node.host(), node.port()));

        /** Returns the socket address at which to reach the node; fails with {@link TroubleException} if there is no route. Never blocks. */
        CompletionStage<InetSocketAddress> route(NodeAddress node);

        /** Present if the nodes are reached through Kubernetes. */
        default Optional<KubeDeployment> kubernetes() {
            return Optional.empty();
        }

        /** Returns the settings with the addresses that the pods have now. Blocks. */
        default ConnectionSettings located(ConnectionSettings given) throws TroubleException {
            return kubernetes().isPresent() ? given.at(kubernetes().get().refresh()) : given;
        }

        /** The texts in PEM format that the last route has found for TLS. A file that the user has named comes first. Never blocks. */
        default Map<SecretKey.Use, String> certificates() {
            return Map.of();
        }

        /** Adds the password that the intermediary has for the servers, where the user has given none. */
        default SecretSupplier serverLogin(SecretSupplier given) {
            return given;
        }

        /** As {@link #serverLogin}, for Sentinels. */
        default Optional<NodeSecret> sentinelLogin(Optional<NodeSecret> given) {
            return given;
        }

        @Override
        default void close() {}
    }
}
