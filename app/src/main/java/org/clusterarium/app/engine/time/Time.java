package org.clusterarium.app.engine.time;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The clocks, timers and threads of the monitor and of the steps of an operation. Code that has no others, and blocks only here, also runs in simulated time. */
public interface Time {
    /** The time of this computer. Its Unix time has steps of a millisecond. */
    Time REAL = new RealTime();

    /** Real timers and threads for a deployment that has a clock of its own. */
    static Time realWith(LongSupplier nowMicros) {
        return new RealTime() {
            @Override
            public long nowMicros() {
                return nowMicros.getAsLong();
            }
        };
    }

    /** The deployment's clock, in microseconds of Unix time. It can jump. */
    long nowMicros();

    /** Returns a monotonic time in nanoseconds, as {@link System#nanoTime} does. */
    long nanoTime();

    /** Runs a task after a pause, on any thread. The task must not block. */
    void after(Duration pause, Runnable task);

    /** Completes {@code answer} with {@code otherwise} if it is not done in time. */
    default <T> CompletableFuture<T> within(Duration limit, CompletableFuture<T> answer, T otherwise) {
        after(limit, () -> answer.complete(otherwise));
        return answer;
    }

    /** Starts work that may block in the methods of this interface. */
    Task start(String name, Runnable blockingWork);

    /** Like {@link #start}, for work with a result. */
    default <T> CompletableFuture<T> supply(String name, Supplier<T> blockingWork) {
        return CompletableFuture.supplyAsync(blockingWork, work -> start(name, work));
    }

    /** Starts work that blocks outside Java, as SQLite and name lookups do. It would hold the carrier of a virtual thread, and so delay the polls. */
    default void startNative(Runnable blockingWork) {
        start("native-work", blockingWork);
    }

    /** Waits for a result, as {@link CompletableFuture#join} does. */
    <T> T await(CompletionStage<T> reply);

    /** Waits until a stage is done, but no longer than the limit. Fails if the stage fails by then. */
    default void awaitAtMost(Duration limit, CompletionStage<?> stage) {
        await(within(limit, stage.toCompletableFuture().thenApply(done -> true), false));
    }

    /** Waits until the inbox has an item, then removes and returns it. */
    <T> T next(BlockingQueue<T> inbox) throws InterruptedException;

    /** Like {@link #next}, but empty if no item arrives in time. */
    <T> Optional<T> poll(BlockingQueue<T> inbox, Duration limit) throws InterruptedException;

    /** Lets the time pass. An interrupt ends the pause, and stays set. */
    default void pause(Duration length) {
        try {
            poll(new ArrayBlockingQueue<>(1), length);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Work that has been started. */
    interface Task {
        /** Work that has ended, or has never begun. */
        Task NONE = new Task() {
            @Override
            public boolean isRunning() {
                return false;
            }

            @Override
            public void interrupt() {}

            @Override
            public void awaitEnd(Duration limit) {}
        };

        boolean isRunning();

        /** Ends its present or next wait for an inbox or a pause. */
        void interrupt();

        /** Waits for its end, but no longer than the limit. An interrupt ends the wait, and stays set. */
        void awaitEnd(Duration limit);
    }
}
