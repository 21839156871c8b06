package org.clusterarium.app.engine.monitor.truth;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.truth.RealSite.Node;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.HashTags;
import org.clusterarium.testservers.Await;

/**
 * The truth about real servers. It reads and writes new keys at every server, whatever its role, and asks every Sentinel for its masters. It shares nothing with
 * the monitor but the parser of replies.
 */
final class RealWriter implements AutoCloseable {
    static final Duration GAP = Duration.ofMillis(50);
    static final String OK = "OK";
    static final String SILENT = "SILENT";
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /** What a server answers that is not the master. */
    static final Set<String> ELSEWHERE = Set.of("MOVED", "READONLY");

    private final RealSite site;
    private final List<Subject> subjects;
    private final Queue<Attempt> attempts = new ConcurrentLinkedQueue<>();
    private final Map<Subject, Node> masters = new ConcurrentHashMap<>();
    private final Map<Subject, Map<Node, Answer>> latest = new ConcurrentHashMap<>();
    private final Map<Subject, Set<Node>> followers = new HashMap<>();
    private final List<Thread> lanes = new CopyOnWriteArrayList<>();
    private final AtomicLong count = new AtomicLong();
    private volatile boolean isClosed;

    /** Keys that fare alike: a slot of a cluster with the shard that has it at first, or else a shard. */
    record Subject(int shard, int slot) {}

    /** Each part is {@link #OK}, {@link #SILENT} or the code of an error. A Sentinel answers both with the master that it names. */
    record Answer(String read, String write) {
        static final Answer SERVED = new Answer(OK, OK);
        static final Answer NONE = new Answer(SILENT, SILENT);

        boolean has(String code) {
            return read.equals(code) || write.equals(code);
        }

        @Override
        public String toString() {
            return read.equals(write) ? read : read + "/" + write;
        }
    }

    record Attempt(Subject subject, Node node, String key, long sentMicros, long answeredMicros, Answer answer) {}

    /** @param movedSlots beside the first slot of each shard */
    RealWriter(RealSite site, List<Subject> movedSlots) {
        this.site = site;
        subjects = Stream.concat(IntStream.range(0, site.shape.masters()).mapToObj(this::shard), movedSlots.stream())
                .toList();
        subjects.forEach(subject -> {
            masters.put(subject, site.servers(subject.shard()).getFirst());
            latest.put(subject, new ConcurrentHashMap<>());
        });
        site.members().forEach(this::add);
    }

    private Subject shard(int shard) {
        return new Subject(shard, site.firstSlot(shard));
    }

    /** The server that last began to accept writes. */
    Node master(int shard) {
        return master(shard(shard));
    }

    Node master(Subject subject) {
        return masters.get(subject);
    }

    /** Whether each subject has one master that serves, and all other servers send clients on. */
    boolean isCalm() {
        return subjects.stream().allMatch(subject -> {
            List<Answer> own = site.servers().stream()
                    .flatMap(server -> Stream.ofNullable(latest.get(subject).get(server)))
                    .filter(answer -> !ELSEWHERE.contains(answer.write()))
                    .toList();
            return own.equals(List.of(Answer.SERVED));
        });
    }

    /** Writes to one more server from now on. */
    void add(Node node) {
        List<Subject> own = subjects.stream()
                .filter(subject -> site.shape.isCluster() || node.isSentinel() || node.shard() == subject.shard())
                .toList();
        lanes.add(Thread.ofPlatform().daemon().start(() -> {
            try (PlainClient client = new PlainClient(node.address(), TIMEOUT)) {
                while (!isClosed) {
                    round(node, own, client).forEach(this::note);
                    LockSupport.parkNanos(GAP.toNanos());
                }
            }
        }));
    }

    /** The reads come first, because a paused write holds back all that follows it. */
    private List<Attempt> round(Node node, List<Subject> own, PlainClient client) {
        List<String> keys = own.stream()
                .map(subject -> count.incrementAndGet() + HashTags.of(subject.slot()))
                .toList();
        Stream<String> commands = node.isSentinel()
                ? own.stream().map(one -> "SENTINEL GET-MASTER-ADDR-BY-NAME " + RealSite.masterName(one.shard()))
                : Stream.concat(
                        keys.stream().map(key -> "GET " + key), keys.stream().map(key -> "SET " + key + " 1"));
        long sentMicros = RealPlay.nowMicros();
        List<String> codes =
                client.send(commands.toList()).stream().map(RealWriter::code).toList();
        long answeredMicros = RealPlay.nowMicros() + 1_000;
        int firstWrite = codes.size() - own.size();
        return IntStream.range(0, own.size())
                .mapToObj(i -> new Attempt(
                        own.get(i),
                        node,
                        keys.get(i),
                        sentMicros,
                        answeredMicros,
                        new Answer(codes.get(i), codes.get(firstWrite + i))))
                .toList();
    }

    private static String code(NodeReply reply) {
        return switch (reply) {
            case NodeReply.Unreachable _ -> SILENT;
            case NodeReply.Error error -> error.code();
            case NodeReply.Array address ->
                address.items().stream().map(NodeReply::exact).collect(Collectors.joining(":"));
            default -> OK;
        };
    }

    private synchronized void note(Attempt attempt) {
        attempts.add(attempt);
        latest.get(attempt.subject()).put(attempt.node(), attempt.answer());
        Set<Node> following = followers.computeIfAbsent(attempt.subject(), _ -> new HashSet<>());
        String write = attempt.answer().write();
        if (ELSEWHERE.contains(write)) {
            following.add(attempt.node());
        } else if (write.equals(OK)
                && (following.remove(attempt.node()) || following.contains(masters.get(attempt.subject())))) {
            masters.put(attempt.subject(), attempt.node());
        }
    }

    /** The attempts of each subject, those at one node in their order. */
    Map<Subject, List<Attempt>> attempts() {
        return attempts.stream()
                .collect(Collectors.groupingBy(Attempt::subject, LinkedHashMap::new, Collectors.toList()));
    }

    /** The keys that the masters hold now. */
    Set<String> readBack() {
        Set<String> keys = new HashSet<>();
        for (Node server : site.servers()) {
            if (!server.ask("INFO replication").exact().contains("role:slave")) {
                NodeReply reply = server.ask("KEYS *");
                if (!reply.isOk()) {
                    throw new IllegalStateException(server + " does not list its keys: " + reply.complaint());
                }
                reply.items().forEach(key -> keys.add(key.exact()));
            }
        }
        return keys;
    }

    @Override
    public void close() {
        isClosed = true;
        Await.until("the writer has ended", () -> lanes.stream().noneMatch(Thread::isAlive));
    }
}
