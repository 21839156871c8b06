package org.clusterarium.model.watch;

import java.util.Arrays;
import java.util.Optional;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotSet;

/** The latest measurement of each slot. Immutable. */
public final class SlotReadings {
    /** The value of a slot that was not measured yet. */
    public static final long UNKNOWN = -1;

    private final Measure measure;
    private final long[] values;
    private final long[] takenMicros;
    private final boolean estimate;
    private final Optional<Gap> gap;

    /** Why figures are permanently unavailable. */
    public enum Gap {
        /** Some server has no CLUSTER SLOT-STATS (Redis 8.2, Valkey 8.0), which this measure needs. */
        NOT_OFFERED,
        /** Some server has {@code cluster-slot-stats-enabled no}. */
        SWITCHED_OFF,
        /** The user lacks the permission to query them. */
        DENIED
    }

    /**
     * @param values by slot: keys, bytes, or bytes per second of traffic; {@link #UNKNOWN} for those not measured yet
     * @param takenMicros by slot: when, by the deployment's clock
     * @param estimate whether some values follow from samples
     * @throws IllegalArgumentException unless there are 16384 of each
     */
    public SlotReadings(Measure measure, long[] values, long[] takenMicros, boolean estimate, Optional<Gap> gap) {
        if (values.length != HashSlot.COUNT || takenMicros.length != HashSlot.COUNT) {
            throw new IllegalArgumentException("Readings are of all " + HashSlot.COUNT + " slots");
        }
        this.measure = measure;
        this.values = values.clone();
        this.takenMicros = takenMicros.clone();
        this.estimate = estimate;
        this.gap = gap;
    }

    /** Readings in which no slot has been measured yet. */
    public static SlotReadings none(Measure measure) {
        long[] values = new long[HashSlot.COUNT];
        Arrays.fill(values, UNKNOWN);
        return new SlotReadings(measure, values, new long[HashSlot.COUNT], false, Optional.empty());
    }

    public Measure measure() {
        return measure;
    }

    /** Keys, bytes, or bytes per second; {@link #UNKNOWN} if it was not measured yet. */
    public long value(int slot) {
        return values[slot];
    }

    /** When the slot was measured, by the deployment's clock; 0 for never. */
    public long takenMicros(int slot) {
        return takenMicros[slot];
    }

    /** Whether some values follow from samples instead of counting. */
    public boolean isEstimate() {
        return estimate;
    }

    public Optional<Gap> gap() {
        return gap;
    }

    /** The number of slots that were measured. */
    public int known() {
        return (int) Arrays.stream(values).filter(value -> value != UNKNOWN).count();
    }

    /** The sum over slots, as far as they were measured. */
    public long sum(SlotSet slots) {
        return slots.stream().mapToLong(slot -> Math.max(0, values[slot])).sum();
    }
}
