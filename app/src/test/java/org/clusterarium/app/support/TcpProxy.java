package org.clusterarium.app.support;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.clusterarium.model.topology.NodeAddress;

/** Stands between a client and a server and writes down what the client sends. */
public final class TcpProxy implements AutoCloseable {
    private volatile SocketAddress target;
    private final ServerSocketChannel listener;
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final Queue<SocketChannel> sockets = new ConcurrentLinkedQueue<>();

    private volatile String awaited = "";
    private volatile Runnable interruption = () -> {};
    private volatile Supplier<Duration> delays = () -> Duration.ZERO;

    private TcpProxy(SocketAddress target, int port) throws IOException {
        this.target = target;
        this.listener = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", port));
    }

    /** Listens on a free port of 127.0.0.1. */
    public static TcpProxy to(NodeAddress target) {
        try {
            return to(new InetSocketAddress(target.host(), target.port()), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Listens on a port of 127.0.0.1.
     *
     * @param target may be a Unix domain socket
     * @throws IOException if somebody has the port
     */
    public static TcpProxy to(SocketAddress target, int port) throws IOException {
        TcpProxy proxy = new TcpProxy(target, port);
        Thread.ofVirtual().start(proxy::accept);
        return proxy;
    }

    public NodeAddress address() {
        return new NodeAddress("127.0.0.1", listener.socket().getLocalPort(), 0);
    }

    /** Leads new connections to another server. The open ones stay. */
    public void leadTo(NodeAddress server) {
        target = new InetSocketAddress(server.host(), server.port());
    }

    /** All that any client has sent so far. */
    public String sent() {
        synchronized (sent) {
            return sent.toString(StandardCharsets.ISO_8859_1);
        }
    }

    /** Does something once, when a client sends a word, before the server gets it. */
    public void when(String word, Runnable then) {
        interruption = then;
        awaited = word;
    }

    /** From now on, holds back each piece of an answer for the next of these times. The answer thus shows an earlier moment. */
    public void delayAnswers(Supplier<Duration> times) {
        delays = times;
    }

    private void heard(String text) {
        if (!awaited.isEmpty() && text.contains(awaited)) {
            awaited = "";
            interruption.run();
        }
    }

    @Override
    public void close() {
        closeQuietly(listener);
        sockets.forEach(TcpProxy::closeQuietly);
    }

    private void accept() {
        while (listener.isOpen()) {
            try {
                SocketChannel client = listener.accept();
                sockets.add(client);
                SocketChannel server = SocketChannel.open(target);
                sockets.add(server);
                if (!listener.isOpen()) {
                    // close() has missed these two
                    close();
                }
                Thread.ofVirtual().start(() -> copy(client, server, true));
                Thread.ofVirtual().start(() -> copy(server, client, false));
            } catch (IOException closed) {
                // the next accept tells whether it was the listener
            }
        }
    }

    private void copy(SocketChannel from, SocketChannel to, boolean record) {
        try (from;
                to) {
            ByteBuffer buffer = ByteBuffer.allocate(1 << 18);
            // a word can begin in one read and end in the next
            String text = "";
            while (from.read(buffer) >= 0) {
                buffer.flip();
                if (record) {
                    synchronized (sent) {
                        sent.write(buffer.array(), 0, buffer.limit());
                    }
                    int begun = Math.min(text.length(), Math.max(0, awaited.length() - 1));
                    text = text.substring(text.length() - begun)
                            + new String(buffer.array(), 0, buffer.limit(), StandardCharsets.ISO_8859_1);
                    heard(text);
                } else {
                    Thread.sleep(delays.get());
                }
                while (buffer.hasRemaining()) {
                    to.write(buffer);
                }
                buffer.clear();
            }
        } catch (IOException | InterruptedException closed) {
            // one side hung up: so does the other
        }
    }

    private static void closeQuietly(AutoCloseable closeable) {
        try {
            closeable.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
