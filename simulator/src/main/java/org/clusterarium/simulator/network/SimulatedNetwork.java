package org.clusterarium.simulator.network;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.simulator.network.SimulatedConnection.Addresses;
import org.clusterarium.simulator.network.SimulatedConnection.Half;
import org.clusterarium.simulator.network.SimulatedConnection.Side;

/**
 * Hosts joined by TCP connections in virtual time. It never loses a payload of a living connection: loss is a delay, as TCP makes
 * it, and a partition holds traffic back until it is healed or the ends give up.
 */
public final class SimulatedNetwork {
    /** The IP address of all clients. No partition separates them from any host, as in a lab on real sockets. */
    public static final String CLIENTS = "192.0.2.1";

    private static final long FIRST_RETRY_MICROS = 1_000_000;
    private static final int MAX_RETRIES = 6;

    private final Scheduler scheduler;
    private final NodeRandom random;
    private final Map<String, Listener> listeners = new HashMap<>();
    private final HostLines lines = new HostLines();
    /** The current partition; it refers to hosts by address. */
    private NetworkPartition partition = NetworkPartition.NONE;

    private final Set<String> hostsDown = new LinkedHashSet<>();
    /** Connections with frames held back, in the order in which the first was held. */
    private final Set<SimulatedConnection> withheld = new LinkedHashSet<>();

    /** The latency between clients and servers. Faults of the network between hosts do not change it. */
    private final Latency clientLatency;

    private Latency latency;
    private long messages;

    public SimulatedNetwork(Scheduler scheduler, NodeRandom random, Latency latency) {
        this.scheduler = scheduler;
        this.random = random;
        this.clientLatency = latency;
        this.latency = latency;
    }

    /** Sets the latency between hosts from now on. */
    public void latency(Latency changed) {
        this.latency = changed;
    }

    /** The number of payloads delivered so far. */
    public long messages() {
        return messages;
    }

    /**
     * Registers a listener.
     *
     * @param address {@code ip:port}
     */
    public void listen(String address, Listener listener) {
        listeners.put(address, listener);
    }

    public void stopListening(String address) {
        listeners.remove(address);
    }

    /** A host that is down answers nothing, not even with a reset. */
    public void hostDown(String ip) {
        hostsDown.add(ip);
    }

    public void hostUp(String ip) {
        hostsDown.remove(ip);
    }

    /** Opens a connection. {@link Endpoint#connected} or {@link Endpoint#closed} follows; without a reply, the attempt is closed after two minutes. */
    public SimulatedConnection connect(Endpoint opener, String openerIp, String targetIp, int port) {
        return connect(opener, new Addresses(openerIp, targetIp, port), random, false);
    }

    /**
     * Opens an observer's connection. It has its own random numbers, so that it does not change any other traffic.
     *
     * @param delayRandom the random source for its delays
     */
    public SimulatedConnection connectObserver(
            Endpoint opener, String openerIp, String targetIp, int port, NodeRandom delayRandom) {
        return connect(opener, new Addresses(openerIp, targetIp, port), delayRandom, true);
    }

    private SimulatedConnection connect(
            Endpoint opener, Addresses addresses, NodeRandom delayRandom, boolean isObserver) {
        SimulatedConnection connection = new SimulatedConnection(this, addresses, delayRandom, isObserver);
        connection.half(Side.OPENER).end = opener;
        transmit(connection.frame(Side.OPENER, Frame.Kind.OPEN));
        return connection;
    }

    /** Replaces the current partition, which names hosts by address. Held frames that can pass again are delivered in order. */
    public void separate(NetworkPartition between) {
        partition = between;
        for (SimulatedConnection connection : new ArrayList<>(withheld)) {
            release(connection, Side.OPENER);
            release(connection, Side.ACCEPTOR);
            if (!connection.isWithheld()) {
                withheld.remove(connection);
            }
        }
    }

    /** The lines of single hosts, by their addresses. */
    public HostLines lines() {
        return lines;
    }

