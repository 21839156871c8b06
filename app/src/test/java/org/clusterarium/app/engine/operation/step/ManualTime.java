package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.engine.time.Time;

/** A time that passes as the test says. */
final class ManualTime implements Time {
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
    public long nowMicros() {
        return TimeUnit.NANOSECONDS.toMicros(now);
    }

    @Override
    public void after(Duration pause, Runnable task) {
        alarms.add(new Alarm(now + pause.toNanos(), task));
    }

    @Override
    public Task start(String name, Runnable blockingWork) {
        throw new IllegalStateException("no step starts a thread");
    }

    @Override
    public <T> T await(CompletionStage<T> reply) {
        throw new IllegalStateException("no step blocks");
    }

    @Override
    public <T> Optional<T> poll(BlockingQueue<T> inbox, Duration limit) {
        throw new IllegalStateException("no step blocks");
    }

    @Override
    public <T> T next(BlockingQueue<T> inbox) {
        throw new IllegalStateException("no runner asks");
    }
}
