package org.clusterarium.app.operation.move;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;

/** How fast keys are looked at, so that clients of the servers do not notice it. Safe to share between servers. */
public final class ScanPace {
    /** For a move that has begun: its clients wait for it anyway. */
    public static final ScanPace FREE = new ScanPace(0, SurveyProgress.NONE, 0);

    private final long keysPerSecond;
    private final SurveyProgress progress;
    private final int nodes;
    private final AtomicLong looked = new AtomicLong();

    private ScanPace(long keysPerSecond, SurveyProgress progress, int nodes) {
        this.keysPerSecond = keysPerSecond;
        this.progress = progress;
        this.nodes = nodes;
    }

    /**
     * Leaves a server at least as much time for its clients as it needs for us.
     *
     * @param keysPerSecond of one server, at most
     * @param nodes that are looked at
     */
    public static ScanPace of(long keysPerSecond, SurveyProgress progress, int nodes) {
        return new ScanPace(keysPerSecond, progress, nodes);
    }

    /**
     * The next keys may be looked at when the stage ends.
     *
     * @param nanos that the last ones took
     * @return a stage that fails if the result is not wanted any more
     */
    CompletionStage<Void> after(int keys, long nanos) {
        if (keysPerSecond == 0) {
            return CompletableFuture.completedStage(null);
        }
        if (!progress.isWanted()) {
            return CompletableFuture.failedStage(new CancellationException("The look was called off"));
        }
        progress.reached(new SurveyProgress.Counts(0, nodes, looked.addAndGet(keys)));
        long wait = Math.max(nanos, TimeUnit.SECONDS.toNanos(keys) / keysPerSecond - nanos);
        return CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(wait, TimeUnit.NANOSECONDS));
    }
}
