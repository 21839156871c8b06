package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.clusterarium.test.server.ClusterClient;
import org.clusterarium.test.server.RespClient.ErrorReply;

/**
 * Sets, deletes and adds elements without end, from a thread of its own, and knows what each key must hold: what was acknowledged last, or, where a
 * connection broke before the acknowledgement, that or the value after it. A server that is full, or wants a password, changes nothing.
 */
final class RememberingWriter implements AutoCloseable {
    /** {@code -Ddisturb.pause=} in milliseconds: many long runs on one machine leave more processor time to the operations so. */
    private static final long PAUSE_NANOS = Long.getLong("disturb.pause", 1) * 1_000_000;

    private static final String ABSENT = "";

    private final List<Integer> ports;
    private final String password;
    private final int databases;
    private final List<KeyType> types;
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
        this(ports, password, keys, seed, 1, List.of(KeyType.STRING));
    }

    /** The keys are shared out among the databases and the types. */
    RememberingWriter(List<Integer> ports, String password, int keys, long seed, int databases, List<KeyType> types) {
        this.types = types;
        this.ports = ports;
        this.password = password;
        this.databases = databases;
        this.random = new Random(seed);
        for (int i = 0; i < keys; i++) {
            names.add("key:" + i);
        }
    }

    /** Writes every key once, then goes on in the background. */
    RememberingWriter start() throws IOException {
        try (Clients client = new Clients()) {
            for (String name : names) {
                known.put(name, List.of(element() + "x".repeat(random.nextInt(120))));
            }
            assertThat(client.callAll(
                                    name -> type(name).add(name, known.get(name).getFirst()))
                            .values())
                    .doesNotContainNull()
                    .noneMatch(ErrorReply.class::isInstance);
        }
        thread.setDaemon(true);
        thread.start();
        return this;
    }

    private KeyType type(String name) {
        return types.get(Integer.parseInt(name.substring(name.indexOf(':') + 1)) % types.size());
    }

    private String element() {
        return String.format(Locale.ROOT, "+%09d", elements++);
    }

    private void run() {
        try (Clients client = new Clients()) {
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

    private void write(Clients client, String name) {
        if (known.get(name).size() > 1) {
            // a server that hangs may still carry out what was sent to it, and after what is sent now
            return;
        }
        int what = random.nextInt(10);
        String value = name + "#" + writes + "x".repeat(random.nextInt(120));
        String element = element();
        boolean adds = what < 3 || type(name) != KeyType.STRING;
        List<String> command =
                what == 0 ? List.of("DEL", name) : adds ? type(name).add(name, element) : List.of("SET", name, value);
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

    /** One client for each database. */
    private final class Clients implements AutoCloseable {
        private final List<ClusterClient> all = IntStream.range(0, databases)
                .mapToObj(database -> new ClusterClient(ports, password, database))
                .toList();

        Object call(String name, List<String> command) throws IOException {
            return all.get(database(name)).call(name, command);
        }

        /** The replies to a command for each key. */
        Map<String, Object> callAll(Function<String, List<String>> command) throws IOException {
            Map<String, Object> replies = new TreeMap<>();
            for (int i = 0; i < databases; i++) {
                int database = i;
                Map<String, List<String>> commands = new TreeMap<>();
                names.stream()
                        .filter(name -> database(name) == database)
                        .forEach(name -> commands.put(name, command.apply(name)));
                replies.putAll(all.get(i).callAll(commands));
            }
            return replies;
        }

        private int database(String name) {
            return Math.floorMod(name.hashCode(), databases);
        }

        @Override
        public void close() throws IOException {
            for (ClusterClient client : all) {
                client.close();
            }
        }
    }

    long writes() {
        return writes;
    }

    /** While nothing is written: every key holds what was acknowledged. Returns how many keys there must be at least and at most. */
    void verify(Verification then) throws IOException {
        turn.lock();
        try (Clients client = new Clients()) {
            assertThat(failure).isNull();
            int keys = 0;
            Map<String, Object> values = client.callAll(name -> type(name).read(name));
            for (String name : names) {
                String value = type(name).content(values.get(name));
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
