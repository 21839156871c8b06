package org.clusterarium.test.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.clusterarium.test.server.RespClient;

/** A client that reads one key of a server again and again, and notes how long each read takes. */
final class LatencyProbe {
    /** Without a pause, the reads between two MIGRATE commands would outnumber those that wait, and the probe would need a processor of its own. */
    private static final long PAUSE_NANOS = Long.getLong("bench.probe.pause", 1_000_000);

    private final CompletableFuture<long[]> nanos;
    private volatile boolean stopped;

    LatencyProbe(int port, String key) {
        nanos = CompletableFuture.supplyAsync(
                () -> read(port, key), task -> Thread.ofPlatform().start(task));
    }

    private long[] read(int port, String key) {
        LongStream.Builder all = LongStream.builder();
        try (RespClient client = new RespClient(port, "")) {
            while (!stopped) {
                long begin = System.nanoTime();
                client.call("GET", key);
                all.add(System.nanoTime() - begin);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all.build().sorted().toArray();
    }

    /** Stops, and returns the 99th percentile in milliseconds. */
    double p99Millis() {
        stopped = true;
        long[] sorted = nanos.join();
        return sorted[(int) (sorted.length * 0.99)] / 1e6;
    }
}
