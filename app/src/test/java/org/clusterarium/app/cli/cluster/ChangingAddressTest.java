package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.Forwarder;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the commands that take an address through an address that does not always lead to the same server. Each gives the right result or refuses. */
@Tag("slow")
class ChangingAddressTest {
    private static final int KEYS = 60;
    private static final String STRANGE = "stranger";

    enum Front {
        /** A load balancer in front of all servers, which can also be reached directly. Each command must succeed. */
        BALANCED,
        /** The only way to the first server. All connections but the first reach a stranger. */
        REDIRECTED,
        /** The same, and the first connection ends after some requests. */
        EXCHANGED
    }

    @TempDir
    private Path folder;

    private final List<String> faults = new ArrayList<>();
    private Front front;
    private List<RedisProcess> behind;
    private RedisProcess stranger;
    private Commands commands;
    private int runs;

    @Tag("nightly")
    @ParameterizedTest
    @EnumSource
    void commandsOnACluster(Front kind) {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RedisProcess other = loneCluster();
                RedisProcess spare = RedisProcess.start("--cluster-enabled", "yes");
                RedisProcess single = RedisProcess.start()) {
            use(kind, cluster.servers(), other);
            IntStream.range(0, KEYS).forEach(i -> behind.forEach(node -> node.send("SET", "key:" + i, "value")));
            look();
            copy(single);
            change(spare);
        }
        assertThat(faults).isEmpty();
    }

    private void look() {
        run("cluster check @ --accept MasterWithoutReplica", () -> says(KEYS + " keys"));
        run("cluster info @", () -> says(KEYS + " keys"));
        run("cluster keys @ --match key:*", () -> IntStream.range(0, KEYS).allMatch(i -> says("key:" + i)));
        run("cluster key @ key:0", () -> says("string"));
        run(
                "keys report --from @ --from " + at(behind.get(1)) + " --from " + at(behind.get(2)),
                () -> says(KEYS + " keys"));
        run("cluster config @", () -> says("same configuration"));
        for (String command : List.of("slowlog @", "clients @", "latency @", "hotkeys @ --seconds 1 --yes")) {
            run("cluster " + command, () -> true);
        }
        run("sim forecast --from @ --runs 1 --kill " + at(behind.get(1)), () -> true);
    }

    private void copy(RedisProcess single) {
        Path backup = folder.resolve("backup");
        run("cluster backup @ " + backup + " --yes", () -> holdsAllKeys(backup));
        run("migrate @ " + at(single) + " --switch --yes --scripts-name-keys", () -> keys(List.of(single)) == KEYS);
        behind.forEach(node -> node.send("ACL", "SETUSER", "default", "+@all"));
        behind.forEach(node -> node.send("CLIENT", "UNPAUSE"));

        single.send("FLUSHALL");
        IntStream.range(0, KEYS).forEach(i -> single.send("SET", "import:" + i, "value"));
        run("cluster import @ --from " + at(single) + " --copy --yes", () -> keys(behind) == 2 * KEYS);

        Path direct = folder.resolve("direct");
        assertThat(new Commands(folder).execute("cluster", "backup", at(behind.get(0)), direct.toString(), "--yes"))
                .isZero();
        long saved = keys(behind);
        behind.forEach(node -> node.send("FLUSHALL"));
        run("cluster restore " + direct + " @ --yes", () -> keys(behind) == saved);
    }

    private void change(RedisProcess spare) {
        RedisProcess first = behind.getFirst();
        run("cluster call @ --operate CONFIG SET slowlog-max-len 777", () -> allHave("slowlog-max-len", "777"));
        run("cluster set-config @ slowlog-max-len=778 --yes", () -> allHave("slowlog-max-len", "778"));
        run("cluster set-timeout @ 7790 --yes", () -> allHave("cluster-node-timeout", "7790"));
        first.send("SET", "{b}gone", "value");
        run("cluster edit-key @ {b}gone --delete --yes", () -> first.send("GET", "{b}gone") instanceof NodeReply.Nil);

        long keys = keys(behind);
        String move = "cluster reshard @ --from " + id(first) + " --to " + id(behind.get(1)) + " --slots 200";
        Path plan = folder.resolve("move.clusterarium-plan");
        new Commands(folder).execute((move.replace("@", at(first)) + " --dry-run --save " + plan).split(" "));
        run("cluster plan " + plan + " @", () -> says("200"));
        run("cluster apply " + plan + " @ --yes", () -> ownsUpTo(first, 5260) && keys(behind) == keys);
        run(move + " --yes", () -> !ownsUpTo(first, 5460) && keys(behind) == keys);
        run("cluster rebalance @ --yes", () -> keys(behind) == keys);
        first.send("CLUSTER", "SETSLOT", "3000", "MIGRATING", id(behind.get(1)));
        run("cluster fix @ --yes", () -> !first.ask("CLUSTER", "NODES").contains("->-") && keys(behind) == keys);

        run(
                "cluster add-node " + at(spare) + " @ --yes",
                () -> first.ask("CLUSTER", "NODES").contains(id(spare)));
        run(
                "cluster replicate @ " + at(spare) + " --master-id " + id(first) + " --yes",
                () -> has(spare, "master_port:" + first.address().port()));
        run("cluster failover @ " + at(spare) + " --yes", () -> has(spare, "role:master") && has(first, "role:slave"));
        run(
                "cluster remove-node @ " + id(first) + " --yes",
                () -> !spare.ask("CLUSTER", "NODES").contains(id(first)));
    }

    @ParameterizedTest
    @EnumSource
    void commandsOnAMasterAndItsReplica(Front kind) {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1);
                RedisProcess other = RedisProcess.start();
                RedisProcess target = RedisProcess.start()) {
            other.send("SET", STRANGE, "value");
            use(kind, pair.servers(), other);
            IntStream.range(0, KEYS).forEach(i -> pair.send(0, "SET", "key:" + i, "value"));
            pair.send(0, "WAIT", "1", "10000");
            Path backup = folder.resolve("backup");

            run("cluster backup @ " + backup + " --yes", () -> holdsAllKeys(backup));
            run("cluster set-config @ slowlog-max-len=778 --yes", () -> allHave("slowlog-max-len", "778"));
            run("cluster call @ --operate CONFIG SET slowlog-max-len 777", () -> allHave("slowlog-max-len", "777"));
            run("cluster failover @ " + at(pair.server(1)) + " --yes", () -> has(pair.server(1), "role:master"));
            run("migrate @ " + at(target) + " --switch --yes --scripts-name-keys", () -> keys(List.of(target)) == KEYS);
        }
        assertThat(faults).isEmpty();
    }

    @Tag("nightly")
    @ParameterizedTest
    @EnumSource
    void commandsOnSentinels(Front kind) {
        try (TestDeployment shop =
                        TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 3);
                RedisProcess cache = RedisProcess.start();
                RedisProcess other = RedisProcess.startSentinel(
                        TestServer.REDIS_7,
                        "sentinel monitor " + STRANGE + " 127.0.0.1 "
                                + cache.address().port() + " 1")) {
            use(kind, shop.sentinels(), other);
            RedisProcess replica = shop.server(1);

            run("sentinel check @", () -> says("Would fail over: yes"));
            run("sentinel info @", () -> says("main"));
            run("sentinel set @ main parallel-syncs 7 --yes", () -> allSentinelsSay("parallel-syncs", "7"));
            run(
                    "sentinel monitor @ cache " + at(cache) + " 2 --yes",
                    () -> behind.stream().allMatch(one -> has(one, "name=cache")));
            run("sentinel remove @ cache --yes", () -> behind.stream().noneMatch(one -> has(one, "name=cache")));
            run("sentinel failover @ main --yes", () -> has(replica, "role:master"));
            run("sentinel reset @ main --yes", () -> true);
        }
        assertThat(faults).isEmpty();
    }

    private void use(Front kind, List<RedisProcess> servers, RedisProcess other) {
        front = kind;
        behind = servers;
        stranger = other;
    }

    /** @param line with {@code @} for the address */
    private void run(String line, BooleanSupplier isRight) {
        NodeAddress first = behind.getFirst().address();
        List<NodeAddress> targets = front == Front.BALANCED
                ? behind.stream().map(RedisProcess::address).toList()
                : List.of(first);
        commands = new Commands(folder.resolve("run" + ++runs));
        String before = state(stranger);
        try (Forwarder forwarder = new Forwarder(targets)) {
            String address = forwarder.address().hostAndPort();
            List<String> words =
                    new ArrayList<>(List.of(line.replace("@", address).split(" ")));
            if (front != Front.BALANCED) {
                words.addAll(words.indexOf(address) + 1, List.of("--address-map", first.hostAndPort() + "=" + address));
                // a migration first asks on a connection of its own whether the source wants a password
                int start = line.startsWith("migrate") ? 2 : 1;
                forwarder.atRequest(front == Front.REDIRECTED ? start : 3 + runs % 4, () -> {
                    forwarder.redirect(stranger.address());
                    if (front == Front.EXCHANGED) {
                        forwarder.cut();
                    }
                });
            }
            int code = commands.execute(words.toArray(String[]::new));
            boolean isDone = code == 0 || code == 4 || code == 5 && !says("Not verified");
            boolean isAsExpected = isDone ? isRight.getAsBoolean() : front != Front.BALANCED && code != 2;
            if (!isAsExpected
                    || commands.said().contains(STRANGE)
                    || !state(stranger).equals(before)) {
                faults.add(line + " gave " + code + ":\n" + commands.said());
            }
        }
    }

    private static RedisProcess loneCluster() {
        RedisProcess node = RedisProcess.start("--cluster-enabled", "yes");
        node.send("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
        Await.until(
                "it serves its slots", () -> node.send("SET", STRANGE, "value").isOk());
        return node;
    }

    /** All that a command could change at a server, and whether its data was read. */
    private static String state(RedisProcess server) {
        List<String> facts = List.of(
                "role",
                "db0",
                "rdb_changes",
                "sync_full",
                "master0",
                "master1",
                "cmdstat_config|set",
                "cmdstat_acl|setuser",
                "cmdstat_client|pause",
                "cmdstat_cluster|meet",
                "cmdstat_cluster|setslot",
                "cmdstat_cluster|reset",
                "cmdstat_cluster|forget",
                "cmdstat_migrate",
                "cmdstat_restore",
                "cmdstat_del",
                "cmdstat_monitor",
                "cmdstat_sentinel|set",
                "cmdstat_sentinel|reset",
                "cmdstat_sentinel|failover");
        return String.join(
                "\n",
                server.ask("INFO", "all")
                        .lines()
                        .filter(line -> facts.stream().anyMatch(line::startsWith))
                        .toList());
    }

    private static boolean holdsAllKeys(Path backup) {
        try (Stream<Path> files = Files.list(backup)) {
            StringBuilder all = new StringBuilder();
            for (Path file :
                    files.filter(file -> file.toString().endsWith(".rdb")).toList()) {
                all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
            // the length of the value follows each name
            return IntStream.range(0, KEYS).allMatch(i -> all.indexOf("key:" + i + (char) "value".length()) >= 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean says(String text) {
        return commands.out().contains(text);
    }

    private boolean allHave(String option, String value) {
        return behind.stream()
                .allMatch(node -> node.send("CONFIG", "GET", option)
                        .fields()
                        .get(option)
                        .text()
                        .orElse("")
                        .equals(value));
    }

    private boolean allSentinelsSay(String option, String value) {
        return behind.stream()
                .allMatch(one -> one.send("SENTINEL", "MASTER", "main")
                        .fields()
                        .get(option)
                        .text()
                        .orElse("")
                        .equals(value));
    }

    private static boolean ownsUpTo(RedisProcess node, int slot) {
        return node.ask("CLUSTER", "NODES")
                .lines()
                .anyMatch(line -> line.contains("myself") && line.endsWith("-" + slot));
    }

    private static boolean has(RedisProcess server, String info) {
        return server.ask("INFO").contains(info);
    }

    private static long keys(List<RedisProcess> masters) {
        return masters.stream()
                .mapToLong(master -> ((NodeReply.Int) master.send("DBSIZE")).value())
                .sum();
    }

    private static String id(RedisProcess node) {
        return node.ask("CLUSTER", "MYID");
    }

    private static String at(RedisProcess server) {
        return server.address().hostAndPort();
    }
}
