package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.ClusterClient;
import org.clusterarium.test.server.RespClient;
import org.clusterarium.test.server.RespClient.ErrorReply;
import org.clusterarium.testservers.FreePorts;

/**
 * Sends every {@link WriteFamily} that its servers have to a cluster, without end, from a thread of its own. It repeats each acknowledged write on a single server
 * that is never disturbed. That mirror thus has what the cluster must have.
 */
final class MirroredWriter implements AutoCloseable {
    /** {@code -Ddisturb.pause=} in milliseconds: many long runs on one machine leave more processor time to the operations so. */
    private static final long PAUSE_NANOS = Long.getLong("disturb.pause", 1) * 1_000_000;

    private static final int GROUPS = 1_000;
    private static final int FIRST_WRITES = 3;
    /** Half of all writes go to so many groups around the slot that is moving. */
    private static final int NEIGHBOURS = 12;

    private final List<Integer> ports;
    private final CliNode mirror;
    private final List<RespClient> mirrorDatabases = new ArrayList<>();
    private final ImpatientRouter router;
    private final Set<String> commands;
    private final Map<WriteFamily, List<String>> templates = new TreeMap<>();
    private final List<String> templatesOfAnyKey;
    private final String payload;
    private final List<KeyGroup> groups;

    /** Writes whose connection broke. Their groups get no more: a server that hangs may still run them, and after what is sent now. */
    private final Map<KeyGroup, List<List<String>>> inDoubt = new HashMap<>();

    /** What the mirror has, for the groups that were not written since it was read. */
    private final Map<KeyGroup, Object> mirrored = new HashMap<>();

    private final Map<KeyGroup, String> wrongReplies = new HashMap<>();
    private final ReentrantLock turn = new ReentrantLock(true);
    private final Random random;
    private final Thread thread = new Thread(this::run, "mirrored-writer");
    private Predicate<String> isAllowed = template -> true;
    private int current;
    private volatile int focus;
    private volatile boolean stopped;
    private volatile long writes;
    private volatile Throwable failure;

    /** @param kind the oldest of the cluster's servers */
    MirroredWriter(CliNode.Kind kind, List<Integer> ports, int databases, long seed, Path folder) throws IOException {
        this.ports = ports;
        this.random = new Random(seed);
        this.router = new ImpatientRouter(ports, () -> focus = current);
        this.mirror = CliNode.standalone(kind, FreePorts.next(1), folder);
        for (int database = 0; database < databases; database++) {
            mirrorDatabases.add(new RespClient(mirror.port(), ""));
            mirrorDatabases.getLast().select(database);
        }
        RespClient server = mirrorDatabases.getFirst();
        this.commands = texts(server.call("COMMAND", "LIST"));
        server.call("SET", "sample", "restored");
        this.payload = (String) server.call("DUMP", "sample");
        this.templatesOfAnyKey = WriteFamily.templatesOfAnyKey(commands);
        Stream.of(WriteFamily.values()).forEach(family -> templates.put(family, family.templates(commands)));
        templates.values().removeIf(List::isEmpty);
        List<WriteFamily> families = List.copyOf(templates.keySet());
        this.groups = IntStream.range(0, GROUPS)
                .mapToObj(i -> new KeyGroup(i, families.get(i % families.size()), random.nextInt(databases)))
                .sorted(Comparator.comparingInt(KeyGroup::slot))
                .toList();
    }

