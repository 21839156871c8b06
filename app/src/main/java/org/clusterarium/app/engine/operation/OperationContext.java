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
 * @param gateway that permits what steps need
 * @param secrets with which servers log in at others to send them keys
 * @param data for backups
 * @param backups folder that backups are written to; made when it is needed
 * @param time in which steps wait for the servers
 */
public record OperationContext(
        ClusterGateway gateway, SecretSupplier secrets, DataSource data, Path backups, StepTime time) {
    /** In real time. */
    public OperationContext(ClusterGateway gateway, SecretSupplier secrets, DataSource data, Path backups) {
        this(gateway, secrets, data, backups, StepTime.REAL);
    }

    /** The time in which the steps of an operation wait. */
    public interface StepTime {
        /** That of this machine. */
        StepTime REAL = new StepTime() {
            @Override
            public long nanoTime() {
                return System.nanoTime();
            }

            @Override
            public void after(long nanos, Runnable task) {
                CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS).execute(task);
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

        /** As {@link System#nanoTime}. */
        long nanoTime();

        /** Runs a task after a pause, on any thread. */
        void after(long nanos, Runnable task);

        /** Completes an answer with something else if it takes longer. */
        <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer, T otherwise);

        /** Lets time go by until there is something to do, and takes it. */
        Runnable next(BlockingQueue<Runnable> inbox) throws InterruptedException;
    }
}
