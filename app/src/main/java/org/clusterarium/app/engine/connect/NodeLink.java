package org.clusterarium.app.engine.connect;

import io.lettuce.core.api.StatefulRedisConnection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.jspecify.annotations.Nullable;

/**
 * The single connection to a node. It is opened on first use and reopened after a loss, with exponential backoff. During the backoff, calls fail at once with the
 * last failure, so polling a dead node costs nothing.
 */
final class NodeLink {
    /** The longest pause for a node that was connected before, so that its return is seen within a second. */
    private static final Duration MAX_RECONNECT_DELAY = Duration.ofMillis(500);

    private final Supplier<CompletionStage<StatefulRedisConnection<byte[], byte[]>>> connector;
    private final GatewayLimits limits;
    private final LongSupplier nanoTime;

    private @Nullable CompletableFuture<StatefulRedisConnection<byte[], byte[]>> current;
    private Duration pause;
    private Duration longestPause;
    private long notBeforeNanos;
    private int unanswered;
    private boolean closed;

    /** @param wasConnected whether an earlier link has reached the node. A search for Sentinels replaces the links to the seeds while they are down */
    NodeLink(
            Supplier<CompletionStage<StatefulRedisConnection<byte[], byte[]>>> connector,
            boolean wasConnected,
            GatewayLimits limits,
            LongSupplier nanoTime) {
        this.connector = connector;
        this.limits = limits;
        this.nanoTime = nanoTime;
        this.pause = limits.shortestRetry();
        this.longestPause = wasConnected ? shorter(limits.longestRetry(), MAX_RECONNECT_DELAY) : limits.longestRetry();
    }

    /** Returns the connection, and opens it if needed. During the backoff, the stage fails with the reason of the last attempt. */
    synchronized CompletionStage<StatefulRedisConnection<byte[], byte[]>> connection() {
        if (closed) {
            return CompletableFuture.failedFuture(new IllegalStateException("The connection was closed"));
        }
        CompletableFuture<StatefulRedisConnection<byte[], byte[]>> known = current;
        if (known != null && isUsable(known)) {
            return known;
        } else if (known != null) {
            // lettuce keeps a lost connection until it is closed
            discard(known);
        }
        CompletableFuture<StatefulRedisConnection<byte[], byte[]>> attempt =
                connector.get().toCompletableFuture();
        current = attempt;
        attempt.whenComplete((connection, failure) -> connected(connection, failure));
        return attempt;
    }

    /** Counts consecutive timeouts and closes the connection after too many, because a host that lost power never closes it. */
    synchronized void recordReply(boolean inTime) {
        unanswered = inTime ? 0 : unanswered + 1;
        CompletableFuture<StatefulRedisConnection<byte[], byte[]>> known = current;
        if (unanswered >= GatewayLimits.MAX_UNANSWERED_COMMANDS && known != null && known.isDone()) {
            unanswered = 0;
            current = null;
            discard(known);
        }
    }

    synchronized CompletionStage<Void> close() {
        closed = true;
        CompletableFuture<StatefulRedisConnection<byte[], byte[]>> known = current;
        return known == null ? CompletableFuture.completedFuture(null) : discard(known);
    }

    private static CompletionStage<Void> discard(CompletionStage<StatefulRedisConnection<byte[], byte[]>> known) {
        return known.thenCompose(StatefulRedisConnection::closeAsync).exceptionally(failure -> null);
    }

    private boolean isUsable(CompletableFuture<StatefulRedisConnection<byte[], byte[]>> known) {
        if (!known.isDone()) {
            return true;
        }
        if (known.isCompletedExceptionally()) {
            return nanoTime.getAsLong() - notBeforeNanos < 0;
        }
        return known.join().isOpen();
    }

    private synchronized void connected(
            @Nullable StatefulRedisConnection<byte[], byte[]> connection, @Nullable Throwable failure) {
        if (failure == null) {
            pause = limits.shortestRetry();
            longestPause = shorter(limits.longestRetry(), MAX_RECONNECT_DELAY);
        } else {
            notBeforeNanos = nanoTime.getAsLong() + pause.toNanos();
            // a refused connection costs the host almost nothing, and a master that returns can begin a split brain
            boolean isRefused = FailureText.kind(failure) == TroubleKind.REFUSED;
            pause = shorter(
                    pause.multipliedBy(2), isRefused ? shorter(longestPause, MAX_RECONNECT_DELAY) : longestPause);
        }
        if (closed && connection != null) {
            connection.closeAsync();
        }
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
