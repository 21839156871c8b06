package org.clusterarium.app.cli.cluster;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;

/** Writes numbered keys to whichever server accepts them, and remembers how many were acknowledged. It needs no redirections, which name TLS ports. */
final class NumberedWriter implements AutoCloseable {
    private final List<RedisProcess> servers;
    private final Thread thread;
    private volatile boolean isDone;
    private final AtomicInteger acknowledged = new AtomicInteger();

    /** @param servers members and future members. Outside a cluster, only those that are never masters of their own */
    NumberedWriter(List<RedisProcess> servers) {
        this.servers = servers;
        thread = Thread.ofPlatform().start(this::write);
        Await.until("the client writes", () -> acknowledged.get() > 0);
    }

    private void write() {
        for (int turn = 0; !isDone; turn++) {
            RedisProcess server = servers.get(turn % servers.size());
            if (server.isAlive()
                    && server.send("SET", "key:" + acknowledged.get(), "value").isOk()) {
                acknowledged.incrementAndGet();
                LockSupport.parkNanos(5_000_000);
            }
        }
    }

    /** Stops, and returns the numbers of the acknowledged keys that none of these servers has. */
    List<Integer> lostAt(List<RedisProcess> remaining) {
        close();
        return IntStream.range(0, acknowledged.get())
                .filter(key -> remaining.stream()
                        .noneMatch(server ->
                                server.send("GET", "key:" + key).text().isPresent()))
                .boxed()
                .toList();
    }

    @Override
    public void close() {
        isDone = true;
        Await.until("the client has stopped", () -> !thread.isAlive());
    }
}
