package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;

/**
 * An application that writes all the time, to the side that takes its writes. It appends rising numbers to lists, so that every write that is lost, repeated
 * or reordered shows. In between it changes keys of all other types.
 */
final class Writer implements AutoCloseable {
    static final int TAGS = 12;

    private final Map<String, List<Long>> acknowledged = new ConcurrentHashMap<>();
    private final AtomicLong writes = new AtomicLong();
    private final Random random;
    private final Thread thread;
    private volatile MigrationServers side;
    private volatile boolean isClosed;

    Writer(MigrationServers side, long seed) {
        this.side = side;
        this.random = new Random(seed);
        this.thread = Thread.ofPlatform().daemon().start(this::work);
    }

    static String list(int tag) {
        return "list:{" + tag + "}";
    }

    /** What a redirect command does. */
    void use(MigrationServers other) {
        side = other;
    }

    long writes() {
        return writes.get();
    }

    /** Until so many more writes were acknowledged. */
    void awaitWrites(int count) {
        long wanted = writes() + count;
        Await.until("the application writes", () -> writes() >= wanted);
    }

    private void work() {
        try (Client client = new Client()) {
            MigrationServers used = side;
            NodeAddress entry = used.entry(client, 0);
            for (long number = 0; !isClosed; number++) {
                int tag = random.nextInt(TAGS);
                client.route(entry, List.of(other(tag, number, used.isCluster())));
                // a write that only the master has can be lost by the servers themselves
                List<NodeReply> replies = client.route(
                        entry,
                        List.of(
                                NodeCommand.of("RPUSH", list(tag), number),
                                NodeCommand.of("WAIT", used.hasReplicas() ? 1 : 0, 200)));
                if (replies.getFirst() instanceof NodeReply.Int
                        && replies.getLast() instanceof NodeReply.Int copies
                        && (copies.value() > 0 || !used.hasReplicas())) {
                    acknowledged
                            .computeIfAbsent(list(tag), any -> new ArrayList<>())
                            .add(number);
                    writes.incrementAndGet();
                    Pace.sleep(4);
                } else {
                    Pace.sleep(10);
                    used = side;
                    entry = used.entry(client, (int) number);
                }
            }
        }
    }

    private NodeCommand other(int tag, long number, boolean isCluster) {
        String own = "{" + tag + "}";
        String any = isCluster ? own : "{" + random.nextInt(TAGS) + "}";
        int few = random.nextInt(4);
        String[] lines = {
            "INCR count:" + own,
            "APPEND text:" + own + " x",
            "HINCRBY hash:" + own + " f" + few + " 3",
            "SADD set:" + own + " " + number,
            "SPOP set:" + own,
            "ZINCRBY zset:" + own + " 0.1 m" + few,
            "XADD stream:" + own + " MAXLEN 20 * n " + number,
            "XGROUP CREATE stream:" + own + " g" + few + " 0",
            "XREADGROUP GROUP g" + few + " c COUNT 1 STREAMS stream:" + own + " >",
            "SET session:" + own + few + " " + number + " EX 3600",
            "EXPIRE session:" + own + few + " 7200",
            "DEL session:" + own + few + " text:" + any,
            "LPUSH queue:" + own + " " + number,
            "LMOVE queue:" + own + " done:" + any + " RIGHT LEFT",
            "RENAME text:" + own + " renamed:" + any,
            "MSET a:" + own + " " + number + " b:" + any + " " + number,
            "SUNIONSTORE union:" + own + " set:" + own + " set:" + any,
            "EVAL redis.call('incr',KEYS[1]);redis.call('rpush',KEYS[2],'s') 2 count:" + own + " queue:" + any,
        };
        return NodeCommand.of((Object[]) lines[random.nextInt(lines.length)].split(" "));
    }

    /** After {@link #close}: the side has every acknowledged write once, and in order. */
    void assertKeptBy(MigrationServers servers) {
        assertThat(acknowledged).isNotEmpty();
        acknowledged.forEach((key, numbers) -> {
            List<Long> stored = servers.ask("LRANGE", key, 0, -1).items().stream()
                    .map(MigrationServers::words)
                    .map(Long::valueOf)
                    .toList();
            assertThat(stored).as(key).isSorted().doesNotHaveDuplicates();
            Set<Long> lost = new TreeSet<>(numbers);
            stored.forEach(lost::remove);
            assertThat(lost).as("lost writes of " + key).isEmpty();
        });
    }

    @Override
    public void close() throws InterruptedException {
        isClosed = true;
        thread.join();
    }
}
