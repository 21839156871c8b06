package org.clusterarium.app.servers;

import java.util.Set;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;

/** How long the reply to a command can be at most, if the other side is a server and means well. */
enum ReplyBound {
    /** For a question about the server: CLUSTER SLOTS has 6 MB where each slot has another master than its neighbours. */
    QUESTION(16, 1, 256 << 10),
    /** For what may hold keys and values: servers take values of 512 MiB (proto-max-bulk-len). */
    DATA(640, 16, 16 << 10),
    /** What is no reply, such as an RDB file, goes on for as long as it likes. */
    STREAM(Integer.MAX_VALUE, Integer.MAX_VALUE >> 20, 1);

    private static final int MIB = 1 << 20;

    /** Questions whose answer grows with what clients do. */
    private static final Set<String> GROWING = Set.of("CLUSTER GETKEYSINSLOT", "SCAN", "CLIENT LIST", "FUNCTION LIST");

    private final int mebibytes;
    private final int elements;
    private final int bytesPerSecond;

    /** @param mebiElements of all lists of the reply together: each costs this process more memory than it has bytes */
    ReplyBound(int mebibytes, int mebiElements, int bytesPerSecond) {
        this.mebibytes = mebibytes;
        elements = mebiElements << 20;
        this.bytesPerSecond = bytesPerSecond;
    }

    static ReplyBound of(NodeCommand command) {
        return CommandPolicy.changesNothing(command)
                        && !CommandPolicy.tellsValues(command)
                        && !GROWING.contains(command.words())
                ? QUESTION
                : DATA;
    }

    /** Of the whole reply. */
    long bytes() {
        return (long) mebibytes * MIB;
    }

    int elements() {
        return elements;
    }

    /** That the slowest network carries: a server that sends less does not answer. */
    int bytesPerSecond() {
        return bytesPerSecond;
    }

    TroubleException exceeded() {
        return new TroubleException(
                TroubleKind.REPLY_TOO_LONG, "more than " + mebibytes + " MiB or " + elements + " elements");
    }
}
