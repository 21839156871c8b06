package org.clusterarium.simulator.network;

import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.model.deployment.Fault;

/**
 * The delay of messages: uniform between the bounds of the network conditions. A lost packet adds TCP's retransmission time, and delays the later ones on its
 * connection.
 */
public record Latency(Fault.NetworkLatency weather) {
    public static final Latency LAN = new Latency(Fault.NetworkLatency.QUIET);

    /** The first retransmission timeout of Linux' TCP. */
    private static final long RETRANSMIT_MICROS = 200_000;

    private static final int MILLION = 1_000_000;

    /** Draws the delay of one message in microseconds. */
    public long draw(NodeRandom random) {
        long span = weather.maxMicros() - weather.minMicros() + 1;
        long delay = weather.minMicros() + Long.remainderUnsigned(random.nextLong(), span);
        if (weather.lossPerMillion() > 0) {
            while (random.nextInt(MILLION) < weather.lossPerMillion() && delay < 64 * RETRANSMIT_MICROS) {
                delay += RETRANSMIT_MICROS;
            }
        }
        return delay;
    }
}
