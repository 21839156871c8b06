package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.model.topology.NodeAddress;

/** A server of another owner on this machine, with a bus port: it only counts who connects. */
public final class Bystander implements AutoCloseable {
    private static final int ATTEMPTS = 100;

    private final AtomicInteger visitors = new AtomicInteger();
    private final ServerSocket clients;
    private final ServerSocket bus;

    private Bystander(ServerSocket clients, ServerSocket bus) {
        this.clients = clients;
        this.bus = bus;
        Thread.ofVirtual().start(() -> count(clients));
        Thread.ofVirtual().start(() -> count(bus));
    }

    public static Bystander start() throws IOException {
        for (int i = 0; i < ATTEMPTS; i++) {
            int port = ThreadLocalRandom.current().nextInt(33_000, 40_000);
            try {
                return at(port);
            } catch (IOException inUse) {
                // another one may be free
            }
        }
        throw new IOException("No free port was found");
    }

    /** On all addresses of this machine, as many servers are. */
    public static Bystander at(int port) throws IOException {
        InetAddress any = InetAddress.getByName("::");
        ServerSocket clients = new ServerSocket(port, 50, any);
        try {
            return new Bystander(clients, new ServerSocket(port + NodeAddress.BUS_PORT_OFFSET, 50, any));
        } catch (IOException inUse) {
            clients.close();
            throw inUse;
        }
    }

    private void count(ServerSocket door) {
        try {
            while (!door.isClosed()) {
                try (Socket visitor = door.accept()) {
                    visitors.incrementAndGet();
                }
            }
        } catch (IOException closed) {
            // the test is over
        }
    }

    public int port() {
        return clients.getLocalPort();
    }

    public int visitors() {
        return visitors.get();
    }

    @Override
    public void close() {
        try {
            clients.close();
            bus.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
