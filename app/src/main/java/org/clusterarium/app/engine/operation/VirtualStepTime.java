package org.clusterarium.app.engine.operation;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.simulator.virtual.VirtualLab;

/** The time of a simulation for the steps of an operation. It passes only while the runner waits. For one thread at a time. */
public final class VirtualStepTime implements Time {
    /** Longer than the timeout of any step, in microseconds. */
    private static final long MAX_WAIT_MICROS = 1_000_000_000;

    private static final int NANOS_PER_MICRO = 1_000;

    private final VirtualLab lab;
    private final PriorityQueue<Alarm> alarms =
            new PriorityQueue<>(Comparator.comparingLong(Alarm::atMicros).thenComparingLong(Alarm::number));
    private long number;

    /** A scheduled task. Alarms due at the same time run in the order they were set. */
    private record Alarm(long atMicros, long number, Runnable task) {}

    public VirtualStepTime(VirtualLab lab) {
        this.lab = lab;
    }

    /** Runs a task when so much simulated time has passed. */
    public void at(long microsFromNow, Runnable task) {
        alarms.add(new Alarm(lab.nowMicros() + microsFromNow, number++, task));
    }

    @Override
    public long nanoTime() {
        return lab.nowMicros() * NANOS_PER_MICRO;
    }

    @Override
    public long nowMicros() {
        return lab.nowMicros();
    }

    @Override
    public void after(Duration pause, Runnable task) {
        at(TimeUnit.MICROSECONDS.convert(pause), task);
    }

    /** There is only one thread, so the work has ended when this returns. */
    @Override
    public Task start(String name, Runnable blockingWork) {
        blockingWork.run();
        return Task.NONE;
    }

    @Override
    public <T> T await(CompletionStage<T> reply) {
        CompletableFuture<T> result = reply.toCompletableFuture();
        runUntil(result::isDone);
        return result.join();
    }

    @Override
    public <T> T next(BlockingQueue<T> inbox) {
        runUntil(() -> !inbox.isEmpty());
        return inbox.remove();
    }

    @Override
    public <T> Optional<T> poll(BlockingQueue<T> inbox, Duration limit) {
        CompletableFuture<Boolean> over = within(limit, new CompletableFuture<>(), true);
        runUntil(() -> over.isDone() || !inbox.isEmpty());
        return Optional.ofNullable(inbox.poll());
    }

    private void runUntil(BooleanSupplier condition) {
        long deadline = lab.nowMicros() + MAX_WAIT_MICROS;
        while (!condition.getAsBoolean()) {
            Alarm first = alarms.peek();
            long until = first == null ? deadline : Math.min(deadline, first.atMicros());
            lab.tryRunUntil(unused -> condition.getAsBoolean(), Math.max(0, until - lab.nowMicros()));
            // finish all events of this instant before any outside input, as a replay does
            lab.runFor(0);
            while (first != null && first.atMicros() <= lab.nowMicros()) {
                alarms.remove().task().run();
                first = alarms.peek();
            }
            if (lab.nowMicros() >= deadline) {
                throw new IllegalStateException("The operation stands still");
            }
        }
    }
}
