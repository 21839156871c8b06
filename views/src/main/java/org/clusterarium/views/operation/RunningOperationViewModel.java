package org.clusterarium.views.operation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.MisplacedKeys;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.moment.MomentViewModel;

/** The operation under way, or the last one until it is dismissed: read once per frame, shown ten times a second. Needs no toolkit. */
public final class RunningOperationViewModel {
    /** The refresh interval in microseconds; figures that change more often cannot be read. */
    private static final long STEP_MICROS = 100_000;

    private final MomentViewModel moment;
    private final StagedPlanViewModel staged;
    private final Executor windowThread;
    private final LatestRequest rollbackCheck;
    private final ReadOnlyObjectWrapper<Optional<OperationSummary>> shown =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<Finding>> strayKeys = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyBooleanWrapper areKeysUncounted = new ReadOnlyBooleanWrapper();
    private final ObservableValue<Boolean> isHandOverUnsafe;
    private final Set<String> dismissedIds = new TreeSet<>();
    private Optional<OperationProgress> lastProgress = Optional.empty();

    private Optional<String> strayKeysOperationId = Optional.empty();
    private long waitedMicros;

    RunningOperationViewModel(MomentViewModel moment, StagedPlanViewModel staged, Executor windowThread) {
        this.moment = moment;
        this.staged = staged;
        this.windowThread = windowThread;
        rollbackCheck = new LatestRequest(windowThread);
        isHandOverUnsafe = Bindings.createBooleanBinding(
                () -> isHandOverUnsafe(moment.snapshot().get()), shown, moment.snapshot());
        moment.deployment().subscribe((before, after) -> {
            rollbackCheck.cancel();
            refresh();
        });
    }

    /** The operation to show; empty while there is none. */
    public ReadOnlyObjectProperty<Optional<OperationSummary>> shown() {
        return shown.getReadOnlyProperty();
    }

    /** Stray keys that the repair shown has left where clients do not find them; empty until they were counted. */
    public ReadOnlyObjectProperty<List<Finding>> strayKeys() {
        return strayKeys.getReadOnlyProperty();
    }

    /** Whether the repair shown may have left stray keys, and their count is still running or has failed. */
    ObservableValue<Boolean> areKeysUncounted() {
        return areKeysUncounted.getReadOnlyProperty();
    }

    /** Whether the servers that wait for the user's work must keep running: one of them has become a master, or another master is down. */
    ObservableValue<Boolean> isHandOverUnsafe() {
        return isHandOverUnsafe;
    }

    private boolean isHandOverUnsafe(DeploymentSnapshot now) {
        return shown.get().flatMap(OperationSummary::handOver).stream()
                .anyMatch(free -> now.topology().masters().stream()
                        .filter(now.topology()::isServing)
                        .anyMatch(master -> free.nodes().contains(master.id())
                                ? now.answers(master.id()) && !now.sentinels().haveReplaced(master)
                                : now.isLostMaster(master.id())));
    }

    /** Whether an operation has begun and has neither ended nor failed, even if it is paused. */
    public boolean isUnderWay() {
        return underWay().isPresent();
    }

    /** The state of the operation under way; empty if there is none. */
    public Optional<OperationState> underWay() {
        return shown.get().map(operation -> operation.progress().state()).filter(OperationState::isUnderWay);
    }

    /** Whether the pace has an effect: it has none where no keys are moved, or where the servers move them by themselves. */
    public boolean hasPace() {
        return shown.get()
                .filter(operation -> !operation.isOver() && !operation.hasFailed())
                .map(OperationSummary::progress)
                .filter(progress -> progress.allSlots() > 0 && !progress.byServers())
                .isPresent();
    }

    /** Called once per frame. */
    public void pulse(long elapsedWallMicros) {
        waitedMicros += elapsedWallMicros;
        Optional<OperationProgress> now = current();
        boolean hasMovedOn = !now.map(OperationProgress::state).equals(lastProgress.map(OperationProgress::state));
        if (hasMovedOn || waitedMicros >= STEP_MICROS) {
            refresh();
        }
    }

