package org.clusterarium.app.engine.time;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The system's clocks, and a virtual thread for each task. */
class RealTime implements Time {
    /** A class of its own, so that a short command does not pay for the pool. */
    private static final class NativeWork {
        static final Executor THREADS = Executors.newCachedThreadPool(
                Thread.ofPlatform().name("native-work").daemon().factory());

        private NativeWork() {}
    }

    @Override
    public long nowMicros() {
        return System.currentTimeMillis() * 1_000;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void after(Duration pause, Runnable task) {
        // the common pool can have a single worker, and any task that blocks it would stop the operation
        CompletableFuture.delayedExecutor(pause.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                .execute(task);
    }

    @Override
    public <T> CompletableFuture<T> within(Duration limit, CompletableFuture<T> answer, T otherwise) {
        return answer.completeOnTimeout(otherwise, limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public Task start(String name, Runnable blockingWork) {
        return new OnThread(Thread.ofVirtual().name(name).start(blockingWork));
    }

    @Override
    public void startNative(Runnable blockingWork) {
        NativeWork.THREADS.execute(blockingWork);
    }

    @Override
    public <T> T await(CompletionStage<T> reply) {
        return reply.toCompletableFuture().join();
    }

    @Override
    public <T> T next(BlockingQueue<T> inbox) throws InterruptedException {
        return inbox.take();
    }

    @Override
    public <T> Optional<T> poll(BlockingQueue<T> inbox, Duration limit) throws InterruptedException {
        return Optional.ofNullable(inbox.poll(limit.toNanos(), TimeUnit.NANOSECONDS));
    }

    private record OnThread(Thread thread) implements Task {
        @Override
        public boolean isRunning() {
            return thread.isAlive();
        }

        @Override
        public void interrupt() {
            thread.interrupt();
        }

        @Override
        public void awaitEnd(Duration limit) {
            try {
                thread.join(limit);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
