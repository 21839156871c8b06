package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterarium.test.server.ClusterClient;
import org.clusterarium.test.server.RespClient.ErrorReply;

/**
 * Sets, deletes and extends strings without end, from a thread of its own, and knows what each key must hold: what was acknowledged last, or, where a
 * connection broke before the acknowledgement, that or the value after it. A server that is full, or wants a password, changes nothing.
 */
final class RememberingWriter implements AutoCloseable {
    private static final long PAUSE_NANOS = 1_000_000;
    private static final String ABSENT = "";

    private final List<Integer> ports;
    private final String password;
    private final List<String> names = new ArrayList<>();
    /** What each key may hold; the empty text stands for no key. */
    private final Map<String, List<String>> known = new TreeMap<>();

    private final ReentrantLock turn = new ReentrantLock(true);
    private final Random random;
    private final Thread thread = new Thread(this::run, "remembering-writer");
    private volatile boolean stopped;
    private volatile long writes;
    private long elements;
    private volatile Throwable failure;

    RememberingWriter(List<Integer> ports, String password, int keys, long seed) {
        this.ports = ports;
        this.password = password;
        this.random = new Random(seed);
        for (int i = 0; i < keys; i++) {
            names.add("key:" + i);
        }
    }

    /** Writes every key once, then goes on in the background. */
    RememberingWriter start() throws IOException {
        try (ClusterClient client = new ClusterClient(ports, password)) {
            for (String name : names) {
                known.put(name, List.of(element() + "x".repeat(random.nextInt(120))));
            }
            assertThat(callAll(
                                    client,
                                    name -> List.of("SET", name, known.get(name).getFirst()))
                            .values())
                    .doesNotContainNull()
                    .noneMatch(ErrorReply.class::isInstance);
        }
        thread.setDaemon(true);
        thread.start();
        return this;
    }

    private String element() {
        return String.format(Locale.ROOT, "+%09d", elements++);
    }

    private void run() {
        try (ClusterClient client = new ClusterClient(ports, password)) {
            while (!stopped) {
                turn.lock();
                try {
                    write(client, names.get(random.nextInt(names.size())));
                } finally {
                    turn.unlock();
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (IOException | RuntimeException e) {
            failure = e;
        }
    }

    private void write(ClusterClient client, String name) {
        if (known.get(name).size() > 1) {
            // a server that hangs may still carry out what was sent to it, and after what is sent now
            return;
        }
        int what = random.nextInt(10);
        String value = name + "#" + writes + "x".repeat(random.nextInt(120));
        String element = element();
        boolean adds = what < 3;
        List<String> command = what == 0
                ? List.of("DEL", name)
                : adds ? List.of("APPEND", name, element) : List.of("SET", name, value);
        List<String> before = known.get(name);
        List<String> after = what == 0
                ? List.of(ABSENT)
                : adds ? before.stream().map(old -> old + element).toList() : List.of(value);
        try {
            client.call(name, command);
            known.put(name, after);
            writes++;
        } catch (IllegalStateException refused) {
            boolean isSafe = refused.getMessage().contains(": OOM ")
                    || refused.getMessage().contains(": NOAUTH ");
            if (!isSafe) {
                throw refused;
            }
        } catch (IOException broken) {
            List<String> either = new ArrayList<>(before);
            either.addAll(after);
            known.put(name, either);
        }
    }

    /** The replies to a command for each key. */
    private Map<String, Object> callAll(ClusterClient client, Function<String, List<String>> command)
            throws IOException {
        return client.callAll(names.stream().collect(Collectors.toMap(name -> name, command)));
    }

    long writes() {
        return writes;
    }

    /** While nothing is written: every key holds what was acknowledged. Returns how many keys there must be at least and at most. */
    void verify(Verification then) throws IOException {
        turn.lock();
        try (ClusterClient client = new ClusterClient(ports, password)) {
            assertThat(failure).isNull();
            int keys = 0;
            Map<String, Object> values = callAll(client, name -> List.of("GET", name));
            for (String name : names) {
                String value = Objects.toString(values.get(name), ABSENT);
                assertThat(known.get(name)).as(name).contains(value);
                known.put(name, List.of(value));
                keys += value.equals(ABSENT) ? 0 : 1;
            }
            then.withStillData(keys);
        } finally {
            turn.unlock();
        }
    }

    /** More to verify while nobody writes. */
    interface Verification {
        void withStillData(int keys) throws IOException;
    }

    @Override
    public void close() {
        stopped = true;
        try {
            thread.join(40_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
