package org.clusterarium.simulator.network;

import org.clusterarium.embeddednode.protocol.bus.BusCodec;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.simulator.network.SimulatedConnection.Side;
import org.jspecify.annotations.Nullable;

/**
 * A packet on a simulated connection. Running it delivers it.
 *
 * @param from the side that sent it
 * @param payload of {@link Kind#DATA}
 */
record Frame(
        SimulatedConnection connection,
        Side from,
        Kind kind,
        @Nullable Object payload) implements Runnable {
    /** The assumed size in bytes of commands and of TCP control packets. */
    private static final int SMALL = 64;

    enum Kind {
        OPEN,
        ACCEPTED,
        DATA,
        CLOSE
    }

    /** Returns the approximate size on the wire, in bytes. */
    int bytes() {
        return switch (payload) {
            case BusMessage message -> BusCodec.encodedLength(message);
            case byte[] bytes -> bytes.length;
            case null, default -> SMALL;
        };
    }

    @Override
    public void run() {
        connection.network().arrive(this);
    }
}
