package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.HashTags;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.RespClient;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.DelayProxy;
import org.clusterarium.testservers.FreePorts;

/** The folder and the servers of one run of {@link BreadthBenchmark}. With a delay, each server announces a proxy, so that all clients and replicas go through it. */
final class BreadthSite implements AutoCloseable {
    private static final String PASSWORD = "password-of-the-benchmark";
    private static final int BUS_OFFSET = 10_000;
    private static final int VALUE_BYTES = 100;
    private static final int WAIT_SECONDS = 300;
    private static final String LETTERS = new SplittableRandom(1)
            .ints(1 << 16, 'a', 'z' + 1)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString();

    final Path folder;
    private final Duration delay;
    private final List<CliNode> nodes = new ArrayList<>();
    private final List<DelayProxy> proxies = new ArrayList<>();

    /** How a cluster is laid out. Each master has one replica, and each host two servers. */
    enum Layout {
        USUAL,
        /** The masters take turns with the slots. */
        SCATTERED,
        /** Each replica is on the host of its master. */
        CROWDED
    }

    /** @param announced where clients reach it */
    record Server(CliNode node, NodeAddress announced) {
        String address() {
            return announced.hostAndPort();
        }
    }

    BreadthSite(Path folder, Duration delay) {
        this.folder = folder;
        this.delay = delay;
    }

    /** Runs the program. The words are split at spaces, and files are named relative to the folder. */
    Measured program(String words) throws IOException {
        return run(BuiltProgram.path().toString(), words);
    }

    Measured programUntil(String text, String words) throws IOException {
        return Measured.until(text, command(BuiltProgram.path().toString(), words), folder, variables());
    }

    Measured run(String program, String words) throws IOException {
        return Measured.of(command(program, words), folder, variables());
    }

    Measured redisCli(String words) throws IOException {
        return run(CliNode.Kind.REDIS_SERVER.cli(), "--cluster " + words).endingWith(0);
    }

    private static Map<String, String> variables() {
        return Map.of("REDISCLI_AUTH", PASSWORD);
    }

    private static List<String> command(String program, String words) {
        return Stream.concat(Stream.of(program), Stream.of(words.split(" ", -1)))
                .toList();
    }

    /** The address of a host, counted from 0. */
    static String host(int number) {
        return "127.0.0." + (11 + number);
    }

    /** Starts an empty server for a cluster on each of these hosts. */
    List<Server> emptyNodes(IntStream hosts) throws IOException {
        List<Server> started = new ArrayList<>();
        for (int host : hosts.toArray()) {
            started.add(launch(host(host), "yes"));
        }
        started.forEach(server -> server.node().awaitAnswer());
        return started;
    }

    /** Starts a server outside any cluster, with so many strings. */
    Server standalone(int keys) throws IOException {
        Server server = launch("127.0.0.1", "no");
        server.node().awaitAnswer();
        fill(server, SlotSet.ALL, keys);
        return server;
    }

    private Server launch(String host, String clusterEnabled) throws IOException {
        int port = FreePorts.next(2);
        NodeAddress announced = NodeAddress.of(host, delay.isZero() ? port : port + 1);
        String directives = """
                bind 127.0.0.1 {host}
                bind-source-addr {host}
                save ""
                repl-diskless-sync-delay 0
                requirepass {password}
                masterauth {password}
                cluster-enabled {cluster}
                cluster-port {bus}
                cluster-announce-ip {host}
                cluster-announce-port {port}
                replica-announce-ip {host}
                replica-announce-port {port}
                """.replace("127.0.0.1 {host}", host.equals("127.0.0.1") ? host : "127.0.0.1 " + host)
                .replace("{host}", host)
                .replace("{password}", PASSWORD)
                .replace("{cluster}", clusterEnabled)
                .replace("{bus}", Integer.toString(announced.port() + BUS_OFFSET))
                .replace("{port}", Integer.toString(announced.port()));
        CliNode node = CliNode.launch(CliNode.Kind.REDIS_SERVER, port, folder, directives, PASSWORD);
        nodes.add(node);
        if (!delay.isZero()) {
            proxies.add(new DelayProxy(announced, NodeAddress.of(host, port), delay).sparingMigrate());
        }
        return new Server(node, announced);
    }