    /** Reads the operation's progress at once. */
    void refresh() {
        waitedMicros = 0;
        Optional<OperationProgress> now = current();
        if (!now.equals(lastProgress)) {
            lastProgress = now;
            shown.set(now.map(this::summarize));
            findStrayKeys(now.map(OperationProgress::state)
                    .filter(state -> state.phase() == OperationPhase.DONE)
                    .map(OperationState::operation)
                    .filter(operation -> operation.plan().mayLeaveStrayKeys())
                    .map(Operation::id));
        }
    }

    private OperationSummary summarize(OperationProgress progress) {
        OperationSummary summary = OperationSummary.of(progress);
        return moment.timeline()
                .map(past -> past.snapshotAt(past.endMicros()).topology())
                .map(present -> summary.withSuccessors(shown.get().orElse(summary), present))
                .orElse(summary);
    }

    private void findStrayKeys(Optional<String> doneOperationId) {
        if (doneOperationId.equals(strayKeysOperationId)) {
            return;
        }
        strayKeysOperationId = doneOperationId;
        strayKeys.set(List.of());
        areKeysUncounted.set(doneOperationId.isPresent());
        if (doneOperationId.isPresent()) {
            moment.inspection()
                    .ifPresent(port -> port.survey(Set.of(Measure.KEYS))
                            .thenAccept(survey -> windowThread.execute(() -> {
                                if (doneOperationId.equals(strayKeysOperationId)) {
                                    strayKeys.set(MisplacedKeys.keysLeft(survey.observation(), survey.holdings()));
                                    areKeysUncounted.set(
                                            survey.holdings().silent().isPresent());
                                }
                            })));
        }
    }

    private Optional<OperationProgress> current() {
        // a stall is measured in wall time, which goes on while a simulation is paused
        boolean isTimeStopped = moment.clock().filter(time -> time.speed() == 0).isPresent();
        return moment.operations()
                .flatMap(Operations::current)
                .map(progress -> isTimeStopped ? progress.withoutStall() : progress)
                // a failed operation that could not be ended stays visible
                .filter(progress -> progress.state().phase() == OperationPhase.FAILED
                        || !dismissedIds.contains(progress.state().operation().id()))
                .map(progress -> moment.live().get() && progress.state().phase() == OperationPhase.FAILED
                        ? progress.reconciledWith(moment.snapshot().get().topology())
                        : progress);
    }

    public void pause() {
        act(Operations::pause);
    }

    /** Goes on after a pause or a failure. */
    public void resume() {
        act(Operations::resume);
    }

    /** Ends at the next safe point; what was moved stays moved. */
    public void cancel() {
        moment.resumeSimulation();
        act(Operations::cancel);
    }

    /** Continues an operation that waits for the user, for example after work on a host. */
    public void proceed() {
        act(Operations::proceed);
    }

    public void setPace(OperationPace pace) {
        act(port -> port.setPace(pace));
    }

    /** Stages the rollback, and cancels a stopped operation. A failed one stays if the rollback is refused, so that the user can try again. */
    public void stageUndo() {
        shown.get().ifPresent(operation -> {
            if (operation.isStopped()
                    && !operation.progress().state().operation().plan().moves().isEmpty()) {
                // ask first: a cancelled move could no longer be finished
                moment.operations()
                        .ifPresent(port -> rollbackCheck.await(
                                port.checkRollback().thenApply(passed -> operation),
                                this::stageUndo,
                                refusal -> staged.showProblem(
                                        StagingProblem.of(StagingProblem.Kind.IMPOSSIBLE, refusal))));
            } else {
                stageUndo(operation);
            }
        });
    }

    private void stageUndo(OperationSummary operation) {
        boolean hasFailed = operation.phase() == OperationPhase.FAILED;
        if (operation.isStopped() && !hasFailed) {
            cancel();
        }
        staged.stageRollback(operation.progress().state(), hasFailed ? this::end : this::dismiss);
    }

    /** Ends an operation that has failed, and shows it no longer. */
    void end() {
        shown.get()
                .ifPresent(failed ->
                        dismissedIds.add(failed.progress().state().operation().id()));
        cancel();
    }

    /** Hides an operation that is over. */
    public void dismiss() {
        shown.get().filter(OperationSummary::isOver).ifPresent(operation -> {
            dismissedIds.add(operation.progress().state().operation().id());
            refresh();
        });
    }

    private void act(Consumer<Operations> action) {
        rollbackCheck.cancel();
        moment.operations().ifPresent(action);
        refresh();
    }
}
