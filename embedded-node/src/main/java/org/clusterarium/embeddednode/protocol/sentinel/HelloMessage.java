package org.clusterarium.embeddednode.protocol.sentinel;

import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.jspecify.annotations.Nullable;

/**
 * What Sentinels tell each other every two seconds, through the servers they watch: who they are, and which address of the master they know, with
 * the epoch that this address is from.
 *
 * @param host address of the sender
 * @param id of the sender, 40 hexadecimal letters
 * @param masterHost address of the master as the sender knows it
 */
record HelloMessage(
        String host,
        int port,
        String id,
        long currentEpoch,
        String master,
        String masterHost,
        int masterPort,
        long configEpoch) {
    /** The channel on the servers, and the only one that a Sentinel takes messages on. */
    static final String CHANNEL = "__sentinel__:hello";

    private static final int FIELDS = 8;
    private static final int MAX_PORT = 65535;

    String text() {
        return String.join(
                ",",
                host,
                Integer.toString(port),
                id,
                Long.toString(currentEpoch),
                master,
                masterHost,
                Integer.toString(masterPort),
                Long.toString(configEpoch));
    }

    /** Null for a text that is none. */
    static @Nullable HelloMessage parse(String text) {
        String[] fields = text.split(",", -1);
        if (fields.length != FIELDS || fields[2].isEmpty()) {
            return null;
        }
        try {
            return new HelloMessage(
                    fields[0],
                    port(fields[1]),
                    fields[2],
                    epoch(fields[3]),
                    fields[4],
                    fields[5],
                    port(fields[6]),
                    epoch(fields[7]));
        } catch (CommandError e) {
            return null;
        }
    }

    private static int port(String text) {
        return Arguments.integer(Arguments.bytes(text), 0, MAX_PORT);
    }

    private static long epoch(String text) {
        return SentinelState.epoch(Arguments.bytes(text));
    }
}
