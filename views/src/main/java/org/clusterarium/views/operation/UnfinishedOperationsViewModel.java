package org.clusterarium.views.operation;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.operation.UnfinishedOperation;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.moment.MomentViewModel;

/** Operations that an earlier session left unfinished: asked for when a deployment is opened, and again while there is one. Needs no toolkit. */
public final class UnfinishedOperationsViewModel {
    /** Another process can end an operation at any time. */
    private static final long RELOAD_MICROS = 5_000_000;

    private final MomentViewModel moment;
    private final LatestRequest request;
    private final Runnable onBegun;
    private final ReadOnlyObjectWrapper<List<UnfinishedOperation>> pending = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<StagingProblem>> problem =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyBooleanWrapper busy = new ReadOnlyBooleanWrapper();
    private long loadedMicros;

    /** @param onBegun called when an operation is resumed or rolled back */
    UnfinishedOperationsViewModel(MomentViewModel moment, Executor windowThread, Runnable onBegun) {
        this.moment = moment;
        request = new LatestRequest(windowThread);
        this.onBegun = onBegun;
        moment.deployment().subscribe((before, after) -> {
            pending.set(List.of());
            problem.set(Optional.empty());
            reload();
        });
        moment.snapshot().subscribe(now -> {
            if (!pending.get().isEmpty() && !busy.get() && now.timeMicros() - loadedMicros >= RELOAD_MICROS) {
                reload();
            }
        });
    }

    /** The operations that wait for a decision, the newest first. */
    public ReadOnlyObjectProperty<List<UnfinishedOperation>> pending() {
        return pending.getReadOnlyProperty();
    }

    /** Why the latest decision could not be carried out; empty if it was. */
    public ReadOnlyObjectProperty<Optional<StagingProblem>> problem() {
        return problem.getReadOnlyProperty();
    }

    /** Whether a decision is being carried out. */
    public ReadOnlyBooleanProperty busy() {
        return busy.getReadOnlyProperty();
    }

    public void resume(UnfinishedOperation operation, OperationPace pace) {
        decide(port -> port.resumeUnfinished(operation.id(), pace));
    }

    public void rollBack(UnfinishedOperation operation, OperationPace pace) {
        decide(port -> port.rollBackUnfinished(operation.id(), pace));
    }

    /** Leaves the cluster as it is. */
    public void leave(UnfinishedOperation operation) {
        decide(port -> port.abandon(operation.id()));
    }

    /** Reloads the unfinished operations. A failure is ignored, as if there were none. */
    void reload() {
        request.cancel();
        busy.set(false);
        loadedMicros = moment.snapshot().get().timeMicros();
        moment.operations()
                .ifPresent(port -> request.await(port.unfinished(), found -> {
                    // an equal list would rebuild the buttons, and lose a click
                    if (!found.equals(pending.get())) {
                        pending.set(found);
                    }
                }));
    }

    private void decide(Function<Operations, CompletionStage<?>> decision) {
        if (busy.get()) {
            return;
        }
        moment.operations().ifPresent(port -> {
            busy.set(true);
            problem.set(Optional.empty());
            request.await(decision.apply(port), done -> onSuccess(), this::onFailure);
        });
    }

    private void onSuccess() {
        busy.set(false);
        problem.set(Optional.empty());
        onBegun.run();
        reload();
    }

    private void onFailure(Throwable failure) {
        busy.set(false);
        problem.set(Optional.of(StagingProblem.of(StagingProblem.Kind.NOT_STARTED, failure)));
    }
}
