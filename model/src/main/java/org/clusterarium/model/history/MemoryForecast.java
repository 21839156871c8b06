package org.clusterarium.model.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * When the first master will reach its {@code maxmemory}.
 *
 * <p>The forecast uses the peak of each day, so the rhythm of day and night is no trend. The growth is the median of the slopes between all pairs of days
 * (the Theil–Sen estimator), so one import is no trend either. The quartiles of these slopes give the earliest and the latest day.
 */
public sealed interface MemoryForecast {
    /** Number of past days that the forecast uses. */
    int DAYS = 14;
    /** Minimum number of days needed to detect a trend. */
    int MIN_DAYS = 4;

    /** @param days that have enough data, fewer than {@link #MIN_DAYS} */
    record TooEarly(int days) implements MemoryForecast {}

    /** No master grew on most of the days. */
    record Steady(int days) implements MemoryForecast {}

    /** A master was at its limit in the latest record, which is from {@code timeMicros}. */
    record Full(NodeId master, long limitBytes, long timeMicros) implements MemoryForecast {}

    /** Only masters without a limit grow; this one is the fastest. */
    record Unlimited(NodeId master, long bytesPerDay, int days) implements MemoryForecast {}

    /**
     * The named master will be the first to reach its limit.
     *
     * @param days that were observed
     * @param left days until it reaches the limit
     * @param withAnotherMaster days left if a new master took an equal share of slots from each master; empty outside a cluster
     */
    record Filling(
            NodeId master,
            long limitBytes,
            long bytesPerDay,
            int days,
            DaysLeft left,
            Optional<DaysLeft> withAnotherMaster)
            implements MemoryForecast {
        /** How many days ahead the trend is meaningful: ten times the observed days. */
        public int horizonDays() {
            return 10 * days;
        }
    }

    /** Days from now, {@code earliest <= likely <= latest}. */
    record DaysLeft(double earliest, double likely, double latest) {}

    /**
     * What is known about a master.
     *
     * @param memory its {@link Metric#MEMORY} in the last {@link #DAYS} days
     * @param limitBytes 0 if it has none
     */
    record Master(NodeId id, List<Point> memory, long limitBytes) {}

    /** @param canAddMaster whether slots can move to another master */
    static MemoryForecast of(List<Master> masters, boolean canAddMaster, long nowMicros) {
        List<MemoryTrend> trends = masters.stream()
                .map(master -> new MemoryTrend(master, nowMicros))
                .toList();
        Optional<MemoryTrend> full = trends.stream().filter(MemoryTrend::isFull).findFirst();
        if (full.isPresent()) {
            return new Full(full.get().id(), full.get().limitBytes(), full.get().latestMicros());
        }
        int days = trends.stream().mapToInt(MemoryTrend::days).max().orElse(0);
        if (days < MIN_DAYS) {
            return new TooEarly(days);
        }
        List<MemoryTrend> growing = trends.stream().filter(MemoryTrend::grows).toList();
        List<MemoryTrend> filling =
                growing.stream().filter(trend -> trend.limitBytes() > 0).toList();
        if (filling.isEmpty()) {
            return growing.stream()
                    .max(Comparator.comparingLong(MemoryTrend::bytesPerDay))
                    .<MemoryForecast>map(fastest -> new Unlimited(fastest.id(), fastest.bytesPerDay(), fastest.days()))
                    .orElse(new Steady(days));
        }
        MemoryTrend first = firstToFill(filling, 1);
        double shareKept = masters.size() / (masters.size() + 1.0);
        return new Filling(
                first.id(),
                first.limitBytes(),
                first.bytesPerDay(),
                first.days(),
                first.left(1),
                canAddMaster ? Optional.of(firstToFill(filling, shareKept).left(shareKept)) : Optional.empty());
    }

    private static MemoryTrend firstToFill(List<MemoryTrend> filling, double share) {
        return Collections.min(
                filling, Comparator.comparingDouble(trend -> trend.left(share).likely()));
    }

    /** Computes the forecast for the masters of a topology. Reads the history: do not call it on the UI thread. */
    static MemoryForecast read(History history, String deployment, ClusterTopology topology, long nowMicros)
            throws IOException {
        List<Master> masters = new ArrayList<>();
        for (ClusterNode node : topology.masters()) {
            if (topology.isServing(node)) {
                List<Point> limits =
                        history.points(deployment, node.id(), Metric.MEMORY_LIMIT, nowMicros - Period.DAY, nowMicros);
                masters.add(new Master(
                        node.id(),
                        history.points(deployment, node.id(), Metric.MEMORY, nowMicros - DAYS * Period.DAY, nowMicros),
                        limits.isEmpty() ? 0 : limits.getLast().maximum()));
            }
        }
        return of(masters, topology.has(Capability.SLOTS), nowMicros);
    }
}
