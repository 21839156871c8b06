package org.clusterarium.simulator.workload;

import org.clusterarium.model.topology.HashSlot;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of all acknowledged writes that are not known to be lost, by slot. Each refused write leaves a gap in them. Only the latest gaps of a slot keep their
 * place, so that memory does not grow with the faults. A loss of all writes is still counted exactly; one that ends among the old gaps can count them too. Not
 * thread-safe.
 */
final class AcknowledgedWrites {
    /** Each slot has its turn once in so many writes: see {@link ProbeKeys#slotOf}. */
    private static final int STEP = HashSlot.COUNT;

    private static final int MAX_RUNS = 8;

    /** The numbers of {@code count} turns. Only the oldest run of a slot can have gaps. */
    private record Run(
            long first, long last, long count, @Nullable Run earlier) {}

    private final @Nullable Run[] latest = new @Nullable Run[HashSlot.COUNT];

    /** @param number positive, and larger than the earlier ones of the slot */
    void add(int slot, long number) {
        Run run = latest[slot];
        latest[slot] = run != null && run.last() + STEP == number
                ? new Run(run.first(), number, run.count() + 1, run.earlier())
                : limited(new Run(number, number, 1, run), MAX_RUNS);
    }

    /** Joins the oldest runs, so that at most this many remain. */
    private static Run limited(Run run, int runs) {
        if (run.earlier() == null) {
            return run;
        }
        Run earlier = limited(run.earlier(), Math.max(1, runs - 1));
        return runs > 1
                ? new Run(run.first(), run.last(), run.count(), earlier)
                : new Run(earlier.first(), run.last(), earlier.count() + run.count(), null);
    }

    /** The largest number of the slot; 0 if it has none. */
    long newest(int slot) {
        Run run = latest[slot];
        return run == null ? 0 : run.last();
    }

    /** Removes the slot's numbers above this one, and returns how many they were. */
    long removeAbove(int slot, long number) {
        long removed = 0;
        Run run = latest[slot];
        for (; run != null && run.first() > number; run = run.earlier()) {
            removed += run.count();
        }
        if (run != null && run.last() > number) {
            long turns = (run.last() - number + STEP - 1) / STEP;
            long above = Math.min(turns, run.count() - 1);
            removed += above;
            run = new Run(
                    run.first(), Math.max(run.first(), run.last() - turns * STEP), run.count() - above, run.earlier());
        }
        latest[slot] = run;
        return removed;
    }
}
