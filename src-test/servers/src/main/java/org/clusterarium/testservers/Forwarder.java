package org.clusterarium.testservers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/** A loopback port that passes each connection on to the next of some servers, as a load balancer does. The servers can be exchanged, as behind a port forward. */
public final class Forwarder implements AutoCloseable {
    private final ServerSocket listening;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger requestsLeft = new AtomicInteger(Integer.MAX_VALUE);
    private volatile List<NodeAddress> servers;
    private volatile @Nullable InetAddress source;
    private volatile Runnable exchange = () -> {};

    public Forwarder(List<NodeAddress> servers) {
        this(NodeAddress.of("127.0.0.1", FreePorts.next(1)), servers);
    }

    Forwarder(NodeAddress address, List<NodeAddress> servers) {
        this.servers = servers;
        try {
            listening = new ServerSocket(address.port(), 200, InetAddress.getByName(address.host()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.startVirtualThread(this::accept);
    }

    public NodeAddress address() {
        return NodeAddress.of(listening.getInetAddress().getHostAddress(), listening.getLocalPort());
    }

    /** Connects to the servers from this local IP address, so that they take the client for another machine. */
    public Forwarder from(String ip) {
        source = InetAddress.ofLiteral(ip);
        return this;
    }

    /** Sends new connections to another server, and keeps the open ones. */
    public void redirect(NodeAddress server) {
        servers = List.of(server);
    }

    /** Runs an action when clients have sent so many requests, before the last of these is passed on. */
    public void atRequest(int number, Runnable action) {
        exchange = action;
        requestsLeft.set(number);
    }

    /** Ends all open connections. */
    public void cut() {
        sockets.forEach(this::end);
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                connect(listening.accept());
            } catch (IOException closed) {
                // the loop ends if it was the listener
            }
        }
    }

    private void connect(Socket client) {
        List<NodeAddress> now = servers;
        NodeAddress target = now.get(connections.getAndIncrement() % now.size());
        try {
            Socket server = new Socket(target.host(), target.port(), source, 0);
            sockets.addAll(List.of(client, server));
            Thread.startVirtualThread(() -> pass(client, server, true));
            Thread.startVirtualThread(() -> pass(server, client, false));
        } catch (IOException down) {
            end(client);
        }
    }

    private void pass(Socket from, Socket to, boolean isRequest) {
        byte[] buffer = new byte[64 << 10];
        try {
            to.setTcpNoDelay(true);
            for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
                if (isRequest && requestsLeft.decrementAndGet() == 0) {
                    exchange.run();
                }
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException closed) {
            // both ends are closed below
        }
        end(from);
        end(to);
    }

    private void end(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException alreadyClosed) {
            // nothing is left to close
        }
    }

    @Override
    public void close() {
        try {
            listening.close();
        } catch (IOException alreadyClosed) {
            // nothing is left to close
        }
        cut();
    }
}
