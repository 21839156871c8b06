package org.clusterarium.app.engine.monitor.survey;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.clusterarium.app.engine.connect.WorkGateway;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.investigate.ClientConnection;
import org.clusterarium.model.investigate.HotKey;
import org.clusterarium.model.investigate.HotKeySearch;
import org.clusterarium.model.investigate.HotKeys;
import org.clusterarium.model.investigate.KeyPositions;
import org.clusterarium.model.investigate.RequestSample;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Finds the keys that clients use most. This costs the servers time, so the connection must be in operate mode, and a person must have agreed. Blocks.
 */
final class HotKeyFinder {
    private static final NodeCommand GET = NodeCommand.of("HOTKEYS", "GET");
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final NodeCommand POLICY = NodeCommand.of("INFO", "memory");

    private static final NodeCommand TRACKED_KEYS = NodeCommand.of("CONFIG", "GET", "hotkeys-top-k");
    /** By default, Valkey reports the rates of the last second. */
    private static final Duration RATE_WINDOW = Duration.ofSeconds(1);

    private final NodeInvestigator questions;
    private final WorkGateway gateway;
    private final List<NodeAddress> nodes;

    HotKeyFinder(NodeInvestigator questions, WorkGateway gateway, List<NodeAddress> nodes) {
        this.questions = questions;
        this.gateway = gateway;
        this.nodes = nodes;
    }

    /** Returns the cheapest method that all servers support. */
    HotKeys.Method cheapestMethod() {
        Collection<List<NodeReply>> answers = questions.replies(nodes, List.of(GET, POLICY)).values().stream()
                .filter(replies -> replies.getFirst().answered())
                .toList();
        if (answers.stream().allMatch(replies -> HotKey.canBeMeasured(replies.getFirst()))) {
            return HotKeys.Method.HOTKEYS;
        }
        // with little traffic, the sample of a server can miss all keys
        if (answers.stream().anyMatch(replies -> !replies.getFirst().items().isEmpty()) && areKeysTracked()) {
            return HotKeys.Method.TRACKED;
        }
        boolean isFrequencyKnown = answers.stream()
                .allMatch(replies -> InfoReply.of(replies.getLast())
                        .text("maxmemory_policy")
                        .filter(policy -> policy.contains("lfu"))
                        .isPresent());
        return isFrequencyKnown ? HotKeys.Method.FREQUENCY : HotKeys.Method.MONITOR;
    }

    /** Asks for the setting, because a server that tracks no keys answers HOTKEYS GET as one without traffic does. */
    private boolean areKeysTracked() {
        return questions.replies(nodes, List.of(TRACKED_KEYS)).values().stream()
                .map(List::getFirst)
                .filter(NodeReply::answered)
                .allMatch(reply -> reply.parameter().orElse(0L) > 0);
    }

    HotKeys find(HotKeySearch search) {
        List<HotKey> keys = switch (search.way()) {
            case HOTKEYS -> findByHotKeysCommand(search);
            case TRACKED -> findByTrackedRates(search);
            case FREQUENCY -> findByLfuFrequency(search);
            case MONITOR -> findByMonitor(search);
        };
        return new HotKeys(search.way(), keys);
    }

    private List<HotKey> findByHotKeysCommand(HotKeySearch search) {
        List<NodeCommand> start = List.of(NodeCommand.of(
                "HOTKEYS",
                "START",
                "METRICS",
                "2",
                "CPU",
                "NET",
                "COUNT",
                HotKeys.MAX,
                // the server stops automatically if this program does not stop it
                "DURATION",
                search.most().toSeconds() + 1));
        Map<NodeAddress, List<NodeReply>> before = questions.replies(nodes, List.of(WireTraffic.QUESTION));
        Map<NodeAddress, List<NodeReply>> replies = questions.replies(nodes, start);
        // if another user has started HOTKEYS, that result is read
        replies.values().removeIf(reply -> reply.getFirst().complaint().contains("already in progress"));
        Set<NodeAddress> begun = questions.useful(start, replies).keySet();
        waitFor(search.most(), search);
        List<NodeAddress> counting = new ArrayList<>(nodes);
        replies.keySet().stream().filter(node -> !begun.contains(node)).forEach(counting::remove);
        List<HotKey> keys = new ArrayList<>();
        Map<NodeAddress, List<NodeReply>> counted = new LinkedHashMap<>(questions.ask(counting, List.of(GET)));
        Map<NodeAddress, List<NodeReply>> after = questions.replies(counting, List.of(WireTraffic.QUESTION));
        // leave out replicas that have served no read: they have only counted the writes of their master
        questions.replies(begun, List.of(NodeCommand.of("ROLE"))).forEach((node, role) -> {
            if (role.getFirst().items().contains(NodeReply.Text.of("slave"))
                    && reads(before, node) == reads(after, node)) {
                counted.remove(node);
            }
        });
        counted.forEach((node, reply) -> {
            List<HotKey> reported = HotKey.parse(node, reply.getFirst());
            long bytes = reported.stream().mapToLong(HotKey::networkBytes).sum();
            boolean areBytesOverstated = begun.contains(node)
                    && wire(before, node)
                            .overstatement(wire(after, node), bytes)
                            .isPresent();
            keys.addAll(
                    areBytesOverstated
                            ? reported.stream()
                                    .filter(key -> key.load() > 0)
                                    .map(HotKey::withoutNetworkBytes)
                                    .toList()
                            : reported);
        });
        questions.replies(begun, List.of(NodeCommand.of("HOTKEYS", "STOP"), NodeCommand.of("HOTKEYS", "RESET")));
        return keys;
    }

