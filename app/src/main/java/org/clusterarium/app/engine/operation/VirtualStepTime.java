package org.clusterarium.app.engine.operation;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.engine.operation.OperationContext.StepTime;
import org.clusterarium.simulator.virtual.VirtualLab;

/** The time of a simulation for the steps of an operation. It passes only while the runner waits. For one thread at a time. */
public final class VirtualStepTime implements StepTime {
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
    public void after(long nanos, Runnable task) {
        at(nanos / NANOS_PER_MICRO, task);
    }

    @Override
    public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer, T otherwise) {
        after(millis * NANOS_PER_MICRO * NANOS_PER_MICRO, () -> answer.complete(otherwise));
        return answer;
    }

    @Override
    public Runnable next(BlockingQueue<Runnable> inbox) {
        long deadline = lab.nowMicros() + MAX_WAIT_MICROS;
        while (inbox.isEmpty()) {
            Alarm first = alarms.peek();
            long until = first == null ? deadline : Math.min(deadline, first.atMicros());
            lab.tryRunUntil(unused -> !inbox.isEmpty(), Math.max(0, until - lab.nowMicros()));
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
        return inbox.remove();
    }
}
