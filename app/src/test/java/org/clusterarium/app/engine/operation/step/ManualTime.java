package org.clusterarium.app.engine.operation.step;

import java.util.PriorityQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.engine.operation.OperationContext.StepTime;

/** A time that passes as the test says. */
final class ManualTime implements StepTime {
    private record Alarm(long nanos, Runnable task) implements Comparable<Alarm> {
        @Override
        public int compareTo(Alarm other) {
            return Long.compare(nanos, other.nanos);
        }
    }

    private final PriorityQueue<Alarm> alarms = new PriorityQueue<>();
    private long now;

    void pass(int seconds) {
        long end = now + TimeUnit.SECONDS.toNanos(seconds);
        while (!alarms.isEmpty() && alarms.element().nanos() <= end) {
            now = alarms.element().nanos();
            alarms.remove().task().run();
        }
        now = end;
    }

    @Override
    public long nanoTime() {
        return now;
    }

    @Override
    public void after(long nanos, Runnable task) {
        alarms.add(new Alarm(now + nanos, task));
    }

    @Override
    public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer, T otherwise) {
        after(TimeUnit.MILLISECONDS.toNanos(millis), () -> answer.complete(otherwise));
        return answer;
    }

    @Override
    public Runnable next(BlockingQueue<Runnable> inbox) {
        throw new IllegalStateException("no runner asks");
    }
}
