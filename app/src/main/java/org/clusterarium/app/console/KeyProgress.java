package org.clusterarium.app.console;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.views.words.Quantities;

/** Tells a person at the terminal that keys are still being looked at. Ctrl-C ends that as it ends everything before the first change. */
final class KeyProgress implements SurveyProgress {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Jobs.Console console;
    private final Quantities quantities = new Quantities(Locale.ENGLISH);
    private long toldNanos = System.nanoTime();

    KeyProgress(Jobs.Console console) {
        this.console = console;
    }

    @Override
    public synchronized void reached(Counts counts) {
        long now = System.nanoTime();
        if (now - toldNanos > PAUSE_NANOS) {
            toldNanos = now;
            console.err()
                    .println("Checking the keys that would move: " + quantities.count(counts.questions()) + " so far.");
            console.err().flush();
        }
    }

    @Override
    public boolean isWanted() {
        return true;
    }
}
