package org.clusterarium.app.engine.operation.run;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.Failures;

/** Runs the blocking work of one session on virtual threads. Each failure becomes an {@link IllegalStateException}. Thread-safe. */
final class BackgroundTasks {

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** Starts the work, and returns at once. After {@link #shutdown()}, the result is a {@link RefusedException}. */
    <T> CompletableFuture<T> submit(Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            threads.execute(() -> {
                try {
                    result.complete(work.call());
                } catch (Exception e) {
                    result.completeExceptionally(
                            e instanceof IllegalStateException ? e : new IllegalStateException(Failures.message(e), e));
                }
            });
        } catch (RejectedExecutionException closed) {
            result.completeExceptionally(new RefusedException(PlanObstacle.CONNECTION_CLOSED));
        }
        return result;
    }

    /** Refuses new work. Work that has begun continues. */
    void shutdown() {
        threads.shutdown();
    }
}
