package org.clusterarium.simulator.network;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.jspecify.annotations.Nullable;

/**
 * A TCP connection: two directions, each first-in first-out. A partition holds frames back (TCP retransmits them) and lets them through when it is healed; it resets
 * nothing by itself.
 */
public final class SimulatedConnection {
    /** The two sides; also the index of the direction away from that side. */
    enum Side {
        OPENER,
        ACCEPTOR;

        Side other() {
            return this == OPENER ? ACCEPTOR : OPENER;
        }
    }

    /** The state of one side of the connection, and of the frames that it has sent. */
    static final class Half {
        final String ip;

        @Nullable
        Endpoint end;

        /** Whether the process at this end was killed. Its last data does not arrive any more. */
        boolean isReset;

        long lastArrivalMicros;
        /** What a partition holds back. */
        private List<Frame> held = List.of();

        Half(String ip) {
            this.ip = ip;
        }

        void hold(Frame frame) {
            held = held.isEmpty() ? new ArrayList<>() : held;
            held.add(frame);
        }

        boolean isHolding() {
            return !held.isEmpty();
        }

        /** Removes and returns the frames that were held back. */
        List<Frame> takeHeld() {
            List<Frame> taken = held;
            held = List.of();
            return taken;
        }
    }

    private final SimulatedNetwork network;
    private final NodeRandom random;
    private final boolean isObserver;
    private final boolean isOfClient;
    private final int port;
    private final Half opener;
    private final Half acceptor;
    private boolean established;
    /** What the opener wrote before the connection was up. */
    private List<Frame> early = List.of();

    /**
     * Creates a connection.
     *
     * @param random the random source for its delays
     * @param isObserver whether it belongs to an observer, and so must not affect the run
     */
    SimulatedConnection(SimulatedNetwork network, Addresses addresses, NodeRandom random, boolean isObserver) {
        this.network = network;
        this.random = random;
        this.isObserver = isObserver;
        this.isOfClient = addresses.openerIp().equals(SimulatedNetwork.CLIENTS);
        this.port = addresses.port();
        this.opener = new Half(addresses.openerIp());
        this.acceptor = new Half(addresses.targetIp());
    }

    /**
     * Addresses of both ends.
     *
     * @param port at the target
     */
    record Addresses(String openerIp, String targetIp, int port) {}

    /** Whether it belongs to an observer: it does not affect the run, not even its random numbers. */
    public boolean isObserver() {
        return isObserver;
    }

    /** Whether a client opened it, not a server. */
    boolean isOfClient() {
        return isOfClient;
    }

    NodeRandom random() {
        return random;
    }

    /** IP of the side that opened the connection. */
    public String openerIp() {
        return opener.ip;
    }

    /** IP of the side that accepted it. */
    public String acceptorIp() {
        return acceptor.ip;
    }

    /** Sends a payload to the other end; silently ignored when this end is closed already. */
    public void send(Endpoint from, Object payload) {
        Side side = sideOf(from);
        if (side == null) {
            return;
        }
        if (side == Side.OPENER && !established) {
            early = early.isEmpty() ? new ArrayList<>(1) : early;
            early.add(data(side, payload));
        } else {
            network.transmit(data(side, payload));
        }
    }

    private Frame data(Side from, Object payload) {
        return new Frame(this, from, Frame.Kind.DATA, payload);
    }

    /** A frame without payload. */
    Frame frame(Side from, Frame.Kind kind) {
        return new Frame(this, from, kind, null);
    }

    SimulatedNetwork network() {
        return network;
    }

    /** Closes this end. The other end sees the close after the data that was sent before it. */
    public void close(Endpoint from) {
        Side side = sideOf(from);
        if (side != null) {
            half(side).end = null;
            network.transmit(frame(side, Frame.Kind.CLOSE));
        }
    }

    /** The process at this end was killed: what is still on its way is lost, as in labs on real sockets. */
    public void reset(Endpoint from) {
        Side side = sideOf(from);
        if (side != null) {
            half(side).isReset = true;
            close(from);
        }
    }

    /** Drops this end silently, as in a power cut. If the peer writes to it later, it gets a reset once the host is back. */
    public void vanish(Endpoint from) {
        Side side = sideOf(from);
        if (side != null) {
            half(side).end = null;
        }
    }

    private @Nullable Side sideOf(Endpoint end) {
        if (opener.end == end) {
            return Side.OPENER;
        }
        return acceptor.end == end ? Side.ACCEPTOR : null;
    }

    /** Whether a partition holds something back. */
    boolean isWithheld() {
        return opener.isHolding() || acceptor.isHolding();
    }

    Half half(Side side) {
        return side == Side.OPENER ? opener : acceptor;
    }

    /** Port that was connected to. */
    public int port() {
        return port;
    }

    /** Marks the connection as established, notifies the opener, and sends what the opener wrote before. */
    void establish() {
        established = true;
        Endpoint end = opener.end;
        if (end == null) {
            return;
        }
        end.connected();
        List<Frame> waited = early;
        early = List.of();
        waited.forEach(network::transmit);
    }
}
