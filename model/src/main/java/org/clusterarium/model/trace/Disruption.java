package org.clusterarium.model.trace;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * A period in which the ledger did not call some keys served. The story and the timeline bar both read these, so they name the same moments.
 *
 * @param shard the number of its shard
 * @param service refused, contested, or unknown for longer than a move or a handover explains
 * @param end empty while it lasts
 */
public record Disruption(int shard, SlotSet slots, Service service, Border start, Optional<Border> end) {
    /**
     * Where one stretch gives way to the next.
     *
     * @param micros the likely moment, within the span that the ledger has proven
     * @param earliestMicros the start of that span
     * @param shownMicros the time of the first snapshot that has the new stretch
     */
    public record Border(long micros, long earliestMicros, long shownMicros) {}

    /** Those of a timeline that have begun by a moment, the earliest first. One that ends later has no end. */
    public static List<Disruption> upTo(Timeline timeline, long nowMicros) {
        return DisruptionReader.read(timeline).stream()
                .filter(one -> one.fromMicros() <= nowMicros)
                .map(one -> one.toMicros() > nowMicros ? one.with(one.slots, Optional.empty()) : one)
                .toList();
    }

    Disruption with(SlotSet some, Optional<Border> ended) {
        return new Disruption(shard, some, service, start, ended);
    }

    public long fromMicros() {
        return start.micros();
    }

    /** {@code Long.MAX_VALUE} while it lasts. */
    public long toMicros() {
        return end.map(Border::micros).orElse(Long.MAX_VALUE);
    }

    public boolean lastsAt(long micros) {
        return fromMicros() <= micros && (end.isEmpty() || micros < toMicros());
    }

    /** Whether clients were refused, or could write to two masters. */
    public boolean isProven() {
        return !service.equals(Service.UNKNOWN);
    }

    /** Empty unless clients were refused. */
    public Optional<Cause> cause() {
        return service instanceof Service.Refused refused ? Optional.of(refused.cause()) : Optional.empty();
    }

    public boolean has(Cause wanted) {
        return cause().equals(Optional.of(wanted));
    }

    /** The master that refuses or is lost, or both rivals. */
    public List<NodeId> masters() {
        return mastersOf(service);
    }

    static List<NodeId> mastersOf(Service service) {
        return switch (service) {
            case Service.Refused refused -> refused.master().stream().toList();
            case Service.Contested(NodeId one, NodeId other) -> List.of(one, other);
            case Service.Served _, Service.Unknown _ -> List.of();
        };
    }
}
