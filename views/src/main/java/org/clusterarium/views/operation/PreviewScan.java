package org.clusterarium.views.operation;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.preview.MoveContents;
import org.clusterarium.model.text.Failures;
import org.clusterarium.views.moment.MomentViewModel;

/** Scans the keys that a staged plan would move, in the background. Belongs to the window's thread. */
public final class PreviewScan {
    private final MomentViewModel moment;
    private final Executor windowThread;
    private final ReadOnlyBooleanWrapper running = new ReadOnlyBooleanWrapper();
    private final SurveyTracker tracker;
    private Supplier<List<Finding>> findings = List::of;

    PreviewScan(MomentViewModel moment, Executor windowThread) {
        this.moment = moment;
        this.windowThread = windowThread;
        tracker = new SurveyTracker(windowThread);
    }

    /** Whether the keys that would move are being scanned. */
    public ReadOnlyBooleanProperty running() {
        return running.getReadOnlyProperty();
    }

    /** The progress of the key scan; {@code questions} counts keys. */
    public ReadOnlyObjectProperty<SurveyProgress.Counts> keysSeen() {
        return tracker.counts();
    }

    /** Stops the key scan; the plan stays, without the scan's results. */
    public void stop() {
        tracker.cancel();
        running.set(false);
    }

    /** Sets the source of the deployment's present findings, from which some risks follow. */
    public void setFindings(Supplier<List<Finding>> source) {
        findings = source;
    }

    /** Stops the scan that runs, and starts one for the plan, if there is one. */
    void start(
            Optional<Plan> plan,
            MoveMethod method,
            Consumer<MoveContents> onFound,
            Consumer<RefusedException> onRefused) {
        stop();
        Optional<Inspection> port = moment.inspection();
        if (plan.isEmpty() || port.isEmpty()) {
            return;
        }
        SurveyProgress scanProgress = tracker.begin();
        running.set(!plan.get().moves().isEmpty());
        port.get()
                .contents(plan.get(), method, scanProgress)
                .whenComplete((found, failure) -> windowThread.execute(() -> {
                    if (scanProgress.isWanted()) {
                        stop();
                        if (found != null) {
                            onFound.accept(found.withFindings(plan.get(), findings.get()));
                        } else if (Failures.cause(failure) instanceof RefusedException refused) {
                            onRefused.accept(refused);
                        }
                    }
                }));
    }
}
