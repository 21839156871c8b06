package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the periods in which cluster nodes refused commands, from their lines {@code Cluster state changed}. */
final class ClusterOutages {
    private ClusterOutages() {}

    /**
     * A period in which one node refused commands.
     *
     * @param end null if its process wrote no end
     */
    record Period(Entry start, @Nullable Entry end) {
        long micros() {
            return end == null ? 0 : end.micros() - start.micros();
        }
    }

    /** Periods of several nodes that overlap, in order of their start. */
    record Outage(List<Period> periods) {
        long startMicros() {
            return periods.getFirst().start().micros();
        }

        /** The periods that began after the last recovery of any node, and have no end. */
        List<Period> lasting() {
            long recovered = periods.stream()
                    .map(Period::end)
                    .filter(Objects::nonNull)
                    .mapToLong(Entry::micros)
                    .max()
                    .orElse(Long.MIN_VALUE);
            return periods.stream()
                    .filter(period -> period.end() == null && period.start().micros() > recovered)
                    .toList();
        }
    }

    static List<Outage> find(Entries entries) {
        List<Period> periods = new ArrayList<>();
        entries.byServer().forEach(own -> addPeriods(own, periods));
        periods.sort(Comparator.comparingLong(period -> period.start().micros()));
        List<Outage> outages = new ArrayList<>();
        long until = Long.MIN_VALUE;
        for (Period period : periods) {
            if (period.start().micros() > until) {
                outages.add(new Outage(new ArrayList<>()));
            }
            outages.getLast().periods().add(period);
            // a period without an end must not swallow all later outages
            until = Math.max(
                    until,
                    period.end() == null
                            ? period.start().micros() + 5 * Entries.SECOND
                            : period.end().micros());
        }
        return outages;
    }

    private static void addPeriods(List<Entry> own, List<Period> periods) {
        Entry start = null;
        for (Entry entry : own) {
            if (isDown(entry)) {
                start = start == null ? entry : start;
            } else if (start != null && entry.is(RemarkKind.CLUSTER_STATE)) {
                periods.add(new Period(start, entry));
                start = null;
            }
        }
        if (start != null) {
            periods.add(new Period(start, null));
        }
    }

    private static boolean isDown(Entry entry) {
        return entry.is(RemarkKind.CLUSTER_STATE) && entry.remark().subject().equals("fail");
    }

    /** Whether a node declares the cluster down although it has just learned of no failed node. It then misses most masters, or a slot has no owner. */
    static boolean isWithoutFailedNode(Entries entries, Entry entry) {
        long before = entry.micros() - Entries.SECOND;
        return isDown(entry)
                && entries.hasLineBefore(entry.by(), entry.micros() - Entries.SECOND / 4)
                && entries.of(entry.by(), before, entry.micros())
                        .noneMatch(one -> one.is(RemarkKind.AGREED, RemarkKind.TOLD));
    }
}
