package org.clusterarium.simulator.labtest;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.clusterarium.simulator.labtest.Server.State;
import org.clusterarium.simulator.survival.Sighting.Cause;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy through which every connection to a test's servers passes. It accepts connections to a dead server and closes them at their first bytes, because it
 * would not see attempts that the system refuses.
 */
final class Relay implements AutoCloseable {
    private static final BiPredicate<Server, Server> NOWHERE = (one, other) -> false;
    private static final int BACKLOG = 511;
    private static final long POLL_MILLIS = 10;
    /** Servers send data as soon as they connect. A caller that stays silent this long is the application. */
    private static final int SILENCE_MILLIS = 500;

    private final List<Server> servers;
    private final Function<Server, Wiretap> taps;
    private final Set<ServerSocket> listeners = ConcurrentHashMap.newKeySet();
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private final Map<Server, Caller> handshakes = new ConcurrentHashMap<>();
    private volatile BiPredicate<Server, Server> cut = NOWHERE;

    /** @param taps makes a listener for a connection of the application */
    Relay(List<Server> servers, Function<Server, Wiretap> taps) {
        this.servers = servers;
        this.taps = taps;
    }

    /** Opens the client port or the bus port that the server announces. */
    void listen(Server server, boolean isBus) throws IOException {
        int port = isBus ? server.announced().busPort() : server.announced().port();
        int hidden = isBus ? server.hidden().busPort() : server.hidden().port();
        ServerSocket listener = new ServerSocket(
                port, BACKLOG, InetAddress.getByName(server.announced().host()));
        listeners.add(listener);
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Link link = new Link(listener.accept(), server, new Caller(servers, handshakes, server, isBus));
                    Thread.startVirtualThread(() -> link.run(hidden));
                }
            } catch (IOException closed) {
                closeQuietly(listener);
            }
        });
    }

    /** Holds back all data between the server and these others until {@link #heal}, as TCP retransmission would. */
    void cut(Server server, List<Server> others) {
        cut = (one, other) -> one.equals(server) && others.contains(other);
    }

    void heal() {
        cut = NOWHERE;
    }

    /** Closes a dead server's held-back connections, because it would never retransmit their data. Data already in flight still arrives. */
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

    /** One proxied connection, with a thread for each direction. */
    private final class Link {
        private final Socket callerSocket;
        private final Socket targetSocket = new Socket();
        private final Server target;
        private final Caller caller;
        /** Records only the application's traffic. */
        private final Wiretap tap;
        /** The state of the target when the connection came. */
        private final State initialState;

        private final AtomicBoolean hasEnded = new AtomicBoolean();

        Link(Socket callerSocket, Server target, Caller caller) {
            this.callerSocket = callerSocket;
            this.target = target;
            this.caller = caller;
            initialState = target.state();
            tap = taps.apply(target);
            links.add(this);
        }

        void run(int port) {
            try {
                callerSocket.setTcpNoDelay(true);
                if (initialState == State.DEAD) {
                    refuse();
                    return;
                } else if (initialState != State.WITHOUT_POWER) {
                    targetSocket.setTcpNoDelay(true);
                    targetSocket.connect(new InetSocketAddress(target.hidden().host(), port));
                    Thread.startVirtualThread(this::carryReplies);
                }
            } catch (IOException refused) {
                refuse();
                return;
            }
            carryRequests();
        }

        /** Reads the first bytes before it closes: only the attempts of the application count. */
        private void refuse() {
            byte[] buffer = new byte[1 << 14];
            try {
                callerSocket.setSoTimeout(SILENCE_MILLIS);
                int count = callerSocket.getInputStream().read(buffer);
                caller.sent(buffer, count);
                end(count > 0 ? Cause.REFUSED : Cause.BY_APPLICATION);
            } catch (SocketTimeoutException silent) {
                end(Cause.REFUSED);
            } catch (IOException reset) {
                end(Cause.BY_APPLICATION);
            }
        }

        private void carryRequests() {
            byte[] buffer = new byte[1 << 14];
            for (int count = read(callerSocket, buffer); count > 0; count = read(callerSocket, buffer)) {
                caller.sent(buffer, count);
                if (caller.isApplication()) {
                    tap.sent(buffer, count);
                } else {
                    waitWhileHeld();
                }
                write(targetSocket, buffer, count);
            }
            if (!caller.isApplication()) {
                waitWhileHeld();
            }
            end(Cause.BY_APPLICATION);
        }

        private void carryReplies() {
            byte[] buffer = new byte[1 << 14];
            for (int count = read(targetSocket, buffer); count > 0; count = read(targetSocket, buffer)) {
                waitWhileHeld();
                if (!caller.isApplication() || (!hasEnded.get() && tap.received(buffer, count))) {
                    write(callerSocket, buffer, count);
                }
            }
            waitWhileHeld();
            end(Cause.BY_SERVER);
        }

        private void waitWhileHeld() {
            while (!hasEnded.get() && isHeld()) {
                Logbook.pause(POLL_MILLIS);
            }
        }

        boolean joins(Server server) {
            return server.equals(target) || server.equals(caller.server());
        }

        /** Whether data must wait, because the host of one end has no power or the two ends are cut off from each other. */
        boolean isHeld() {
            Server from = caller.server();
            return initialState == State.WITHOUT_POWER
                    || target.state() == State.WITHOUT_POWER
                    || (from != null
                            && (from.state() == State.WITHOUT_POWER
                                    || cut.test(from, target)
                                    || cut.test(target, from)));
        }

        void end(Cause cause) {
            if (hasEnded.compareAndSet(false, true)) {
                // do not report a caller that hangs up before its first command: it may be a server
                if (caller.isApplication() && (caller.hasSpoken() || cause != Cause.BY_APPLICATION)) {
                    tap.ended(cause);
                }
                caller.endHandshake();
                links.remove(this);
                closeQuietly(callerSocket);
                closeQuietly(targetSocket);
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
