package org.clusterarium.app.cli.cluster;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.ProductionServers;
import org.clusterarium.testservers.RedisProcess;

/** Writes numbered keys, follows redirections, and remembers how many writes were acknowledged. */
final class NumberedWriter implements AutoCloseable {
    private final ProductionServers site;
    private final List<RedisProcess> entries;
    private final List<RedisProcess> servers;
    private final Thread thread;
    private volatile boolean isDone;
    private final AtomicInteger acknowledged = new AtomicInteger();

    /** @param entries the servers that it asks first, in this order */
    NumberedWriter(ProductionServers site, List<RedisProcess> entries, List<RedisProcess> servers) {
        this.entries = entries;
        this.site = site;
        this.servers = servers;
        thread = Thread.ofPlatform().start(this::write);
        Await.until("the client writes", () -> acknowledged.get() > 0);
    }

    private void write() {
        while (!isDone) {
            if (entries.stream().anyMatch(entry -> entry.isAlive() && set(entry, "key:" + acknowledged.get()))) {
                acknowledged.incrementAndGet();
            }
            LockSupport.parkNanos(5_000_000);
        }
    }

    private boolean set(RedisProcess server, String key) {
        NodeReply reply = server.send("SET", key, "value");
        Optional<RedisProcess> named = servers.stream()
                .filter(other -> reply instanceof NodeReply.Error error
                        && error.message().contains(" " + site.address(other).host() + ":"))
                .findFirst();
        named.ifPresent(other -> other.send("ASKING"));
        return named.map(other -> other.send("SET", key, "value")).orElse(reply).isOk();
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
