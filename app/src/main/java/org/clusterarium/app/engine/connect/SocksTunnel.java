package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Reaches nodes through a SOCKS5 proxy, which resolves their names. Each node gets a loopback port. A route fails with {@code REFUSED}, {@code TIMED_OUT} or
 * {@code SSH_NO_CONNECTION} if the proxy works but cannot reach the node; all other kinds mean that the tunnel is broken.
 */
final class SocksTunnel implements Tunnel {

    /** The JDK's messages for the replies 1 and 3 to 6 of RFC 1928, and for a proxy that hangs up without a reply, as {@code ssh -D} does. */
    private static final Pattern NOT_REACHED =
            Pattern.compile("SOCKS.*(general failure|unreachable|refused|TTL)|Malformed reply");

    private final Gate gate;
    private final LoopbackRelay relay = new LoopbackRelay(this::connect, TroubleKind.SSH_FAILED);

    /** Provides the proxy. */
    interface Gate extends AutoCloseable {
        /** Returns the address of the proxy. May block. */
        InetSocketAddress proxy() throws TroubleException;

        /** Explains why the proxy has made no connection to the node, in an attempt that began at this {@link System#nanoTime}. May block. */
        default TroubleException explain(NodeAddress node, long beganNanos, IOException failure) {
            String text = Failures.message(failure);
            return NOT_REACHED.matcher(text).lookingAt()
                    ? notReached(text)
                    : new TroubleException(TroubleKind.SSH_FAILED, text);
        }

        @Override
        default void close() {}
    }

    SocksTunnel(Gate gate) {
        this.gate = gate;
    }

    static TroubleException notReached(String reason) {
        return new TroubleException(
                reason.contains("refused") ? TroubleKind.REFUSED : TroubleKind.SSH_NO_CONNECTION, reason);
    }

    @Override
    public CompletionStage<InetSocketAddress> route(NodeAddress node) {
        return relay.route(node);
    }

    private LoopbackRelay.Far connect(NodeAddress node) throws TroubleException {
        Socket far = relay.keep(new Socket(new Proxy(Proxy.Type.SOCKS, gate.proxy())));
        long beganNanos = System.nanoTime();
        try {
            far.setTcpNoDelay(true);
            far.connect(
                    target(node), (int) GatewayLimits.REMOTE.connectTimeout().toMillis());
            return new LoopbackRelay.Far(
                    client -> {
                        client.getInputStream().transferTo(far.getOutputStream());
                        far.shutdownOutput();
                    },
                    client -> far.getInputStream().transferTo(client.getOutputStream()),
                    far);
        } catch (IOException e) {
            relay.end(far);
            throw e instanceof SocketTimeoutException
                    ? new TroubleException(TroubleKind.TIMED_OUT, "no connection in time")
                    : gate.explain(node, beganNanos, e);
        }
    }

    private static InetSocketAddress target(NodeAddress node) {
        try {
            return new InetSocketAddress(InetAddress.ofLiteral(node.host()), node.port());
        } catch (IllegalArgumentException isName) {
            return InetSocketAddress.createUnresolved(node.host(), node.port());
        }
    }

    @Override
    public void close() {
        relay.close();
        gate.close();
    }
}
