package org.clusterarium.app.engine.monitor.lab;

import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.simulator.virtual.VirtualLab;

/** Lets the time of a simulated lab go by as its user wants it, in short steps between which others have their turn. */
final class SimulationPace implements SimulationClock {
    /** No caller waits longer than this for its turn, if a single event does not take longer. */
    private static final long SLICE_NANOS = 20_000_000;
    /** Between two looks at our clock. */
    private static final long CHUNK_MICROS = 5_000;
    /** If nothing happens within ten virtual minutes, nothing will. */
    private static final long SEARCH_MICROS = 600_000_000;

    private volatile Goal wish = new Goal(1, Long.MAX_VALUE, lab -> false);
    private double owedMicros;

    /**
     * What is wanted.
     *
     * @param untilMicros time stands when the lab's clock has come there
     * @param isReached time stands when this is so, which is asked after each event
     */
    private record Goal(double speed, long untilMicros, Predicate<VirtualLab> isReached) {}

    private static final Goal NOTHING = new Goal(0, Long.MAX_VALUE, lab -> false);

    @Override
    public double speed() {
        return wish.speed();
    }

    @Override
    public void run(double speed) {
        wish = speed > 0 ? new Goal(speed, Long.MAX_VALUE, lab -> false) : NOTHING;
    }

    @Override
    public void step() {
        searchFor(new Change(lab -> lab.timeline().moves()));
    }

    @Override
    public void toNextTurn() {
        searchFor(new Change(lab -> lab.timeline().turns()));
    }

    /** Becomes true when a count is another than when it was asked for first. */
    private static final class Change implements Predicate<VirtualLab> {
        private final java.util.function.ToLongFunction<VirtualLab> count;
        private long first = -1;

        Change(java.util.function.ToLongFunction<VirtualLab> count) {
            this.count = count;
        }

        @Override
        public boolean test(VirtualLab lab) {
            long now = count.applyAsLong(lab);
            if (first < 0) {
                first = now;
            }
            return now != first;
        }
    }

    private void searchFor(Predicate<VirtualLab> what) {
        // the end of the search counts from where the simulation will be when it begins
        wish = new Goal(AS_FAST_AS_POSSIBLE, -SEARCH_MICROS, what);
    }

    @Override
    public void runTo(long micros) {
        wish = new Goal(AS_FAST_AS_POSSIBLE, micros, lab -> false);
    }

    /**
     * Lets as much time go by as is due.
     *
     * @param elapsedNanos of our time since the last call
     */
    void letGoBy(VirtualLab lab, long elapsedNanos) {
        Goal now = wish;
        if (now.untilMicros() < 0) {
            now = new Goal(now.speed(), lab.nowMicros() - now.untilMicros(), now.isReached());
            wish = now;
        }
        owedMicros = now.speed() == AS_FAST_AS_POSSIBLE
                ? Double.MAX_VALUE
                : owedMicros + now.speed() * TimeUnit.NANOSECONDS.toMicros(elapsedNanos);
        long sliceEnd = System.nanoTime() + SLICE_NANOS;
        while (owedMicros >= 1 && wish == now) {
            long left = now.untilMicros() - lab.nowMicros();
            long step = (long) Math.min(Math.min(owedMicros, CHUNK_MICROS), Math.max(0, left));
            owedMicros -= step;
            if (left <= 0 || lab.runTowards(now.isReached(), step)) {
                owedMicros = 0;
                stop(now);
                return;
            }
            if (System.nanoTime() >= sliceEnd) {
                // what this computer cannot do is not owed for ever
                owedMicros = 0;
            }
        }
    }

    /** Unless something else is wanted meanwhile. */
    private synchronized void stop(Goal reached) {
        if (wish == reached) {
            wish = NOTHING;
        }
    }
}
