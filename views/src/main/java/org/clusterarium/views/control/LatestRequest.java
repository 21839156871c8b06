package org.clusterarium.views.control;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Waits for one request at a time, and drops the answers to earlier ones. Belongs to the window's thread and needs no toolkit. */
public final class LatestRequest {
    private final Executor windowThread;
    private int number;

    /** @param windowThread runs a task later on the window's thread */
    public LatestRequest(Executor windowThread) {
        this.windowThread = windowThread;
    }

    /** Hands the answer or the failure over on the window's thread, unless another request has begun by then. */
    public <T> void await(CompletionStage<T> answer, Consumer<T> then, Consumer<Throwable> otherwise) {
        int own = ++number;
        answer.whenComplete((value, failure) -> windowThread.execute(() -> {
            if (own != number) {
                return;
            }
            if (failure == null) {
                then.accept(value);
            } else {
                otherwise.accept(failure);
            }
        }));
    }

    /** Hands the answer over on the window's thread, unless another request has begun by then. A failure is ignored. */
    public <T> void await(CompletionStage<T> answer, Consumer<T> then) {
        await(answer, then, failure -> {});
    }

    /** Drops the answer that is awaited. */
    public void cancel() {
        number++;
    }
}
