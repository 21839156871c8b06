package org.clusterarium.app.engine.operation;

import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.engine.connect.DataSource;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.ClusterGateway;

/**
 * The connections, credentials and folders of an operation.
 *
 * @param gateway must permit the commands that the steps need
 * @param secrets credentials that servers use to log in to each other for MIGRATE
 * @param data connections for backup and restore
 * @param backups folder that backups are written to; created when needed
 * @param time clock for the waits and timeouts of steps
 */
public record OperationContext(
        ClusterGateway gateway, SecretSupplier secrets, DataSource data, Path backups, StepTime time) {
    /** Creates a context that runs in real time. */
    public OperationContext(ClusterGateway gateway, SecretSupplier secrets, DataSource data, Path backups) {
        this(gateway, secrets, data, backups, StepTime.REAL);
    }

    /** The clock and timer of an operation's steps: real or simulated. */
    public interface StepTime {
        /** The system clock. */
        StepTime REAL = new StepTime() {
            @Override
            public long nanoTime() {
                return System.nanoTime();
            }

            @Override
            public void after(long nanos, Runnable task) {
                // the common pool can have a single worker, and any task that blocks it would stop the operation
                CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                        .execute(task);
            }

            @Override
            public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer, T otherwise) {
                return answer.completeOnTimeout(otherwise, millis, TimeUnit.MILLISECONDS);
            }

            @Override
            public Runnable next(BlockingQueue<Runnable> inbox) throws InterruptedException {
                return inbox.take();
            }
        };

        /** Returns a monotonic time in nanoseconds, as {@link System#nanoTime} does. */
        long nanoTime();

        /** Runs a task after a pause, on any thread. */
        void after(long nanos, Runnable task);

        /** Completes {@code answer} with {@code otherwise} if it is not done within {@code millis}. */
        <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer, T otherwise);

        /** Waits until the inbox has a task, then removes and returns it. */
        Runnable next(BlockingQueue<Runnable> inbox) throws InterruptedException;
    }
}
