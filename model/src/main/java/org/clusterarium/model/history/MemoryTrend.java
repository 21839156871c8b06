package org.clusterarium.model.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.clusterarium.model.topology.NodeId;

/** How the memory of one master grows; {@link MemoryForecast} explains the method. */
final class MemoryTrend {
    /** A day with fewer recorded hours may have missed its peak. */
    private static final int MIN_HOURS = 6;
    /** Share of the limit at which a master counts as full. A server that evicts keys stays just below its limit. */
    private static final double FULL = 0.99;
    /** Less growth in a day, as a share of the memory, is the noise of buffers. */
    private static final double MIN_GROWTH = 0.0005;

    private final MemoryForecast.Master master;
    /** Peak memory of each day, keyed by the number of days before now. */
    private final NavigableMap<Long, Long> peaks = new TreeMap<>();
    /** Slopes between all pairs of days, in bytes per day, ascending. */
    private final List<Double> slopes = new ArrayList<>();

    private final long latestPeak;
    /** How far memory is now below the lowest value of the day before: keys were deleted, or slots moved away. */
    private final long drop;

    MemoryTrend(MemoryForecast.Master master, long nowMicros) {
        this.master = master;
        Map<Long, List<Point>> days = master.memory().stream()
                .collect(Collectors.groupingBy(point -> (nowMicros - 1 - point.timeMicros()) / Period.DAY));
        days.forEach((ago, points) -> {
            long hours = points.stream()
                    .map(point -> point.timeMicros() / Period.HOUR)
                    .distinct()
                    .count();
            if (hours >= MIN_HOURS) {
                peaks.put(ago, peak(points));
            }
        });
        latestPeak = peak(days.getOrDefault(0L, List.of()));
        long trough = days.getOrDefault(1L, List.of()).stream()
                .mapToLong(Point::average)
                .min()
                .orElse(0);
        drop = latestPeak == 0
                ? 0
                : Math.max(0, trough - master.memory().getLast().average());
        peaks.forEach((later, high) -> peaks.tailMap(later, false)
                .forEach((earlier, low) -> slopes.add((double) (high - low) / (earlier - later))));
        Collections.sort(slopes);
    }

    private static long peak(List<Point> points) {
        return points.stream().mapToLong(Point::maximum).max().orElse(0);
    }

    NodeId id() {
        return master.id();
    }

    long latestMicros() {
        return master.memory().getLast().timeMicros();
    }

    long limitBytes() {
        return master.limitBytes();
    }

    int days() {
        return peaks.size();
    }

    /** Whether the latest point is at the limit. The day's peak is not enough: the limit may have changed, or keys may have been deleted since. */
    boolean isFull() {
        return limitBytes() > 0 && latestPeak > 0 && master.memory().getLast().maximum() >= FULL * limitBytes();
    }

    /** Whether three quarters of all pairs of days show growth. */
    boolean grows() {
        return days() >= MemoryForecast.MIN_DAYS && slope(0.25) > MIN_GROWTH * level();
    }

    long bytesPerDay() {
        return Math.round(slope(0.5));
    }

    /** @param share of its keys and of its growth that the master keeps, 1 for all */
    MemoryForecast.DaysLeft left(double share) {
        double free = Math.max(0, limitBytes() / share - level());
        return new MemoryForecast.DaysLeft(free / slope(0.75), free / slope(0.5), free / slope(0.25));
    }

    /** Estimates today's peak in bytes, even if today was recorded only in part. */
    private double level() {
        return Math.max(latestPeak, peaks.firstEntry().getValue() + peaks.firstKey() * slope(0.5)) - drop;
    }

    private double slope(double quantile) {
        return slopes.get((int) Math.round(quantile * (slopes.size() - 1)));
    }
}
