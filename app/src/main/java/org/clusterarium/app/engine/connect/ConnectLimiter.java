package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of concurrent connection attempts; further attempts are queued. A server can list a thousand members that do not answer, and each attempt holds
 * a file descriptor for seconds.
 */
final class ConnectLimiter implements AutoCloseable {
    private final int maxConcurrent;
    private final Deque<Turn<?>> waiting = new ArrayDeque<>();
    private int running;
    private boolean closed;

    ConnectLimiter(int maxConcurrent) {
        this.maxConcurrent = maxConcurrent;
    }

    private record Turn<T>(Supplier<CompletionStage<T>> attempt, CompletableFuture<T> result) {}

    /**
     * Starts the attempt now, or queues it until another one has finished.
     *
     * @param isUrgent whether it goes to the front of the queue
     */
    <T> CompletionStage<T> take(boolean isUrgent, Supplier<CompletionStage<T>> attempt) {
        Turn<T> turn = new Turn<>(attempt, new CompletableFuture<>());
        synchronized (this) {
            if (closed) {
                return CompletableFuture.failedStage(new IOException("closed"));
            }
            if (running >= maxConcurrent) {
                if (isUrgent) {
                    waiting.addFirst(turn);
                } else {
                    waiting.addLast(turn);
                }
                return turn.result();
            }
            running++;
        }
        begin(turn);
        return turn.result();
    }

    private <T> void begin(Turn<T> turn) {
        turn.attempt().get().whenComplete((made, failure) -> {
            Turn<?> next = dequeueOrRelease();
            if (failure == null) {
                turn.result().complete(made);
            } else {
                turn.result().completeExceptionally(failure);
            }
            if (next != null) {
                begin(next);
            }
        });
    }

    /** Returns the queued attempt that replaces a finished one. If there is none, counts one running attempt less. */
    private synchronized @Nullable Turn<?> dequeueOrRelease() {
        Turn<?> next = waiting.pollFirst();
        running -= next == null ? 1 : 0;
        return next;
    }

    /** Fails the queued attempts. Running attempts continue. */
    @Override
    public void close() {
        List<Turn<?>> left;
        synchronized (this) {
            closed = true;
            left = List.copyOf(waiting);
            waiting.clear();
        }
        left.forEach(turn -> turn.result().completeExceptionally(new IOException("closed")));
    }
}
