package org.clusterarium.views.migration;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.text.Failures;
import org.clusterarium.views.control.LatestRequest;

/** What the page waits for, one thing at a time, and why the last one failed. Belongs to the window's thread. */
final class Awaited {
    /** Only a look can be cancelled, because it changes nothing. */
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

    Awaited(Executor windowThread) {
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

    /** Drops the result if the page waits for something else by then. */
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

    /** Hands over the result or the failure of work that goes on beside the user's. Both run on the window's thread. */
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
