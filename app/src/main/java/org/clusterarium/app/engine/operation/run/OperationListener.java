package org.clusterarium.app.engine.operation.run;

import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.plan.Reason;

/** Hears how an operation goes on; called by the thread that runs it, often, so it must be quick. */
public interface OperationListener {
    /** Hears nothing. */
    OperationListener NONE = progress -> {};

    /**
     * How far an operation is.
     *
     * @param slots that have moved since it was started or resumed
     * @param foundSlots that were found moved then
     * @param allSlots to be moved in all
     * @param slotsByStep moved, or found moved, of each step that was begun since then, by its number
     * @param count of keys
     * @param travelling estimate of how many slots' worth of keys have travelled while servers move slots by themselves and are not done; 0 if
     *     nothing is estimated
     * @param waitsForPerson whether a host is handed over, and the person has not said that it is done
     * @param awaited what keeps a step waiting for longer than usual; empty while nothing does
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
            return new Progress(
                    state,
                    slots + earlier.slots(),
                    foundSlots - earlier.slots(),
                    allSlots,
                    slotsByStep,
                    new Keys(
                            keys() + earlier.keys(),
                            count.found() + earlier.count().found(),
                            count.expected()),
                    travelling,
                    waitsForPerson,
                    awaited);
        }

        /** Returns a copy that waits for this node, or for none any more. */
        Progress awaiting(Optional<Reason> whom) {
            return new Progress(
                    state, slots, foundSlots, allSlots, slotsByStep, count, travelling, waitsForPerson, whom);
        }

        /** Whether the keys are an estimate. */
        public boolean estimated() {
            return travelling > 0;
        }
    }

    /**
     * Keys since the operation was started or resumed.
     *
     * @param found those that were where they should go already
     * @param expected how many will have moved in the end; 0 where slots tell how far it is
     */
    record Keys(long moved, long found, long expected) {}

    void progressed(Progress progress);
}
