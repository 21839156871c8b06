package org.clusterarium.app.engine.operation.run;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.Failures;

/** Runs the blocking work of one session in the background. Each failure becomes an {@link IllegalStateException}. Thread-safe. */
final class BackgroundTasks {

    private final Time time;
    private volatile boolean isShutDown;

    BackgroundTasks(Time time) {
        this.time = time;
    }

    /** Starts the work, and returns at once. After {@link #shutdown()}, the result is a {@link RefusedException}. */
    <T> CompletableFuture<T> submit(Callable<T> work) {
        if (isShutDown) {
            return CompletableFuture.failedFuture(new RefusedException(PlanObstacle.CONNECTION_CLOSED));
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        time.start("session-work", () -> {
            try {
                result.complete(work.call());
            } catch (Exception e) {
                result.completeExceptionally(
                        e instanceof IllegalStateException ? e : new IllegalStateException(Failures.message(e), e));
            }
        });
        return result;
    }

    /** Refuses new work. Work that has begun continues. */
    void shutdown() {
        isShutDown = true;
    }
}
