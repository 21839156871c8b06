package org.clusterarium.app.servers.survey;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Keeps questions to servers at a pace: after a question, the caller waits until the time of the questions has passed. For one thread. */
public final class RequestPace {
    /** As fast as the answers come. */
    static final RequestPace FREE = new RequestPace(0, Integer.MAX_VALUE, () -> 0, nanos -> {});

    private final long nanosEach;
    private final int atOnce;
    private final LongSupplier nowNanos;
    private final LongConsumer sleep;
    private long nextNanos = Long.MIN_VALUE;

    private RequestPace(long nanosEach, int atOnce, LongSupplier nowNanos, LongConsumer sleep) {
        this.nanosEach = nanosEach;
        this.atOnce = atOnce;
        this.nowNanos = nowNanos;
        this.sleep = sleep;
    }

    /**
     * @param atOnce most questions that leave together
     * @param nowNanos a clock that never goes back
     * @param sleep waits for so many nanoseconds
     */
    static RequestPace of(int perSecond, int atOnce, LongSupplier nowNanos, LongConsumer sleep) {
        return new RequestPace(TimeUnit.SECONDS.toNanos(1) / perSecond, atOnce, nowNanos, sleep);
    }

    public static RequestPace of(int perSecond, int atOnce) {
        return of(perSecond, atOnce, System::nanoTime, LockSupport::parkNanos);
    }

    int atOnce() {
        return atOnce;
    }

    /** Returns when so many questions may leave. */
    public void await(int questions) {
        if (nanosEach == 0) {
            return;
        }
        long now = nowNanos.getAsLong();
        long leave = Math.max(now, nextNanos);
        if (leave > now) {
            sleep.accept(leave - now);
        }
        nextNanos = leave + questions * nanosEach;
    }
}
