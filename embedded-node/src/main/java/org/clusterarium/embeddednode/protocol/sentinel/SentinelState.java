package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.jspecify.annotations.Nullable;

/** What a Sentinel knows: itself, the masters, and the epoch. */
final class SentinelState {
    /** The largest accepted epoch. Real Sentinels never reach it, and a larger one could leave no epoch for the next failover. */
    private static final long MAX_EPOCH = Long.MAX_VALUE / 2;

    final GlobalSettings settings = new GlobalSettings();
    final Timings timings = new Timings();
    /** The monitored masters, in the order in which they were configured. */
    final Map<String, MonitoredMaster> masters = new LinkedHashMap<>();
    /** 40 hexadecimal letters, made at the first start. */
    String myId = "";
    /**
     * A number that grows with every attempt at a failover and spreads with every message, like the term of an election: what is decided in a
     * greater epoch wins over what was decided in a smaller one.
     */
    long currentEpoch;

    /** Parses an epoch from another Sentinel. An invalid or out-of-range value fails with the "not an integer" error. */
    static long epoch(byte[] text) {
        long epoch = Arguments.integer(text);
        if (epoch < 0 || epoch > MAX_EPOCH) {
            throw CommandError.notAnInteger();
        }
        return epoch;
    }

    /** The master at that address, null when none is watched there. */
    @Nullable
    MonitoredMaster masterAt(InstanceAddress address) {
        for (MonitoredMaster master : masters.values()) {
            if (master.address.isSameAs(address)) {
                return master;
            }
        }
        return null;
    }

    /** The entries of the Sentinel with this id, one for each master that it shares with us. */
    List<KnownSentinel> sentinels(String id) {
        List<KnownSentinel> found = new ArrayList<>();
        for (MonitoredMaster master : masters.values()) {
            KnownSentinel sentinel = master.sentinels.get(id);
            if (sentinel != null) {
                found.add(sentinel);
            }
        }
        return found;
    }
}
