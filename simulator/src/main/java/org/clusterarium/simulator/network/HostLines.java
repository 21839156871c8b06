package org.clusterarium.simulator.network;

import java.util.HashMap;
import java.util.Map;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.model.deployment.Fault;

/** Models the extra delay and the limited bandwidth of single hosts' network links. Not thread-safe. */
public final class HostLines {
    private static final long MICROS_PER_MILLI = 1_000;

    private final Map<String, Fault.OfLine> slow = new HashMap<>();
    /** Until when each direction of a link is busy with earlier messages. */
    private final Map<String, Long> busyUntil = new HashMap<>();

    /**
     * Sets or heals the fault of a host's link.
     *
     * @param host the name or address by which messages refer to it
     */
    public void change(String host, Fault.OfLine line) {
        if (line instanceof Fault.HealLine) {
            slow.remove(host);
        } else {
            slow.put(host, line);
        }
    }

    public void clear() {
        slow.clear();
        busyUntil.clear();
    }

    public boolean isEmpty() {
        return slow.isEmpty();
    }

    /** Moves a host's link fault to its new name. */
    public void rename(String former, String now) {
        Fault.OfLine line = slow.remove(former);
        if (line != null) {
            slow.put(now, line);
        }
    }

    /**
     * By how many microseconds the lines of both hosts delay a message that is sent now. On a narrow line it queues behind earlier messages.
     *
     * @param bytes length of the message
     */
    public long delayMicros(String from, String to, int bytes, long nowMicros, NodeRandom random) {
        return from.equals(to)
                ? 0
                : through(from, "out ", bytes, nowMicros, random) + through(to, "in ", bytes, nowMicros, random);
    }

    private long through(String host, String direction, int bytes, long nowMicros, NodeRandom random) {
        return switch (slow.get(host)) {
            case null -> 0;
            case Fault.HealLine whole -> 0;
            case Fault.SlowLine slower -> new Latency(slower.delay()).draw(random);
            case Fault.NarrowLine narrow -> {
                // a kilobyte per second is a byte per millisecond
                long takes = bytes * MICROS_PER_MILLI / narrow.kilobytesPerSecond();
                long free = Math.max(nowMicros, busyUntil.getOrDefault(direction + host, 0L)) + takes;
                busyUntil.put(direction + host, free);
                yield free - nowMicros;
            }
        };
    }
}
