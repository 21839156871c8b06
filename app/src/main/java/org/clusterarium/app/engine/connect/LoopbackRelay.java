package org.clusterarium.app.engine.connect;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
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
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;

/** Gives each node a port on the loopback address, and passes each connection to that port on through an intermediary. */
final class LoopbackRelay implements Tunnel {
    static final String LOOPBACK = "127.0.0.1";

    /** How long a connection waits for the client that has asked for its route, or for its other direction to end. */
    private static final long LINGER_SECONDS = 5;

    private final Dialer dialer;
    private final TroubleKind broken;
    private final Map<String, Entrance> entrances = new HashMap<>();
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    interface Dialer {
        /** Connects to a node through the intermediary. Blocks. */
        Far dial(NodeAddress node) throws TroubleException;
    }

    /** Copies one direction of a client's connection, and blocks until it ends. */
    interface Pump {
        void run(Socket client) throws IOException;
    }

    /** A connection to a node. */
    record Far(Pump toNode, Pump toClient, Closeable connection) {}

    /** @param broken the kind of this relay's own failures */
    LoopbackRelay(Dialer dialer, TroubleKind broken) {
        this.dialer = dialer;
        this.broken = broken;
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
                throw new TroubleException(broken, Failures.message(e));
            }
            entrances.put(node.hostAndPort(), entrance);
            Thread.startVirtualThread(entrance::accept);
        }
        return entrance;
    }

    private Far connect(NodeAddress node) throws TroubleException {
        Far far = dialer.dial(node);
        keep(far.connection());
        return far;
    }

    /** Closes the socket with this relay, or at once if that is closed. */
    <T extends Closeable> T keep(T socket) throws TroubleException {
        open.add(socket);
        if (closed) {
            end(socket);
            throw new TroubleException(broken, "the tunnel was closed");
        }
        return socket;
    }

    void end(Closeable socket) {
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
    }

    /** The loopback port of one node. */
    private final class Entrance {
        private final NodeAddress node;
        private final ServerSocket listener;
        private final Deque<Far> unused = new ConcurrentLinkedDeque<>();

        Entrance(NodeAddress node, ServerSocket listener) {
            this.node = node;
            this.listener = listener;
        }

        /** Keeps a connection to the node for the next client, and returns where that client connects. */
        InetSocketAddress offer(Far far) {
            unused.push(far);
            later(() -> {
                if (unused.remove(far)) {
                    end(far.connection());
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
                Far waiting = unused.poll();
                Far far = waiting == null ? connect(node) : waiting;
                Thread.startVirtualThread(() -> pass(far.toNode(), near, far));
                pass(
                        client -> {
                            far.toClient().run(client);
                            client.shutdownOutput();
                        },
                        near,
                        far);
            } catch (IOException unreached) {
                end(near);
            }
        }

        private void pass(Pump pump, Socket near, Far far) {
            Runnable endBoth = () -> List.of(near, far.connection()).forEach(LoopbackRelay.this::end);
            try {
                pump.run(near);
                later(endBoth);
            } catch (IOException lost) {
                endBoth.run();
            }
        }
    }
}
