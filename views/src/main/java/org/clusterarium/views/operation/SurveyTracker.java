package org.clusterarium.views.operation;

import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress.Counts;
import org.jspecify.annotations.Nullable;

/** Tracks the progress of a cluster survey that the user waits for and can cancel. One runs at a time. */
public final class SurveyTracker {
    private final Executor windowThread;
    private final ReadOnlyObjectWrapper<Counts> counts = new ReadOnlyObjectWrapper<>(Counts.NONE);
    private volatile @Nullable SurveyProgress wanted;

    public SurveyTracker(Executor windowThread) {
        this.windowThread = windowThread;
    }

    /** Cancels the previous survey, and returns the progress listener for the next one. */
    public SurveyProgress begin() {
        SurveyProgress next = new SurveyProgress() {
            @Override
            public void reached(Counts now) {
                windowThread.execute(() -> {
                    if (isWanted()) {
                        counts.set(now);
                    }
                });
            }

            @Override
            public boolean isWanted() {
                return equals(wanted);
            }
        };
        wanted = next;
        counts.set(Counts.NONE);
        return next;
    }

    public void cancel() {
        wanted = null;
    }

    /** The progress of the survey. */
    public ReadOnlyObjectProperty<Counts> counts() {
        return counts.getReadOnlyProperty();
    }
}
