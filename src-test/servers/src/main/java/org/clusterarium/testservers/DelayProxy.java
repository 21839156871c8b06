package org.clusterarium.testservers;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.clusterarium.model.topology.NodeAddress;

/** A distance in front of a server on this computer. It delays bytes in both directions, and does not limit how many are on their way. */
public final class DelayProxy implements AutoCloseable {
    private static final int BUFFER = 64 << 10;
    private static final byte[] END = {};
    private static final Pattern BEGIN_OF_MIGRATE =
            Pattern.compile("(\\*[23]\r\n\\$4\r\nAUTH\r\n[^*]*)?\\*2\r\n\\$6\r\nSELECT");

    private final ServerSocket listening;
    private final NodeAddress target;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicLong roundTrips = new AtomicLong();
    private volatile long oneWayNanos;
    private volatile boolean sparesMigrate;

    private record Parcel(byte[] bytes, long dueNanos) {}

    /** Listens on a loopback port, and passes on to another. */
    public DelayProxy(int port, int target, Duration roundTrip) {
        this(NodeAddress.of("127.0.0.1", port), NodeAddress.of("127.0.0.1", target), roundTrip);
    }

    /** Listens on any address of this computer. */
    public DelayProxy(NodeAddress address, NodeAddress target, Duration roundTrip) {
        this.target = target;
        this.oneWayNanos = roundTrip.toNanos() / 2;
        try {
            this.listening = new ServerSocket(address.port(), 200, InetAddress.getByName(address.host()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofPlatform().daemon().start(this::accept);
    }

    /** Listens on a free port. */
    public static DelayProxy to(int target, Duration roundTrip) {
        return new DelayProxy(FreePorts.next(1), target, roundTrip);
    }

    public NodeAddress address() {
        return NodeAddress.of(listening.getInetAddress().getHostAddress(), listening.getLocalPort());
    }

    /** Changes the distance, also for open connections. */
    public void delay(Duration roundTrip) {
        oneWayNanos = roundTrip.toNanos() / 2;
    }

    /** Does not delay the connections of MIGRATE, which begin with SELECT, or with a login and SELECT at once. Servers that announce proxies then stay near each other. */
    public DelayProxy sparingMigrate() {
        sparesMigrate = true;
        return this;
    }

    /** How often a client has sent its first bytes, or more bytes after a reply, summed over all connections. */
    public long roundTrips() {
        return roundTrips.get();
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

    /** While the server is down, its clients are accepted and then cut off. */
    private void connect(Socket near) throws IOException {
        Socket far;
        try {
            near.setTcpNoDelay(true);
            far = new Socket(target.host(), target.port());
        } catch (IOException down) {
            near.close();
            return;
        }
        sockets.add(near);
        sockets.add(far);
        far.setTcpNoDelay(true);
        AtomicBoolean isAnswered = new AtomicBoolean(true);
        AtomicReference<Boolean> isSpared = new AtomicReference<>();
        pass(near, far, isSpared, () -> roundTrips.addAndGet(isAnswered.getAndSet(false) ? 1 : 0), () -> {});
        pass(far, near, isSpared, () -> {}, () -> isAnswered.set(true));
    }

    private void pass(
            Socket from, Socket to, AtomicReference<Boolean> isSpared, Runnable onDeparture, Runnable onArrival) {
        BlockingQueue<Parcel> road = new LinkedBlockingQueue<>();
        Thread.ofPlatform().daemon().start(() -> read(from, road, isSpared, onDeparture));
        Thread.ofPlatform().daemon().start(() -> write(road, to, onArrival));
    }

    private void read(
            Socket from, BlockingQueue<Parcel> road, AtomicReference<Boolean> isSpared, Runnable onDeparture) {
        byte[] buffer = new byte[BUFFER];
        try {
            InputStream in = from.getInputStream();
            for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                onDeparture.run();
                if (isSpared.get() == null) {
                    isSpared.set(sparesMigrate
                            && BEGIN_OF_MIGRATE
                                    .matcher(new String(buffer, 0, count, StandardCharsets.ISO_8859_1))
                                    .lookingAt());
                }
                road.add(new Parcel(
                        Arrays.copyOf(buffer, count),
                        System.nanoTime() + (Boolean.TRUE.equals(isSpared.get()) ? 0 : oneWayNanos)));
            }
        } catch (IOException closed) {
            // the end is passed on like everything else
        }
        road.add(new Parcel(END, System.nanoTime() + oneWayNanos));
    }

    private void write(BlockingQueue<Parcel> road, Socket to, Runnable onArrival) {
        try (OutputStream out = to.getOutputStream()) {
            Parcel parcel;
            do {
                parcel = road.take();
                for (long left; (left = parcel.dueNanos() - System.nanoTime()) > 0; ) {
                    LockSupport.parkNanos(left);
                }
                onArrival.run();
                out.write(parcel.bytes());
            } while (parcel.bytes().length > 0);
        } catch (IOException closed) {
            // the other direction notices too
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        sockets.remove(to);
    }

    @Override
    public void close() {
        try {
            listening.close();
            for (Socket socket : sockets) {
                socket.close();
            }
        } catch (IOException alreadyClosed) {
            // nothing is left to close
        }
    }
}
