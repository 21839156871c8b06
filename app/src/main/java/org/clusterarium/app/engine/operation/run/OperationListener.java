package org.clusterarium.app.engine.operation.run;

import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.plan.Reason;

/** Receives the progress of an operation. Called often, on the thread that runs the operation, so it must be quick. */
public interface OperationListener {
    /** Ignores all progress. */
    OperationListener NONE = progress -> {};

    /**
     * The progress of an operation.
     *
     * @param slots slots moved since it was started or resumed
     * @param foundSlots slots that had already moved at that time
     * @param allSlots total number of slots to move
     * @param slotsByStep slots moved, or found moved, by step number, for each step begun since then
     * @param count the key counts
     * @param travelling estimate of how many slots' worth of keys unfinished atomic migrations have sent; 0 if nothing is estimated
     * @param waitsForPerson whether a host was handed over to the user, who has not yet confirmed that the work is done
     * @param awaited why a step is waiting for longer than usual; empty if none is
     */
    record Progress(
            OperationState state,
            int slots,
            int foundSlots,
            int allSlots,
            Map<Integer, Integer> slotsByStep,
            Keys count,
            double travelling,
            boolean waitsForPerson,
            Optional<Reason> awaited) {
        /** Keys that have moved. */
        public long keys() {
            return count.moved();
        }

        /** Returns this progress plus what earlier attempts have moved. */
        Progress after(Progress earlier) {
            // a failed attempt may have moved more slots than it has counted
            int moved = Math.max(earlier.slots(), foundSlots - earlier.foundSlots());
            return new Progress(
                    state,
                    slots + moved,
                    foundSlots - moved,
                    allSlots,
                    slotsByStep,
                    new Keys(
                            keys() + earlier.keys(),
                            count.found() + earlier.count().found(),
                            count.expected(),
                            true),
                    travelling,
                    waitsForPerson,
                    awaited);
        }

        /** Returns a copy with another reason for waiting, or none. */
        Progress awaiting(Optional<Reason> reason) {
            return new Progress(
                    state, slots, foundSlots, allSlots, slotsByStep, count, travelling, waitsForPerson, reason);
        }

        /** Whether the keys are an estimate. */
        public boolean estimated() {
            return travelling > 0;
        }
    }

    /**
     * Key counts since the operation was started or resumed.
     *
     * @param found keys that were already at their destination
     * @param expected total number of keys to move; 0 if progress is measured in slots
     * @param spansFailover whether the operation went on after a failover. That loses replies and moves some keys twice, so the counts are inexact
     */
    record Keys(long moved, long found, long expected, boolean spansFailover) {}

    void progressed(Progress progress);
}
