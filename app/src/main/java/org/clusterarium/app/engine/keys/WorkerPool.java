package org.clusterarium.app.engine.keys;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A small thread pool for reading RDB files in parallel. It has few threads, because each holds a part of a file in memory. */
public final class WorkerPool implements AutoCloseable {
    /** Number of threads. */
    public static final int SIZE = Math.min(4, Runtime.getRuntime().availableProcessors());

    private final ExecutorService threads = Executors.newFixedThreadPool(
            SIZE, Thread.ofPlatform().name("keys-", 0).daemon().factory());

    /** Begins work as soon as a thread is free. */
    public <T> Future<T> submit(Callable<T> work) {
        return threads.submit(work);
    }

    /** Waits at most this many milliseconds for the work, and returns whether it has ended. */
    public static boolean isDone(Future<?> work, long millis) throws IOException {
        try {
            work.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException notYet) {
            return false;
        } catch (ExecutionException failed) {
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted", e);
        }
    }

    /** Waits for the work, and throws what it threw. */
    public static <T> T result(Future<T> work) throws IOException {
        try {
            return work.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted", e);
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException io -> throw io;
                case RuntimeException known -> throw known;
                case null, default -> throw new IllegalStateException(e.getCause());
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
