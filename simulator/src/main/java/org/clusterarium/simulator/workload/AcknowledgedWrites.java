package org.clusterarium.simulator.workload;

import org.clusterarium.model.topology.HashSlot;
import org.jspecify.annotations.Nullable;

/** The numbers of all acknowledged writes that are not known to be lost, by slot. Not thread-safe. */
final class AcknowledgedWrites {
    /** Each slot has its turn once in so many writes: see {@link ProbeKeys#slotOf}. */
    private static final int STEP = HashSlot.COUNT;

    /** The numbers of turns without a gap. A lab that runs for days thus needs one object for each slot. */
    private record Run(long first, long last, @Nullable Run earlier) {}

    private final @Nullable Run[] latest = new @Nullable Run[HashSlot.COUNT];

    /** @param number positive, and larger than the earlier ones of the slot */
    void add(int slot, long number) {
        Run run = latest[slot];
        latest[slot] = run != null && run.last() + STEP == number
                ? new Run(run.first(), number, run.earlier())
                : new Run(number, number, run);
    }

    /** The largest number of the slot; 0 if it has none. */
    long newest(int slot) {
        Run run = latest[slot];
        return run == null ? 0 : run.last();
    }

    /** Removes the slot's numbers above this one, and returns how many they were. */
    long removeAbove(int slot, long number) {
        long removed = 0;
        for (Run run = latest[slot]; run != null && run.last() > number; run = latest[slot]) {
            latest[slot] =
                    run.first() == run.last() ? run.earlier() : new Run(run.first(), run.last() - STEP, run.earlier());
            removed++;
        }
        return removed;
    }
}
