package org.clusterarium.app.support;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/**
 * Masters that move slots by themselves, for machines that have no server that can: they answer as {@code cluster_asm.c} of Redis 8.4 and
 * {@code cluster_migrateslots.c} of Valkey 9.0 do, keep owners and tasks, and hear of new owners a moment later than the one who takes them.
 * A task goes on by one state each time that somebody asks for it.
 */
public final class MigratingCluster implements AutoCloseable {
    private static final List<String> COPY_COMMANDS = List.of(
            "SET", "RPUSH", "SADD", "ZADD", "HMSET", "HPEXPIREAT", "XADD", "XSETID", "XGROUP", "XCLAIM", "PEXPIREAT");

    /** Whose commands they know. */
    public enum Kind {
        /** CLUSTER MIGRATION, sent to the destination. */
        REDIS,
        /** CLUSTER MIGRATESLOTS, sent to the source. */
        VALKEY
    }

    /** Keys of every slot. */
    public static final int KEYS_PER_SLOT = 3;

    private static final List<String> IMPORTING = List.of(
            "none", "connecting", "accumulate-buffer", "streaming-buffer", "wait-stream-eof", "takeover", "completed");
    private static final List<String> EXPORTING =
            List.of("connecting", "waiting-to-snapshot", "snapshotting", "replicating", "failover-granted", "success");
    private static final List<String> CHANGES = List.of(
            "MIGRATION IMPORT ",
            "MIGRATION CANCEL ",
            "MIGRATESLOTS ",
            "CANCELSLOTMIGRATIONS",
            "SETSLOT ",
            "ADDSLOTS",
            "DELSLOTS");
    /** In it a task is held. */
    private static final int SENDING = 2;

    private final Kind kind;
    private final List<Node> nodes = new ArrayList<>();
    private boolean held;
    private String trouble = "";
    private String troubleOfTarget = "";
    private int made;

    public MigratingCluster(Kind kind, int masters) {
        this.kind = kind;
        for (int i = 0; i < masters; i++) {
            nodes.add(new Node(i));
        }
        int share = 16_384 / masters;
        for (Node node : nodes) {
            for (int i = 0; i < masters; i++) {
                int last = i == masters - 1 ? 16_383 : (i + 1) * share - 1;
                node.owned.add(SlotSet.of(new SlotRange(i * share, last)));
            }
        }
    }

    private static final class Task {
        private final String name;
        private final Node source;
        private final Node target;
        private final SlotSet slots;
        private final String ranges;
        private int stage;
        private String end = "";
        private String message = "";
        private String messageOfTarget = "";
        private int retries;

        Task(String name, Node source, Node target, String ranges) {
            this.name = name;
            this.source = source;
            this.target = target;
            this.ranges = ranges;
            this.slots = SlotSet.ofRanges(java.util.Arrays.stream(ranges.split(" "))
                    .map(range ->
                            new SlotRange(Integer.parseInt(range.split("-")[0]), Integer.parseInt(range.split("-")[1])))
                    .toList());
        }

        boolean isActive() {
            return end.isEmpty();
        }
    }

    private final class Node {
        private final int index;
        private final String id;
        private final RespServer server;
        private final List<SlotSet> owned = new ArrayList<>();
        private final List<Task> tasks = new ArrayList<>();
        private final List<Runnable> news = new ArrayList<>();
        private final List<String> changes = new ArrayList<>();

        Node(int index) {
            this.index = index;
            this.id = Integer.toHexString(10 + index).repeat(40);
            this.server = new RespServer(() -> this::answer);
        }

        private Object answer(List<String> words) {
            synchronized (MigratingCluster.this) {
                String all = String.join(" ", words).toUpperCase(Locale.ROOT);
                if (all.startsWith("CLUSTER ")) {
                    return cluster(words, all.substring("CLUSTER ".length()));
                }
                if (all.startsWith("COMMAND INFO ")) {
                    return words.subList(2, words.size()).stream()
                            .map(this::known)
                            .toList();
                }
                return switch (words.get(0).toUpperCase(Locale.ROOT)) {
                    case "INFO" -> info();
                    case "CONFIG" -> List.of();
                    case "TYPE" -> new RespServer.Status(has(words.get(1)) ? "string" : "none");
                    case "PTTL" -> has(words.get(1)) ? -1 : -2;
                    case "PING" -> new RespServer.Status("PONG");
                    default -> new RespServer.Failure("ERR unknown command '" + words.get(0) + "'");
                };
            }
        }

        private boolean has(String key) {
            return owned.get(index).contains(HashSlot.of(key.getBytes(StandardCharsets.UTF_8)));
        }

