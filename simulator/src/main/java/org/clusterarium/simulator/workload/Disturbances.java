package org.clusterarium.simulator.workload;

import java.util.OptionalLong;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;

/** Finds the events of a lab that can lose acknowledged writes without refusing any: faults, and failovers that the user asks for. Not thread-safe. */
public final class Disturbances {
    private long seenMicros;

    /** Whether a fault or failover occurred since the last call. An earlier count of lost writes is then out of date. */
    public boolean hasNew(Timeline timeline) {
        OptionalLong last = last(timeline, seenMicros + 1);
        seenMicros = last.orElse(seenMicros);
        return last.isPresent();
    }

    /** The time of the last fault or failover, in microseconds of the lab's clock. */
    static OptionalLong last(Timeline timeline, long sinceMicros) {
        return timeline.events(sinceMicros, Long.MAX_VALUE).stream()
                .filter(event -> event instanceof TraceEvent.FaultInjected
                        || event instanceof TraceEvent.Promoted
                        || event instanceof TraceEvent.BecameReplica)
                .mapToLong(TraceEvent::timeMicros)
                .max();
    }
}
