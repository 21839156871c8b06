package org.clusterarium.app.window;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.testservers.Await;

/**
 * Cuts and delays the traffic between real servers, which needs no rights this way: they announce ports of relays, and listen behind them. Clients are not
 * disturbed.
 */
final class RealNetwork implements AutoCloseable {
    /** From the port that a server announces to the one on which it listens. */
    static final int BEHIND = 100;

    private static final long POLL_NANOS = 5_000_000;
    /** The client writes every 25 ms. On a busy machine, it has not read the replies to its last batches when the host dies. */
    private static final int BATCHES_TO_HOLD = 12;

    private final Set<String> hosts;
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private final Set<Socket> senders = ConcurrentHashMap.newKeySet();
    private final AtomicInteger heldWrites = new AtomicInteger();
    private volatile List<String> cutOff = List.of();
    private volatile long delayNanos;
    private volatile String held = "";

    /** @param bytes none at the end of the stream */
    private record Packet(byte[] bytes, long dueNanos, boolean isHeld) {}

    /** @param hosts their addresses */
    RealNetwork(Set<String> hosts) {
        this.hosts = hosts;
    }

    /** Data waits until the cut ends, as TCP sends it again and again. */
    void cut(List<String> addresses) {
        cutOff = addresses;
    }

    void delay(long micros) {
        delayNanos = micros * 1_000;
    }

    /**
     * Returns when writes of the host are on their way to a replica, where they stay. On a calm machine a delayed line always has some. On a busy one the
     * client can stand still for longer than the delay.
     */
    void awaitWritesUnderWay(String host) {
        if (delayNanos > 0) {
            held = host;
            Await.until("writes are on their way", () -> heldWrites.get() >= BATCHES_TO_HOLD);
        }
    }

    /** What a host has not sent yet is lost with its power. */
    void dropFrom(String host) {
        senders.stream().filter(socket -> ip(socket).equals(host)).forEach(this::close);
        held = "";
        heldWrites.set(0);
    }

    void relay(String host, int port) throws IOException {
        ServerSocket listener = new ServerSocket(port, 0, InetAddress.getByName(host));
        open.add(listener);
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    connect(listener.accept(), host, port + BEHIND);
                }
            } catch (IOException closed) {
                close(listener);
            }
        });
    }

    private void connect(Socket caller, String host, int port) {
        try {
            Socket server = new Socket(host, port, caller.getInetAddress(), 0);
            carry(caller, server);
            carry(server, caller);
        } catch (IOException refused) {
            close(caller);
        }
    }

    private void carry(Socket from, Socket to) throws IOException {
        open.add(from);
        senders.add(from);
        to.setTcpNoDelay(true);
        boolean isBetweenHosts = hosts.contains(ip(from)) && hosts.contains(ip(to)) && !ip(from).equals(ip(to));
        BlockingQueue<Packet> line = new LinkedBlockingQueue<>();
        Thread.startVirtualThread(() -> {
            byte[] buffer = new byte[1 << 14];
            for (int count = 1; count > 0; ) {
                count = read(from, buffer);
                boolean isHeld = isBetweenHosts
                        && ip(from).equals(held)
                        && new String(buffer, 0, count, StandardCharsets.ISO_8859_1).contains("probe:");
                if (isHeld) {
                    heldWrites.incrementAndGet();
                }
                line.add(new Packet(
                        Arrays.copyOf(buffer, count), System.nanoTime() + (isBetweenHosts ? delayNanos : 0), isHeld));
            }
        });
        Thread.startVirtualThread(() -> {
            try {
                for (Packet packet = line.take(); !from.isClosed(); packet = line.take()) {
                    while (System.nanoTime() - packet.dueNanos() < 0
                            || packet.isHeld() && !from.isClosed()
                            || isBetweenHosts && cutOff.contains(ip(from)) != cutOff.contains(ip(to))) {
                        LockSupport.parkNanos(POLL_NANOS);
                    }
                    if (packet.bytes().length == 0 || from.isClosed()) {
                        break;
                    }
                    to.getOutputStream().write(packet.bytes());
                }
            } catch (IOException | InterruptedException ended) {
                close(from);
            }
            close(to);
        });
    }

    /** Returns 0 at the end. */
    private static int read(Socket from, byte[] buffer) {
        try {
            return Math.max(0, from.getInputStream().read(buffer));
        } catch (IOException ended) {
            return 0;
        }
    }

    private static String ip(Socket socket) {
        return socket.getInetAddress().getHostAddress();
    }

    private void close(Closeable socket) {
        open.remove(socket);
        senders.remove(socket);
        try {
            socket.close();
        } catch (IOException gone) {
            // it is closed all the same
        }
    }

    @Override
    public void close() {
        cutOff = List.of();
        open.forEach(this::close);
    }
}