    private List<HotKey> findByTrackedRates(HotKeySearch search) {
        Map<NodeAddress, List<NodeReply>> windows = new LinkedHashMap<>();
        long left = search.most().dividedBy(RATE_WINDOW);
        do {
            waitFor(RATE_WINDOW, search);
            questions
                    .ask(nodes, List.of(GET))
                    .forEach((node, replies) -> windows.computeIfAbsent(node, _ -> new ArrayList<>())
                            .addAll(replies));
        } while (--left > 0 && !search.isStopped().getAsBoolean());
        return windows.entrySet().stream()
                .flatMap(node -> HotKey.ofRates(node.getKey(), node.getValue()).stream())
                .toList();
    }

    private static long reads(Map<NodeAddress, List<NodeReply>> replies, NodeAddress node) {
        InfoReply stats = InfoReply.of(
                replies.getOrDefault(node, List.of(new NodeReply.Nil())).getFirst());
        return stats.number("keyspace_hits").orElse(0)
                + stats.number("keyspace_misses").orElse(0);
    }

    private static WireTraffic wire(Map<NodeAddress, List<NodeReply>> replies, NodeAddress node) {
        return WireTraffic.of(
                replies.getOrDefault(node, List.of(new NodeReply.Nil())).getFirst());
    }

    /** Waits until the search is stopped or the time is over. */
    private static void waitFor(Duration time, HotKeySearch search) {
        long until = System.nanoTime() + time.toNanos();
        while (!search.isStopped().getAsBoolean() && System.nanoTime() < until) {
            LockSupport.parkNanos(STEP_NANOS);
        }
    }

    private List<HotKey> findByLfuFrequency(HotKeySearch search) {
        return onEach(NodeCommand.of("SCAN"), node -> {
            FrequencyScan scan = new FrequencyScan(gateway.forPolling(), node);
            NodeReply reply = scan.run(search.isStopped());
            return new Part(reply, scan.keys());
        });
    }

    private List<HotKey> findByMonitor(HotKeySearch search) {
        KeyPositions places = questions.ask(nodes.subList(0, 1), List.of(KeyPositions.QUESTION)).values().stream()
                .map(replies -> KeyPositions.parse(replies.getFirst()))
                .findFirst()
                .orElse(KeyPositions.NONE);
        Map<NodeAddress, List<ClientConnection>> clients = questions.connections();
        return onEach(NodeCommand.of("MONITOR"), node -> {
            RequestSample sample = new RequestSample(places, HotKeySearch.SAMPLE_SIZE);
            long began = System.nanoTime();
            NodeReply reply = gateway.monitor(
                    node,
                    search.most(),
                    (bytes, length) -> !search.isStopped().getAsBoolean() && sample.feed(bytes, length));
            return new Part(
                    reply,
                    HotKey.of(
                            node,
                            sample,
                            Duration.ofNanos(System.nanoTime() - began),
                            clients.getOrDefault(node, List.of())));
        });
    }

    /**
     * The hot keys of one node.
     *
     * @param reply shows whether the node ran the command
     */
    private record Part(NodeReply reply, List<HotKey> keys) {}

    private List<HotKey> onEach(NodeCommand question, Function<NodeAddress, Part> work) {
        Map<NodeAddress, List<NodeReply>> replies = new LinkedHashMap<>();
        List<HotKey> keys = new ArrayList<>();
        NodeQueries.each(
                        Time.REAL,
                        nodes,
                        node -> CompletableFuture.supplyAsync(() -> work.apply(node), Thread::startVirtualThread))
                .forEach((node, part) -> {
                    replies.put(node, List.of(part.reply()));
                    keys.addAll(part.keys());
                });
        questions.useful(List.of(question), replies);
        return keys;
    }

    /** Asks a node how often each of its keys is used. Blocks. Reads database 0, as {@code redis-cli --hotkeys} does. */
    static final class FrequencyScan {
        private static final String SCAN_COUNT = "500";
        /** After each batch, the scan pauses this many times as long as the batch took, to leave the server time for other clients. */
        private static final int REST = 4;

        private final ClusterGateway gateway;
        private final NodeAddress node;
        private final PriorityQueue<HotKey> hottest = new PriorityQueue<>(Comparator.comparingLong(HotKey::load));

        FrequencyScan(ClusterGateway gateway, NodeAddress node) {
            this.gateway = gateway;
            this.node = node;
        }

        /** Scans the keys. Returns the last reply, which is an error if the node refused the scan. */
        NodeReply run(BooleanSupplier isStopped) {
            String cursor = "0";
            NodeReply answer;
            do {
                long began = System.nanoTime();
                answer = gateway.ask(node, NodeCommand.of("SCAN", cursor, "COUNT", SCAN_COUNT));
                if (!(answer instanceof NodeReply.Array page && page.items().size() == 2)) {
                    return answer;
                }
                cursor = page.items().getFirst().name().orElse("0");
                rate(page.items().getLast().texts());
                LockSupport.parkNanos(REST * (System.nanoTime() - began));
            } while (!cursor.equals("0") && !isStopped.getAsBoolean());
            return answer;
        }

        private void rate(List<byte[]> names) {
            List<NodeCommand> questions = names.stream()
                    .map(name -> NodeCommand.ofKey("OBJECT FREQ", name))
                    .toList();
            List<NodeReply> frequencies =
                    gateway.sendAll(node, questions).toCompletableFuture().join();
            for (int i = 0; i < frequencies.size(); i++) {
                // keys that were deleted meanwhile have no frequency
                if (frequencies.get(i) instanceof NodeReply.Int frequency) {
                    hottest.add(HotKey.of(node, questions.get(i).text(2), frequency.value()));
                    if (hottest.size() > HotKeys.MAX) {
                        hottest.remove();
                    }
                }
            }
        }

        List<HotKey> keys() {
            return new ArrayList<>(hottest);
        }
    }
}
