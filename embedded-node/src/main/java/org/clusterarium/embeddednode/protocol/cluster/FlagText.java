package org.clusterarium.embeddednode.protocol.cluster;

import java.util.List;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.model.topology.NodeFlag;
import org.jspecify.annotations.Nullable;

/** Flags that have a text, in the order of the text, with their bits. */
enum FlagText {
    MYSELF(NodeFlag.MYSELF, BusFlags.MYSELF),
    MASTER(NodeFlag.MASTER, BusFlags.MASTER),
    REPLICA(NodeFlag.REPLICA, BusFlags.REPLICA),
    PFAIL(NodeFlag.PFAIL, BusFlags.PFAIL),
    FAIL(NodeFlag.FAIL, BusFlags.FAIL),
    HANDSHAKE(NodeFlag.HANDSHAKE, BusFlags.HANDSHAKE),
    NOADDR(NodeFlag.NOADDR, BusFlags.NOADDR),
    NOFAILOVER(NodeFlag.NOFAILOVER, BusFlags.NOFAILOVER);

    private static final List<FlagText> ALL = List.of(values());

    private final String text;
    private final int bit;

    FlagText(NodeFlag flag, int bit) {
        this.text = flag.wireText();
        this.bit = bit;
    }

    int bit() {
        return bit;
    }

    /** Appends the names of the set flags, separated by commas, or {@code noflags}. */
    static void append(StringBuilder line, int flags) {
        boolean first = true;
        for (FlagText flag : ALL) {
            if ((flags & flag.bit) != 0) {
                line.append(first ? "" : ",").append(flag.text);
                first = false;
            }
        }
        line.append(first ? "noflags" : "");
    }

    static @Nullable FlagText byText(String text) {
        for (FlagText flag : ALL) {
            if (flag.text.equals(text)) {
                return flag;
            }
        }
        return null;
    }
}
