package org.clusterarium.simulator.invariant;

import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.simulator.engine.SimulatedNode;

/** Records in which epoch each Sentinel last tried to lead a failover of each master. */
final class SentinelAttempts {
    private final Map<Integer, Long> epochs = new TreeMap<>();
    private final Map<String, Long> attempts = new TreeMap<>();

    void saw(SimulatedNode sentinel, SentinelEvent event) {
        if (event.name().equals("+new-epoch")) {
            epochs.put(sentinel.index(), Long.parseLong(event.words().getFirst()));
        } else if (event.isAboutMaster("+try-failover")) {
            attempts.put(key(sentinel, event), epochs.getOrDefault(sentinel.index(), 0L));
        }
    }

    /** The epoch of the failover that an event is part of. */
    long epochOf(SimulatedNode sentinel, SentinelEvent event) {
        return attempts.getOrDefault(key(sentinel, event), 0L);
    }

    private static String key(SimulatedNode sentinel, SentinelEvent event) {
        return sentinel.index() + " " + event.master();
    }
}
