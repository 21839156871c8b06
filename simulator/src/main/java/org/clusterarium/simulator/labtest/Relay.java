package org.clusterarium.simulator.labtest;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.clusterarium.simulator.labtest.Server.State;
import org.clusterarium.simulator.survival.Sighting.Cause;
import org.jspecify.annotations.Nullable;

/**
 * The network of a test: every connection to a server passes here. It tells servers from the application by the address from which they connect. It
 * accepts connections to a dead server and resets them at once, because it would not see attempts that the system refuses.
 */
final class Relay implements AutoCloseable {
    private static final BiPredicate<Server, Server> NOWHERE = (one, other) -> false;
    private static final int BACKLOG = 511;
    private static final long LOOK_MILLIS = 10;

    private final List<Server> servers;
    private final Function<Server, Wiretap> taps;
    private final Set<ServerSocket> listeners = ConcurrentHashMap.newKeySet();
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private volatile BiPredicate<Server, Server> cut = NOWHERE;

    /** @param taps makes a listener for a connection of the application */
    Relay(List<Server> servers, Function<Server, Wiretap> taps) {
        this.servers = servers;
        this.taps = taps;
    }

    /** Opens a port that the server announces. */
    void listen(Server server, int port) throws IOException {
        ServerSocket listener = new ServerSocket(
                port, BACKLOG, InetAddress.getByName(server.announced().host()));
        listeners.add(listener);
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Link link = new Link(listener.accept(), server);
                    Thread.startVirtualThread(() -> link.run(port));
                }
            } catch (IOException closed) {
                closeQuietly(listener);
            }
        });
    }

    /** Holds back all data between the server and these others until {@link #heal}, as TCP would send it again and again. */
    void cut(Server server, List<Server> others) {
        cut = (one, other) -> one.equals(server) && others.contains(other);
    }

    void heal() {
        cut = NOWHERE;
    }

    /** A dead server never sends again what the network holds back. What is on its way still arrives. */
    void dropHeld(Server server) {
        links.stream().filter(link -> link.joins(server) && link.isHeld()).forEach(link -> link.end(Cause.BY_SERVER));
    }

    @Override
    public void close() {
        listeners.forEach(Relay::closeQuietly);
        links.forEach(link -> link.end(Cause.BY_SERVER));
    }

    static void closeQuietly(@Nullable Closeable socket) {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException gone) {
            // it is closed all the same
        }
    }

    private final class Link {
        private final Socket caller;
        private final Socket callee = new Socket();
        private final Server target;
        /** Null for the application. */
        private final @Nullable Server source;

        private final @Nullable Wiretap tap;
        /** Of the target, when the connection came. */
        private final State found;

        private final AtomicBoolean hasEnded = new AtomicBoolean();

        Link(Socket caller, Server target) {
            this.caller = caller;
            this.target = target;
            found = target.state();
            String from = caller.getInetAddress().getHostAddress();
            source = servers.stream()
                    .filter(one -> one.hidden().host().equals(from))
                    .findAny()
                    .orElse(null);
            tap = source == null ? taps.apply(target) : null;
            links.add(this);
        }

        void run(int port) {
            try {
                caller.setTcpNoDelay(true);
                if (found == State.DEAD) {
                    end(Cause.REFUSED);
                    return;
                } else if (found != State.WITHOUT_POWER) {
                    callee.setTcpNoDelay(true);
                    callee.connect(new InetSocketAddress(target.hidden().host(), port));
                    Thread.startVirtualThread(this::carryReplies);
                }
            } catch (IOException refused) {
                end(Cause.REFUSED);
                return;
            }
            carryRequests();
        }

        private void carryRequests() {
            byte[] buffer = new byte[1 << 14];
            for (int count = read(caller, buffer); count > 0; count = read(caller, buffer)) {
                if (tap != null) {
                    tap.sent(buffer, count);
                } else {
                    awaitPassage();
                }
                write(callee, buffer, count);
            }
            if (tap == null) {
                awaitPassage();
            }
            end(Cause.BY_APPLICATION);
        }

        private void carryReplies() {
            byte[] buffer = new byte[1 << 14];
            for (int count = read(callee, buffer); count > 0; count = read(callee, buffer)) {
                awaitPassage();
                if (tap == null || (!hasEnded.get() && tap.received(buffer, count))) {
                    write(caller, buffer, count);
                }
            }
            awaitPassage();
            end(Cause.BY_SERVER);
        }

        private void awaitPassage() {
            while (!hasEnded.get() && isHeld()) {
                Logbook.pause(LOOK_MILLIS);
            }
        }

        boolean joins(Server server) {
            return server.equals(target) || server.equals(source);
        }

        boolean isHeld() {
            return found == State.WITHOUT_POWER
                    || target.state() == State.WITHOUT_POWER
                    || (source != null
                            && (source.state() == State.WITHOUT_POWER
                                    || cut.test(source, target)
                                    || cut.test(target, source)));
        }

        void end(Cause cause) {
            if (hasEnded.compareAndSet(false, true)) {
                if (tap != null) {
                    tap.ended(cause);
                }
                links.remove(this);
                closeQuietly(caller);
                closeQuietly(callee);
            }
        }
    }

    /** Returns 0 or less at the end. */
    private static int read(Socket from, byte[] buffer) {
        try {
            return from.getInputStream().read(buffer);
        } catch (IOException ended) {
            return 0;
        }
    }

    private static void write(Socket to, byte[] buffer, int count) {
        try {
            to.getOutputStream().write(buffer, 0, count);
        } catch (IOException ended) {
            // the thread that reads from this socket ends the link
        }
    }
}
