package org.clusterarium.embeddednode.protocol.sentinel;

import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.jspecify.annotations.Nullable;

/**
 * The message that Sentinels publish every two seconds on the servers they monitor: the sender's identity, and the master's address with its config epoch.
 *
 * @param host address of the sender
 * @param id id of the sender, 40 hexadecimal characters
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
    /** The hello channel on the servers; also the only channel on which a Sentinel accepts PUBLISH. */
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

    /** Parses a hello message; returns null if the text is malformed. */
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
