package org.clusterarium.model.health;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.incident.Incident;

/** The last 24 hours of a deployment in slices of ten minutes. Pure; not thread-safe. */
public final class DayLog {
    /** Length of a slice in microseconds. */
    public static final long SLICE_MICROS = 600_000_000L;
    /** Slices of a day. */
    public static final int SLICES = 144;

    /**
     * Load and worst health state during ten minutes.
     *
     * @param startMicros a multiple of {@link #SLICE_MICROS}
     * @param commandsPerSecond on average; empty if it is unknown
     * @param worst state within the slice
     */
    public record Slice(long startMicros, OptionalDouble commandsPerSecond, HealthState worst) {}

    private final Deque<Slice> complete = new ArrayDeque<>();
    /** The start of the slice that is being filled; 0 before the first sample. The following fields describe that slice. */
    private long startMicros;

    private HealthState worst = HealthState.HEALTHY;
    private double sum;
    private int count;

    /**
     * The slices of a day that was recorded.
     *
     * @param commandsPerSecond of each slice since {@code fromMicros}; {@link Double#NaN} where nothing was recorded
     */
    public static List<Slice> recorded(long fromMicros, double[] commandsPerSecond, List<Incident> incidents) {
        List<Slice> slices = new ArrayList<>();
        for (int i = 0; i < commandsPerSecond.length; i++) {
            long start = fromMicros + i * SLICE_MICROS;
            HealthState worst = incidents.stream()
                    .filter(one -> one.headlineMicros() >= start && one.headlineMicros() < start + SLICE_MICROS)
                    .map(Incident::worst)
                    .min(Comparator.naturalOrder())
                    .orElse(HealthState.HEALTHY);
            if (!Double.isNaN(commandsPerSecond[i])) {
                slices.add(new Slice(start, OptionalDouble.of(commandsPerSecond[i]), worst));
            }
        }
        return slices;
    }

    /** Adds the recorded slices that this log lacks. */
    public void remember(List<Slice> recorded) {
        Map<Long, Slice> all = new TreeMap<>();
        recorded.forEach(slice -> all.put(slice.startMicros(), slice));
        complete.forEach(slice -> all.put(slice.startMicros(), slice));
        all.remove(startMicros);
        complete.clear();
        complete.addAll(all.values());
    }

    /** Records the state and load at a moment. Calls must be in chronological order. */
    public void note(long nowMicros, HealthState state, OptionalDouble commandsPerSecond) {
        long start = nowMicros - Math.floorMod(nowMicros, SLICE_MICROS);
        if (start != startMicros) {
            if (startMicros != 0) {
                complete.addLast(current());
            }
            startMicros = start;
            worst = state;
            sum = 0;
            count = 0;
        }
        worst = state.compareTo(worst) < 0 ? state : worst;
        if (commandsPerSecond.isPresent()) {
            sum += commandsPerSecond.getAsDouble();
            count++;
        }
        while (!complete.isEmpty() && complete.getFirst().startMicros() <= start - SLICES * SLICE_MICROS) {
            complete.removeFirst();
        }
    }

    private Slice current() {
        return new Slice(startMicros, count == 0 ? OptionalDouble.empty() : OptionalDouble.of(sum / count), worst);
    }

    /** Returns the slices in chronological order. Slices without samples are missing. */
    public List<Slice> slices() {
        List<Slice> all = new ArrayList<>(complete);
        if (startMicros != 0) {
            all.add(current());
        }
        return List.copyOf(all);
    }
}