    /** A host has another address from now on; its old address does not answer. */
    public void rename(String former, String now) {
        lines.rename(former, now);
        if (partition.group().contains(former)) {
            Set<String> group = new LinkedHashSet<>(partition.group());
            group.remove(former);
            group.add(now);
            partition = new NetworkPartition(group, partition.isOneWay());
        }
    }

    private void release(SimulatedConnection connection, Side from) {
        if (!isCut(connection, from)) {
            connection.half(from).takeHeld().forEach(this::schedule);
        }
    }

    private boolean isCut(SimulatedConnection connection, Side from) {
        return partition.isBetween(connection.half(from).ip, connection.half(from.other()).ip)
                && !connection.isOfClient();
    }

    void transmit(Frame frame) {
        SimulatedConnection connection = frame.connection();
        if (isCut(connection, frame.from())) {
            connection.half(frame.from()).hold(frame);
            withheld.add(connection);
        } else {
            schedule(frame);
        }
    }

    private void schedule(Frame frame) {
        SimulatedConnection connection = frame.connection();
        Half half = connection.half(frame.from());
        long delay = (connection.isOfClient() ? clientLatency : latency).draw(connection.random());
        if (!lines.isEmpty()) {
            String to = connection.half(frame.from().other()).ip;
            delay += lines.delayMicros(half.ip, to, frame.bytes(), scheduler.nowMicros(), connection.random());
        }
        long arrival = Math.max(half.lastArrivalMicros, scheduler.nowMicros() + delay);
        half.lastArrivalMicros = arrival;
        scheduler.at(arrival, frame);
    }

    void arrive(Frame frame) {
        SimulatedConnection connection = frame.connection();
        Side to = frame.from().other();
        if (!hostsDown.isEmpty() && hostsDown.contains(connection.half(to).ip)) {
            if (frame.kind() == Frame.Kind.OPEN) {
                retry(connection, 0);
            }
            return;
        }
        switch (frame.kind()) {
            case OPEN -> open(connection);
            case ACCEPTED -> connection.establish();
            case DATA -> {
                if (!connection.half(frame.from()).isReset) {
                    deliver(connection, to, frame);
                }
            }
            case CLOSE -> close(connection, to);
        }
    }

    /** No answer: TCP asks again after 1, 2, 4 … seconds and then gives up, as Linux does by default (tcp_syn_retries). */
    private void retry(SimulatedConnection connection, int attempt) {
        scheduler.at(scheduler.nowMicros() + (FIRST_RETRY_MICROS << attempt), () -> {
            if (!hostsDown.contains(connection.half(Side.ACCEPTOR).ip)) {
                transmit(connection.frame(Side.OPENER, Frame.Kind.OPEN));
            } else if (attempt < MAX_RETRIES) {
                retry(connection, attempt + 1);
            } else {
                close(connection, Side.OPENER);
            }
        });
    }

    private void open(SimulatedConnection connection) {
        if (connection.half(Side.OPENER).end == null) {
            return;
        }
        Listener listener = listeners.get(connection.acceptorIp() + ":" + connection.port());
        if (listener == null) {
            transmit(connection.frame(Side.ACCEPTOR, Frame.Kind.CLOSE));
            return;
        }
        connection.half(Side.ACCEPTOR).end = listener.accept(connection);
        transmit(connection.frame(Side.ACCEPTOR, Frame.Kind.ACCEPTED));
    }

    private void deliver(SimulatedConnection connection, Side to, Frame frame) {
        Endpoint end = connection.half(to).end;
        if (end == null) {
            transmit(connection.frame(to, Frame.Kind.CLOSE));
        } else {
            messages++;
            end.received(java.util.Objects.requireNonNull(frame.payload()));
        }
    }

    private static void close(SimulatedConnection connection, Side to) {
        Half half = connection.half(to);
        Endpoint end = half.end;
        if (end != null) {
            half.end = null;
            end.closed();
        }
    }

    /** A listening port of a running process. */
    @FunctionalInterface
    public interface Listener {
        /** Accepts a connection and returns this side's end of it. */
        Endpoint accept(SimulatedConnection connection);
    }
}