    /** Starts a cluster with so many strings, and returns its masters and then their replicas. Master 0 is on host 0, and so on. */
    List<Server> cluster(int size, Layout layout, int keys) throws IOException {
        int masters = size / 2;
        int shift = layout == Layout.CROWDED ? 0 : 1;
        List<Server> all = emptyNodes(IntStream.range(0, size).map(i -> (i < masters ? i : i + shift) % masters));
        IntFunction<SlotSet> slots = master -> layout == Layout.SCATTERED
                ? LargeInputs.scatteredSlots(master, masters)
                : SlotSet.ofSlots(
                        IntStream.range(master * HashSlot.COUNT / masters, (master + 1) * HashSlot.COUNT / masters)
                                .boxed()
                                .toList());
        for (int i = 0; i < size; i++) {
            CliNode node = all.get(i).node();
            ask(node, "CLUSTER", "SET-CONFIG-EPOCH", Integer.toString(i + 1));
            if (i < masters) {
                ask(
                        node,
                        Stream.concat(
                                        Stream.of("CLUSTER", "ADDSLOTS"),
                                        slots.apply(i).stream().mapToObj(Integer::toString))
                                .toArray(String[]::new));
            }
            meet(all.get(i), all.subList(0, i));
        }
        awaitAgreement(all, 0);
        for (int i = 0; i < masters; i++) {
            fill(all.get(i), slots.apply(i), keys);
            ask(
                    all.get(masters + i).node(),
                    "CLUSTER",
                    "REPLICATE",
                    all.get(i).node().id());
        }
        all.subList(masters, size).forEach(BreadthSite::awaitSync);
        // gossip does not tell roles, so that each node would wait for a message of each replica
        all.subList(masters, size).forEach(replica -> meet(replica, all));
        awaitAgreement(all, masters);
        return all;
    }

    private static void meet(Server server, List<Server> others) {
        for (Server other : others) {
            ask(
                    server.node(),
                    "CLUSTER",
                    "MEET",
                    other.announced().host(),
                    Integer.toString(other.announced().port()));
        }
    }

    static void ask(CliNode node, String... command) {
        assertThat(node.ask(command)).isEqualTo("OK");
    }

    /** Waits until each of these servers calls the cluster ok, and knows all others and so many replicas. */
    static void awaitAgreement(List<Server> all, int replicas) {
        Await.until(
                "all agree",
                WAIT_SECONDS,
                () -> all.stream().allMatch(server -> {
                    List<String> known = server.node()
                            .ask("CLUSTER", "NODES")
                            .lines()
                            .filter(line -> line.contains(" connected") && !line.contains("handshake"))
                            .toList();
                    return known.size() == all.size()
                            && known.stream()
                                            .filter(line -> line.contains("slave "))
                                            .count()
                                    == replicas
                            && server.node().clusterIsOk();
                }));
    }

    static void awaitSync(Server replica) {
        Await.until(
                replica.address() + " is in sync",
                WAIT_SECONDS,
                () -> replica.node()
                        .field("master_link_status", "INFO", "replication")
                        .equals("up"));
    }

    /** Writes this server's part of the keys, which are spread evenly over all slots. The values are random, because a server would compress others to nothing. */
    private static void fill(Server server, SlotSet slots, int keys) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        try (RespClient client = new RespClient(server.node().port(), PASSWORD)) {
            for (int slot : slots.stream().filter(slot -> slot < keys).toArray()) {
                List<String> command = new ArrayList<>(List.of("MSET"));
                for (int key = slot; key < keys; key += HashSlot.COUNT) {
                    command.add("key:" + HashTags.of(slot) + key);
                    int from = random.nextInt(LETTERS.length() - VALUE_BYTES);
                    command.add(LETTERS.substring(from, from + VALUE_BYTES));
                }
                assertThat(client.call(command)).isEqualTo("OK");
            }
        }
    }

    @Override
    public void close() {
        nodes.forEach(CliNode::close);
        proxies.forEach(DelayProxy::close);
    }
}
