package org.clusterarium.app.engine.monitor.survey;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Since when the surveys of a session have seen servers that a migration has made read-only. The switch itself refuses the writes that it had paused. Only later
 * refusals show that a client has stayed behind. Thread-safe.
 */
public final class ReadOnlyPeriods {
    /** A refused write counts for this long as a sign that a client still tries to write. */
    static final Duration STILL_WRITTEN = Duration.ofMinutes(1);

    /** A survey can run in the middle of a switch, and clients need a moment to follow it. */
    private static final Duration SWITCH = Duration.ofSeconds(3);

    private final Map<NodeAddress, Long> sinceMicros = new ConcurrentHashMap<>();

    /** Records that a server is read-only. Returns how old a refused write may be to count; negative if none counts yet. */
    Duration noteReadOnly(NodeAddress server, long nowMicros) {
        long since = sinceMicros.computeIfAbsent(server, first -> nowMicros);
        Duration afterSwitch = Duration.of(nowMicros - since, ChronoUnit.MICROS).minus(SWITCH);
        return afterSwitch.compareTo(STILL_WRITTEN) < 0 ? afterSwitch : STILL_WRITTEN;
    }

    void noteWritable(NodeAddress server) {
        sinceMicros.remove(server);
    }
}
