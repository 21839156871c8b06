package org.clusterarium.app.engine.connect;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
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
    static final String LOOPBACK = "127.0.0.1";

    /** How long a connection waits for the client that has asked for its route, or for its other direction to end. */
    private static final long LINGER_SECONDS = 5;
    /** The JDK's messages for the replies 1 and 3 to 6 of RFC 1928, and for a proxy that hangs up without a reply, as {@code ssh -D} does. */
    private static final Pattern NOT_REACHED =
            Pattern.compile("SOCKS.*(general failure|unreachable|refused|TTL)|Malformed reply");

    private final Gate gate;
    private final Map<String, Entrance> entrances = new HashMap<>();
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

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

    /** Connects to the node first, because a loopback port that accepts and then closes would hide the cause. */
    @Override
    public CompletionStage<InetSocketAddress> route(NodeAddress node) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return entranceFor(node).offer(connect(node));
                    } catch (TroubleException trouble) {
                        throw new CompletionException(trouble);
                    }
                },
                Thread::startVirtualThread);
    }

    private synchronized Entrance entranceFor(NodeAddress node) throws TroubleException {
        Entrance entrance = entrances.get(node.hostAndPort());
        if (entrance == null || entrance.listener.isClosed()) {
            try {
                entrance = new Entrance(node, keep(new ServerSocket(0, 0, InetAddress.ofLiteral(LOOPBACK))));
            } catch (IOException e) {
                throw new TroubleException(TroubleKind.SSH_FAILED, Failures.message(e));
            }
            entrances.put(node.hostAndPort(), entrance);
            Thread.startVirtualThread(entrance::accept);
        }
        return entrance;
    }

    private Socket connect(NodeAddress node) throws TroubleException {
        Socket far = keep(new Socket(new Proxy(Proxy.Type.SOCKS, gate.proxy())));
        long beganNanos = System.nanoTime();
        try {
            far.setTcpNoDelay(true);
            far.connect(
                    target(node), (int) GatewayLimits.REMOTE.connectTimeout().toMillis());
            return far;
        } catch (IOException e) {
            end(far);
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

    private <T extends Closeable> T keep(T socket) throws TroubleException {
        open.add(socket);
        if (closed) {
            end(socket);
            throw new TroubleException(TroubleKind.SSH_FAILED, "the tunnel was closed");
        }
        return socket;
    }

    private void end(Closeable socket) {
        open.remove(socket);
        try {
            socket.close();
        } catch (IOException alreadyClosed) {
            // nothing is left to close
        }
    }

    private static void later(Runnable task) {
        CompletableFuture.delayedExecutor(LINGER_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(task);
    }

    @Override
    public void close() {
        closed = true;
        open.forEach(this::end);
        gate.close();
    }

    /** The loopback port of one node. */
    private final class Entrance {
        private final NodeAddress node;
        private final ServerSocket listener;
        private final Deque<Socket> unused = new ConcurrentLinkedDeque<>();

        Entrance(NodeAddress node, ServerSocket listener) {
            this.node = node;
            this.listener = listener;
        }

        /** Keeps a connection to the node for the next client, and returns where that client connects. */
        InetSocketAddress offer(Socket far) {
            unused.push(far);
            later(() -> {
                if (unused.remove(far)) {
                    end(far);
                }
            });
            return new InetSocketAddress(LOOPBACK, listener.getLocalPort());
        }

        void accept() {
            try {
                while (true) {
                    Socket near = keep(listener.accept());
                    Thread.startVirtualThread(() -> serve(near));
                }
            } catch (IOException ended) {
                end(listener);
            }
        }

        private void serve(Socket near) {
            try {
                near.setTcpNoDelay(true);
                Socket waiting = unused.poll();
                Socket far = waiting == null ? connect(node) : waiting;
                Thread.startVirtualThread(() -> pass(near, far));
                pass(far, near);
            } catch (IOException unreached) {
                end(near);
            }
        }

        private void pass(Socket from, Socket to) {
            Runnable endBoth = () -> List.of(from, to).forEach(SocksTunnel.this::end);
            try {
                from.getInputStream().transferTo(to.getOutputStream());
                to.shutdownOutput();
                later(endBoth);
            } catch (IOException broken) {
                endBoth.run();
            }
        }
    }
}
