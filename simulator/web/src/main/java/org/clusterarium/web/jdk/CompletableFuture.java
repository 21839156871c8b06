package org.clusterarium.web.jdk;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A future for a single thread. Listeners are called in the JDK's order, the last one first, because the trace of a run depends on it. */
@SuppressWarnings({"unchecked", "NullAway"}) // a value is absent exactly where there is a failure
public class CompletableFuture<T> implements CompletionStage<T> {
    private boolean isDone;
    private @Nullable T value;
    private @Nullable Throwable failure;
    private List<BiConsumer<? super T, ? super Throwable>> waiting = new ArrayList<>();

    public static <U> CompletableFuture<U> completedFuture(U value) {
        CompletableFuture<U> future = new CompletableFuture<>();
        future.complete(value);
        return future;
    }

    public static <U> CompletionStage<U> completedStage(U value) {
        return completedFuture(value);
    }

    public static <U> CompletableFuture<U> failedFuture(Throwable failure) {
        CompletableFuture<U> future = new CompletableFuture<>();
        future.completeExceptionally(failure);
        return future;
    }

    public static CompletableFuture<Void> allOf(CompletableFuture<?>... all) {
        CompletableFuture<Void> future = new CompletableFuture<>();
        int[] left = {all.length};
        Throwable[] failed = {null};
        if (all.length == 0) {
            future.complete(null);
        }
        for (CompletableFuture<?> each : all) {
            each.listen((value, failure) -> {
                failed[0] = failure == null ? failed[0] : wrapped(failure);
                left[0]--;
                if (left[0] == 0) {
                    future.end(null, failed[0]);
                }
            });
        }
        return future;
    }

    public boolean complete(T result) {
        return end(result, null);
    }

    public boolean completeExceptionally(Throwable cause) {
        return end(null, cause);
    }

    private boolean end(@Nullable T result, @Nullable Throwable cause) {
        if (isDone) {
            return false;
        }
        isDone = true;
        value = result;
        failure = cause;
        List<BiConsumer<? super T, ? super Throwable>> listeners = waiting;
        waiting = List.of();
        for (int i = listeners.size() - 1; i >= 0; i--) {
            listeners.get(i).accept(result, cause);
        }
        return true;
    }

    private void listen(BiConsumer<? super T, ? super Throwable> listener) {
        if (isDone) {
            listener.accept(value, failure);
        } else {
            waiting.add(listener);
        }
    }

    private static Throwable wrapped(Throwable failure) {
        return failure instanceof CompletionException ? failure : new CompletionException(failure);
    }

    /** Creates a dependent future, which {@code ending} completes when this one completes. An exception from {@code ending} fails it. */
    private <U> CompletableFuture<U> next(Ending<T, U> ending) {
        CompletableFuture<U> next = new CompletableFuture<>();
        listen((result, cause) -> {
            try {
                ending.end(next, result, cause);
            } catch (RuntimeException thrown) {
                next.end(null, wrapped(cause == null ? thrown : cause));
            }
        });
        return next;
    }

    private interface Ending<T, U> {
        void end(CompletableFuture<U> next, T value, @Nullable Throwable failure);
    }

    @Override
    public <U> CompletableFuture<U> thenApply(Function<? super T, ? extends U> then) {
        return next((next, result, cause) -> {
            if (cause == null) {
                next.end(then.apply(result), null);
            } else {
                next.end(null, wrapped(cause));
            }
        });
    }

    @Override
    public CompletableFuture<Void> thenAccept(Consumer<? super T> then) {
        return thenApply(result -> {
            then.accept(result);
            return null;
        });
    }

    @Override
    public <U> CompletableFuture<U> thenCompose(Function<? super T, ? extends CompletionStage<U>> then) {
        return next((next, result, cause) -> {
            if (cause == null) {
                then.apply(result)
                        .toCompletableFuture()
                        .listen((end, later) -> next.end(end, later == null ? null : wrapped(later)));
            } else {
                next.end(null, wrapped(cause));
            }
        });
    }

    @Override
    public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> then) {
        return next((next, result, cause) -> {
            then.accept(result, cause);
            next.end(result, cause == null ? null : wrapped(cause));
        });
    }

    @Override
    public CompletableFuture<T> exceptionally(Function<Throwable, ? extends T> otherwise) {
        return next((next, result, cause) -> next.end(cause == null ? result : otherwise.apply(cause), null));
    }

    @Override
    public CompletableFuture<T> toCompletableFuture() {
        return this;
    }

    /** @throws IllegalStateException if the future is not done: with a single thread, waiting would block forever */
    public T join() {
        if (!isDone) {
            throw new IllegalStateException("A single thread cannot wait for itself");
        }
        if (failure != null) {
            throw (RuntimeException) wrapped(failure);
        }
        return value;
    }
}