        private List<String> keysIn(int slot, int most) {
            String tag = IntStream.iterate(0, number -> number + 1)
                    .mapToObj(Integer::toString)
                    .filter(number -> HashSlot.of(number.getBytes(StandardCharsets.UTF_8)) == slot)
                    .findFirst()
                    .orElseThrow();
            return IntStream.range(0, Math.min(most, KEYS_PER_SLOT))
                    .mapToObj(number -> "{" + tag + "}" + number)
                    .filter(this::has)
                    .toList();
        }

        private Object known(String name) {
            String ours = kind == Kind.REDIS ? "cluster|migration" : "cluster|migrateslots";
            boolean isListed = name.equals(ours) || name.equals("cluster") || COPY_COMMANDS.contains(name);
            return isListed ? List.of(name, -4, List.of(), 0, 0, 0) : null;
        }

        private String info() {
            long arriving = kind == Kind.REDIS
                    ? tasks.stream()
                            .filter(task -> task.target == this && task.isActive() && task.stage >= SENDING)
                            .mapToLong(task -> task.slots.size())
                            .sum()
                    : 0;
            return "# Server\r\nredis_version:9.9.9\r\nredis_mode:cluster\r\nrole:master\r\nused_memory:1000000\r\nmaxmemory:0\r\n# Keyspace\r\ndb0:keys="
                    + (owned.get(index).size() * (long) KEYS_PER_SLOT + arriving) + ",expires=0,avg_ttl=0\r\n";
        }

        private Object cluster(List<String> words, String rest) {
            if (rest.equals("NODES")) {
                String view = view();
                news.forEach(Runnable::run);
                news.clear();
                return view;
            }
            if (rest.equals("INFO")) {
                return "cluster_state:ok\r\ncluster_current_epoch:" + nodes.size() + "\r\n";
            }
            if (rest.startsWith("COUNTKEYSINSLOT ")) {
                return owned.get(index).contains(Integer.parseInt(words.get(2))) ? KEYS_PER_SLOT : 0;
            }
            if (rest.startsWith("GETKEYSINSLOT ")) {
                return keysIn(Integer.parseInt(words.get(2)), Integer.parseInt(words.get(3)));
            }
            boolean pulls = kind == Kind.REDIS;
            if (rest.startsWith("MIGRATION STATUS") && pulls || rest.equals("GETSLOTMIGRATIONS") && !pulls) {
                List<Object> told = tasks.stream()
                        .<Object>map(task -> pulls ? pulled(task) : pushed(task))
                        .toList();
                List.copyOf(tasks).forEach(MigratingCluster.this::proceed);
                return told;
            }
            if (CHANGES.stream().anyMatch(rest::startsWith)) {
                changes.add(rest.split(" ")[0] + (pulls ? " " + rest.split(" ")[1] : ""));
            }
            if (rest.startsWith("MIGRATION IMPORT ") && pulls) {
                return begin(owner(words.get(3)), this, words.subList(3, words.size()));
            }
            if (rest.startsWith("MIGRATION CANCEL ID ") && pulls) {
                return cancel(task -> task.name.equals(words.get(4))) ? 1 : 0;
            }
            if (rest.startsWith("MIGRATESLOTS ") && !pulls) {
                Node target = nodes.stream()
                        .filter(node -> node.id.equals(words.getLast()))
                        .findFirst()
                        .orElseThrow();
                return begin(this, target, words.subList(3, words.size() - 2));
            }
            if (rest.equals("CANCELSLOTMIGRATIONS") && !pulls) {
                return cancel(task -> task.source == this)
                        ? new RespServer.Status("OK")
                        : new RespServer.Failure("ERR No migrations ongoing");
            }
            return new RespServer.Failure("ERR unknown subcommand '" + words.get(1) + "'. Try CLUSTER HELP.");
        }

        private Node owner(String slot) {
            int first = Integer.parseInt(slot);
            return nodes.stream()
                    .filter(node -> owned.get(node.index).contains(first))
                    .findFirst()
                    .orElseThrow();
        }

        private Object begin(Node source, Node target, List<String> ends) {
            if (source == target) {
                return new RespServer.Failure("ERR this node is already the owner of the slot range");
            }
            if (kind == Kind.REDIS && target.tasks.stream().anyMatch(Task::isActive)) {
                return new RespServer.Failure("ERR another ASM task is already in progress");
            }
            String ranges = IntStream.range(0, ends.size() / 2)
                    .mapToObj(i -> ends.get(2 * i) + "-" + ends.get(2 * i + 1))
                    .collect(Collectors.joining(" "));
            Task task = new Task(String.format("%040x", ++made), source, target, ranges);
            source.tasks.addFirst(task);
            target.tasks.addFirst(task);
            return kind == Kind.REDIS ? task.name : new RespServer.Status("OK");
        }

