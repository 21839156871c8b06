package org.clusterarium.views.migration;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.text.Failures;
import org.clusterarium.views.control.LatestRequest;

/** Tracks the one asynchronous task that the migration page waits for, and why the last one failed. Belongs to the window's thread. */
final class PendingTask {
    /** The kind of task. Only {@code LOOK}, which inspects both sides, can be cancelled, because it changes nothing. */
    enum Work {
        NONE,
        LOOK,
        START,
        FINISH
    }

    private final Executor windowThread;
    private final ReadOnlyObjectWrapper<Work> work = new ReadOnlyObjectWrapper<>(Work.NONE);
    private final ReadOnlyObjectWrapper<Optional<Throwable>> problem = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final LatestRequest request;

    PendingTask(Executor windowThread) {
        this.windowThread = windowThread;
        request = new LatestRequest(windowThread);
    }

    ReadOnlyObjectProperty<Work> work() {
        return work.getReadOnlyProperty();
    }

    boolean isIdle() {
        return work.get() == Work.NONE;
    }

    ReadOnlyObjectProperty<Optional<Throwable>> problem() {
        return problem.getReadOnlyProperty();
    }

    /** Waits for a task. Its result is dropped if the page waits for another task by then. */
    <T> void await(Work kind, CompletionStage<T> result, Consumer<T> then, Consumer<Throwable> otherwise) {
        clear();
        work.set(kind);
        request.await(
                result,
                value -> {
                    then.accept(value);
                    work.set(Work.NONE);
                },
                failure -> {
                    fail(Failures.cause(failure));
                    otherwise.accept(Failures.cause(failure));
                    work.set(Work.NONE);
                });
    }

    /** Handles the result or failure of a background task without blocking the page. Both callbacks run on the window's thread. */
    <T> void whenDone(CompletionStage<T> result, Consumer<T> then, Consumer<Throwable> otherwise) {
        result.whenCompleteAsync(
                (value, failure) -> {
                    if (failure == null) {
                        then.accept(value);
                    } else {
                        otherwise.accept(Failures.cause(failure));
                    }
                },
                windowThread);
    }

    void fail(Throwable failure) {
        problem.set(Optional.of(failure));
    }

    /** Stops waiting, and forgets the problem. */
    void clear() {
        request.cancel();
        work.set(Work.NONE);
        problem.set(Optional.empty());
    }
}
