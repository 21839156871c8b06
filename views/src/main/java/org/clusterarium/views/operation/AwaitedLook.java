package org.clusterarium.views.operation;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;

/** A look at the cluster that the user waits for, and can call off. */
public final class AwaitedLook implements SurveyProgress {
    private final Executor windowThread;
    private final Consumer<Counts> show;
    private volatile boolean wanted = true;

    /** @param show is called on the window's thread */
    public AwaitedLook(Executor windowThread, Consumer<Counts> show) {
        this.windowThread = windowThread;
        this.show = show;
        show.accept(Counts.NONE);
    }

    @Override
    public void reached(Counts counts) {
        windowThread.execute(() -> {
            if (wanted) {
                show.accept(counts);
            }
        });
    }

    @Override
    public boolean isWanted() {
        return wanted;
    }

    public void cancel() {
        wanted = false;
    }
}