        private boolean cancel(java.util.function.Predicate<Task> which) {
            Optional<Task> found = tasks.stream()
                    .filter(task -> task.isActive() && which.test(task))
                    .findFirst();
            found.ifPresent(task -> {
                task.end = kind == Kind.REDIS ? "canceled" : "cancelled";
                task.message = kind == Kind.REDIS ? "Cancelled due to user request" : "";
            });
            return found.isPresent();
        }

        private String view() {
            return nodes.stream()
                    .map(node -> node.id + " 127.0.0.1:" + node.server.address().port() + "@"
                            + (node.server.address().port() % 50_000 + 10_000)
                            + (node == this ? " myself,master" : " master")
                            + " - 0 0 " + (node.index + 1) + " connected"
                            + owned.get(node.index).ranges().stream()
                                    .map(range -> " " + range.first() + "-" + range.last())
                                    .collect(Collectors.joining()))
                    .collect(Collectors.joining("\n", "", "\n"));
        }

        private void learn(SlotSet slots, Node owner) {
            owned.replaceAll(old -> old.minus(slots));
            owned.set(owner.index, owned.get(owner.index).plus(slots));
        }

        private List<Object> pulled(Task task) {
            boolean imports = task.target == this;
            String state = task.isActive() ? task.message.isEmpty() ? IMPORTING.get(task.stage) : "failed" : task.end;
            return List.of(
                    "id",
                    task.name,
                    "slots",
                    task.ranges,
                    "source",
                    task.source.id,
                    "dest",
                    task.target.id,
                    "operation",
                    imports ? "import" : "migrate",
                    "state",
                    state,
                    "last_error",
                    task.message,
                    "retries",
                    task.retries,
                    "create_time",
                    1_754_870_400_000L,
                    "start_time",
                    1_754_870_400_000L,
                    "end_time",
                    -1,
                    "write_pause_ms",
                    0);
        }

        private List<Object> pushed(Task task) {
            return List.of(
                    "name",
                    task.name,
                    "operation",
                    task.source == this ? "EXPORT" : "IMPORT",
                    "slot_ranges",
                    task.ranges,
                    "target_node",
                    task.target.id,
                    "source_node",
                    task.source.id,
                    "create_time",
                    1_754_870_400,
                    "last_update_time",
                    1_754_870_400,
                    "last_ack_time",
                    1_754_870_400,
                    "state",
                    task.isActive() ? EXPORTING.get(task.stage) : task.end,
                    "message",
                    task.source == this ? task.message : task.messageOfTarget,
                    "cow_size",
                    0);
        }
    }

    private void proceed(Task task) {
        if (!task.isActive() || held && task.stage >= SENDING) {
            return;
        }
        if (!trouble.isEmpty() && task.stage >= SENDING) {
            task.message = trouble;
            task.messageOfTarget = troubleOfTarget;
            task.retries++;
            task.end = kind == Kind.REDIS ? "" : "failed";
            return;
        }
        List<String> stages = kind == Kind.REDIS ? IMPORTING : EXPORTING;
        task.stage++;
        if (task.stage == stages.size() - 1) {
            task.end = stages.getLast();
            task.target.learn(task.slots, task.target);
            nodes.stream()
                    .filter(node -> node != task.target)
                    .forEach(node -> node.news.add(() -> node.learn(task.slots, task.target)));
        }
    }

    public List<NodeAddress> addresses() {
        return nodes.stream().map(node -> node.server.address()).toList();
    }

    public String id(int node) {
        return nodes.get(node).id;
    }

    /** Commands that change something and have come to the node, such as {@code MIGRATION IMPORT}. */
    public synchronized List<String> changes(int node) {
        return List.copyOf(nodes.get(node).changes);
    }

    /** Slots of a node as it sees them itself. */
    public synchronized int slots(int node) {
        return nodes.get(node).owned.get(node).size();
    }

    /** Whether tasks stay where they send keys. */
    public synchronized void hold(boolean wanted) {
        held = wanted;
    }

    /** Whether a task of the node sends keys. */
    public synchronized boolean sends(int node) {
        return nodes.get(node).tasks.stream().anyMatch(task -> task.isActive() && task.stage == SENDING);
    }

    /** From now on tasks fail so, until it is empty. */
    public synchronized void fail(String message, String ofTarget) {
        trouble = message;
        troubleOfTarget = ofTarget;
    }

    /** The tasks of a node are gone, as after its restart: its keys are not, and its slots are its own. */
    public synchronized void forget(int node) {
        List<Task> gone = List.copyOf(nodes.get(node).tasks);
        nodes.forEach(one -> one.tasks.removeAll(gone));
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.server.close());
    }
}