    private static Set<String> texts(Object reply) {
        return ((List<?>) reply).stream().map(String.class::cast).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Writes to every group, then goes on in the background. */
    void start() throws IOException {
        Object writeCommands = mirrorDatabases.getFirst().call("COMMAND", "LIST", "FILTERBY", "ACLCAT", "write");
        assertThat(WriteFamily.unused(texts(writeCommands)))
                .as("write commands without a template")
                .isEmpty();
        for (int i = 0; i < FIRST_WRITES * GROUPS; i++) {
            write(groups.get(i % GROUPS));
        }
        thread.setDaemon(true);
        thread.start();
    }

    /** Whether MSETEX is known to lose writes during any move: on Valkey 9.1.0 to 9.1.4. */
    boolean hasBrokenMsetex() {
        return mirror.field("valkey_version", "INFO", "server").matches("9\\.1\\.[0-4]");
    }

    /** When this returns, only templates that pass the test are sent. */
    void allow(Predicate<String> test) {
        turn.lock();
        try {
            isAllowed = test;
        } finally {
            turn.unlock();
        }
    }

    /** Directs half of the writes to the slots from this one on, until a redirect shows which slot is moving. */
    void focusOn(int slot) {
        focus = (int) groups.stream().filter(group -> group.slot() < slot).count();
    }

    private void run() {
        try {
            while (!stopped) {
                turn.lock();
                try {
                    current = random.nextBoolean()
                            ? random.nextInt(GROUPS)
                            : Math.floorMod(focus + random.nextInt(NEIGHBOURS) - 2, GROUPS);
                    write(groups.get(current));
                } finally {
                    turn.unlock();
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (IOException | RuntimeException | AssertionError e) {
            failure = e;
        }
    }

    private void write(KeyGroup group) throws IOException {
        List<String> choice = random.nextInt(6) == 0 ? templatesOfAnyKey : templates.get(group.family());
        String template = choice.get(random.nextInt(choice.size()));
        if (inDoubt.containsKey(group) || !isAllowed.test(template)) {
            return;
        }
        List<List<String>> write = group.commands(template, random, payload);
        Object reply;
        try {
            // a broken MSETEX is not redirected, so a command that is finds the owner first
            if (template.startsWith("MSETEX")
                    && router.send(group, List.of(List.of("EXISTS", group.key()))) instanceof ErrorReply) {
                return;
            }
            reply = router.send(group, write);
        } catch (IOException broken) {
            group.note(write, broken);
            inDoubt.put(group, write);
            return;
        }
        if (reply instanceof ErrorReply(String text)) {
            assertThat(text).as(template).doesNotContain("syntax", "wrong number", "unknown", "WRONGTYPE", "CROSSSLOT");
            return;
        }
        group.note(write, reply);
        writes++;
        Object expected = repeat(group, write);
        // a later write can hide a loss, but a length or a count shows it
        boolean isTelling = expected instanceof Long || expected instanceof ErrorReply;
        // a server does not tell its replicas or its file of a consumer that has come by reading nothing
        if (isTelling && !template.contains("CREATECONSUMER") && !expected.equals(reply)) {
            wrongReplies.putIfAbsent(group, "the last reply should be " + expected + ": " + group);
        }
    }

    private Object repeat(KeyGroup group, List<List<String>> write) throws IOException {
        mirrored.remove(group);
        return ImpatientRouter.pipeline(mirrorDatabases.get(group.database()), write)
                .getLast();
    }

    long writes() {
        return writes;
    }

    /** While nothing is written: every key has the content and the expiry of the mirror. */
    void verify(RememberingWriter.Verification then) throws IOException {
        turn.lock();
        try {
            then.withStillData(compare(group -> true));
        } finally {
            turn.unlock();
        }
    }

    /** The same for the keys of all other families. */
    void verifyAllBut(WriteFamily family) throws IOException {
        turn.lock();
        try {
            compare(group -> group.family() != family);
        } finally {
            turn.unlock();
        }
    }

    /** Returns the number of keys. */
    private int compare(Predicate<KeyGroup> isCompared) throws IOException {
        assertThat(failure).isNull();
        int keys = 0;
        for (int database = 0; database < mirrorDatabases.size(); database++) {
            int chosen = database;
            List<KeyGroup> own = groups.stream()
                    .filter(isCompared.and(group -> group.database() == chosen))
                    .toList();
            List<KeyGroup> changed =
                    own.stream().filter(group -> !mirrored.containsKey(group)).toList();
            List<Object> contents = ImpatientRouter.pipeline(
                    mirrorDatabases.get(database),
                    changed.stream().map(this::read).toList());
            IntStream.range(0, changed.size()).forEach(i -> mirrored.put(changed.get(i), contents.get(i)));
            Map<String, Object> found;
            try (ClusterClient client = new ClusterClient(ports, "", database)) {
                found = client.callAll(own.stream().collect(Collectors.toMap(KeyGroup::key, this::read)));
            }
            for (KeyGroup group : own) {
                keys += requireSame(group, found.get(group.key()), mirrored.get(group));
            }
        }
        return keys;
    }

    private int requireSame(KeyGroup group, Object found, Object acknowledged) throws IOException {
        List<List<String>> doubtful = inDoubt.remove(group);
        Object expected = acknowledged;
        if (doubtful != null && !found.equals(expected)) {
            repeat(group, doubtful);
            expected = repeat(group, List.of(read(group)));
        }
        assertThat(found).as(() -> "a write is lost: " + group).isEqualTo(expected);
        assertThat(wrongReplies.get(group)).as("a write was lost for a while").isNull();
        return ((List<?>) found).size();
    }

    private List<String> read(KeyGroup group) {
        return group.read(commands.contains("httl"));
    }

    @Override
    public void close() {
        stopped = true;
        try (mirror;
                router) {
            thread.join(40_000);
            for (RespClient client : mirrorDatabases) {
                client.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
