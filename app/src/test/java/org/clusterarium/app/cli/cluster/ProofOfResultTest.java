package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.LyingProxy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.OperatorConnection;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operation ends with [OK] only if the servers show its result. */
@Tag("slow")
class ProofOfResultTest {
    /** Hash tags of the slots 0 and 1, which the first master has. */
    private static final List<String> TAGS = List.of("{3560}", "{22179}");

    private static final int KEYS_PER_SLOT = 60;

    private final Path folder;
    private final Commands commands;

    ProofOfResultTest(@TempDir Path folder) {
        this.folder = folder;
        commands = new Commands(folder);
    }

    private static NodeReply send(NodeAddress server, String line) throws Exception {
        try (OperatorConnection connection = new OperatorConnection(server)) {
            return connection.call(NodeCommand.of((Object[]) line.split(" ")));
        }
    }

    private static void fill(NodeAddress server) throws Exception {
        for (String tag : TAGS) {
            for (int i = 0; i < KEYS_PER_SLOT; i++) {
                assertThat(send(server, "HSET " + tag + i + " number " + i).isOk())
                        .isTrue();
            }
        }
    }

    private static long keys(NodeAddress server) throws Exception {
        return ((NodeReply.Int) send(server, "DBSIZE")).value();
    }

    /** @param line with {0}, {1} … for the addresses */
    private int run(String line, List<NodeAddress> servers, List<String> more) {
        String filled = line;
        for (int i = 0; i < servers.size(); i++) {
            filled = filled.replace("{" + i + "}", servers.get(i).hostAndPort());
        }
        List<String> words = new ArrayList<>(List.of(filled.split(" ")));
        words.add("--yes");
        words.addAll(more);
        return commands.execute(words.toArray(String[]::new));
    }

    private int reshard(List<NodeAddress> servers, List<String> more) {
        return run("cluster reshard {0} --to {1} --slot-ranges 0-9", servers, more);
    }

    private void assertNotOkIfDropped(String dropped, String line, List<NodeAddress> servers) throws Exception {
        try (LyingProxy proxy = new LyingProxy(dropped)) {
            run(line, servers, proxy.before(servers));

            assertThat(proxy.dropped()).as(commands.said()).isPositive();
            assertThat(commands.said()).doesNotContain("[OK]");
        }
    }

    @ParameterizedTest
    @CsvSource({"REDIS_7,false", "REDIS_8_6,false", "REDIS_8_6,true", "VALKEY_9,false", "VALKEY_9,true"})
    void aMoveSaysWhatItHasCheckedAndLeavesNoTestKey(TestServer server, boolean isAtomic) throws Exception {
        try (TestDeployment cluster = TestDeployment.cluster(server, 3, 3)) {
            List<NodeAddress> servers = cluster.addresses();
            fill(servers.get(0));

            assertThat(reshard(servers, List.of("--atomic=" + isAtomic)))
                    .as(commands.said())
                    .isZero();

            assertThat(commands.out())
                    .contains(
                            "[OK] 10 slots with 120 keys moved",
                            "as many keys as the old ones had (120), and all keys that were looked up by name (120)",
                            "their replicas have refused no key");
            assertThat(keys(servers.get(1))).isEqualTo(120);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS_7, RESTORE-ASKING, cluster reshard {0} --to {1} --slot-ranges 0-9",
        "REDIS_7, CLUSTER SETSLOT \\d+ NODE, cluster reshard {0} --to {1} --slot-ranges 0-9",
        "REDIS_8_6, CLUSTER MIGRATION IMPORT, cluster reshard {0} --atomic --to {1} --slot-ranges 0-9",
        "VALKEY_9, CLUSTER MIGRATESLOTS, cluster reshard {0} --atomic --to {1} --slot-ranges 0-9",
        "REDIS_7, CONFIG SET, cluster set-config {0} maxmemory=1gb",
        "REDIS_7, CLUSTER REPLICATE, cluster replicate {0} {3} --master-id {2}",
        "REDIS_7, CLUSTER RESET, cluster remove-node {0} {3}"
    })
    void aDroppedCommandOfAClusterIsNoticed(TestServer server, String dropped, String line) throws Exception {
        try (TestDeployment cluster = TestDeployment.cluster(server, 3, line.contains("{3}") ? 1 : 0)) {
            fill(cluster.addresses().get(0));

            assertNotOkIfDropped(dropped, line, cluster.addresses());
        }
    }

    @Test
    void aSettingThatStopsWritesNeedsItsOwnOptionAndAFailedRewriteIsReported() throws Exception {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            List<NodeAddress> servers = cluster.addresses();

            assertThat(run("cluster set-config {0} maxmemory=1mb", servers, List.of()))
                    .isOne();
            assertThat(commands.err()).contains("--evict");
            assertThat(run("cluster set-config {0} min-replicas-to-write=1", servers, List.of()))
                    .isOne();
            assertThat(commands.err()).contains("--stop-writes");
            fill(servers.get(0));

            assertThat(run("cluster set-config {0} appendonly=yes", servers, List.of()))
                    .isZero();
            assertThat(commands.out())
                    .contains(
                            "[OK]",
                            "Not saved: CONFIG REWRITE needs a configuration file",
                            servers.get(2).hostAndPort());
            assertThat(cluster.send(0, "INFO", "persistence").exact())
                    .contains("aof_enabled:1", "aof_rewrite_in_progress:0");
        }
    }

    /** The preview does not know that the disk refuses snapshots. */
    @Test
    void aValueThatHarmsTheFirstMasterIsUndoneAndReachesNoOther() throws Exception {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0, "--stop-writes-on-bgsave-error", "yes")) {
            for (int i = 0; i < 3; i++) {
                int server = i;
                Files.createDirectories(
                        cluster.server(server).folder().resolve("dump.rdb").resolve("in-the-way"));
                cluster.send(server, "BGSAVE");
                Await.until(
                        "the snapshot has failed",
                        () -> cluster.send(server, "INFO").exact().contains("rdb_last_bgsave_status:err"));
            }
            String seed = cluster.addresses().getFirst().hostAndPort();

            assertThat(commands.execute("cluster", "set-config", seed, "save=3600 1", "--yes"))
                    .as(commands.said())
                    .isOne();

            assertThat(commands.said())
                    .contains("it refuses writes", "It has its old value again", "Nothing was changed");
            for (int i = 0; i < 3; i++) {
                assertThat(cluster.send(i, "CONFIG", "GET", "save")
                                .items()
                                .getLast()
                                .exact())
                        .isEmpty();
            }
        }
    }

    @Test
    void anImportThatWouldEvictKeysNeedsItsOwnOption() throws Exception {
        try (TestDeployment cluster =
                        TestDeployment.cluster(3, 0, "--maxmemory", "4mb", "--maxmemory-policy", "allkeys-lru");
                RedisProcess source = RedisProcess.start()) {
            send(source.address(), "SETRANGE large 20000000 x");
            List<NodeAddress> servers = List.of(cluster.addresses().getFirst(), source.address());

            assertThat(run("cluster import {0} --from {1}", servers, List.of())).isOne();

            assertThat(commands.said()).contains("would delete keys", "--evict");
            assertThat(keys(source.address())).isOne();
        }
    }

    /** The limit falls after the import has checked the room. */
    @Test
    void anImportStopsWhenAMasterEvictsKeys() throws Exception {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0, "--maxmemory-policy", "allkeys-lru");
                RedisProcess source = RedisProcess.start("--enable-debug-command", "yes")) {
            send(source.address(), "DEBUG POPULATE 5000");
            List<NodeAddress> servers = List.of(cluster.addresses().getFirst(), source.address());
            CompletableFuture<Integer> exit = CompletableFuture.supplyAsync(
                    () -> run("cluster import {0} --from {1} --throttle 200", servers, List.of()));
            Await.until(
                    "keys have arrived",
                    () -> cluster.send(1, "DBSIZE") instanceof NodeReply.Int keys && keys.value() > 0);
            cluster.send(1, "CONFIG", "SET", "maxmemory", "3mb");
            cluster.send(1, "SETRANGE", "c", "4000000", "x");
            assertThat(exit.get()).as(commands.said()).isOne();
            assertThat(commands.said())
                    .contains("[STOPPED]", cluster.addresses().get(1).hostAndPort() + " has evicted keys");
            long left = keys(source.address());
            assertThat(left).isGreaterThan(2_500);

            assertThat(run("cluster resume {0}", servers, List.of())).isOne();
            assertThat(commands.said()).contains("more keys could be lost");
            assertThat(keys(source.address())).isEqualTo(left);
        }
    }

    @Test
    void aDroppedImportIsNoticed() throws Exception {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RedisProcess source = RedisProcess.start()) {
            fill(source.address());
            List<NodeAddress> servers = new ArrayList<>(cluster.addresses());
            servers.add(source.address());

            assertNotOkIfDropped("MIGRATE", "cluster import {0} --from {3} --copy", servers);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SENTINEL SET, sentinel set {0} shop down-after-milliseconds 5000",
        "SENTINEL REMOVE, sentinel remove {0} shop",
        "SENTINEL RESET, sentinel reset {0}"
    })
    void aDroppedCommandOfASentinelIsNoticed(String dropped, String line) throws Exception {
        try (RedisProcess master = RedisProcess.start();
                RedisProcess sentinel = RedisProcess.startSentinel(Files.writeString(
                        folder.resolve("sentinel.conf"),
                        "sentinel monitor shop 127.0.0.1 " + master.address().port() + " 1\n"))) {
            Await.until("the Sentinel has watched for a while", () -> age(sentinel.address()) > 2_000);

            assertNotOkIfDropped(dropped, line, List.of(sentinel.address()));
        }
    }

    private static long age(NodeAddress sentinel) {
        try {
            return Long.parseLong(send(sentinel, "SENTINEL MASTER shop")
                    .fields()
                    .get("role-reported-time")
                    .exact());
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aTargetWithoutRestoreIsFoundBeforeAKeyMoves() throws Exception {
        try (TestDeployment cluster =
                TestDeployment.cluster(TestServer.REDIS_8_6, 3, 0, "--rename-command", "RESTORE", "PUT")) {
            fill(cluster.addresses().get(0));

            assertThat(reshard(cluster.addresses(), List.of("--atomic"))).isOne();
            assertThat(commands.said()).contains("does not take a test key", "Nothing was changed");
            assertThat(keys(cluster.addresses().get(0))).isEqualTo(120);
        }
    }

    @Test
    void aRollBackBringsKeysHomeFromASlotThatCannotBeCompleted() throws Exception {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0, "--cluster-node-timeout", "15000")) {
            List<NodeAddress> servers = cluster.addresses();
            IntStream.range(0, 1_000).forEach(i -> cluster.send(0, "SET", TAGS.getFirst() + i, "value"));
            CompletableFuture<Integer> move =
                    CompletableFuture.supplyAsync(() -> reshard(servers, List.of("--throttle", "50")));
            Await.until(
                    "keys have arrived",
                    () -> cluster.send(1, "DBSIZE") instanceof NodeReply.Int keys && keys.value() > 1);
            cluster.send(1, "CONFIG", "SET", "maxmemory", "1");
            assertThat(move.get()).as(commands.said()).isOne();

            assertThat(commands.execute("cluster", "resume", servers.getFirst().hostAndPort(), "--roll-back"))
                    .as(commands.said())
                    .isZero();

            assertThat(keys(servers.get(0))).isEqualTo(1_000);
            assertThat(cluster.send(0, "CLUSTER", "NODES").exact()).doesNotContain("->-");
        }
    }

    @Test
    void aFailoverToAReplicaThatLacksKeysNeedsItsOwnOption() throws Exception {
        try (TestDeployment cluster =
                TestDeployment.cluster(3, 1, "--cluster-node-timeout", "15000", "--maxmemory-policy", "allkeys-lru")) {
            List<NodeAddress> servers = cluster.addresses();
            fill(servers.get(0));
            Await.until(
                    "the replica has all keys", () -> cluster.send(3, "DBSIZE").equals(new NodeReply.Int(120)));
            cluster.send(3, "CONFIG", "SET", "replica-ignore-maxmemory", "no", "maxmemory", "1");
            Await.until(
                    "the replica has evicted them",
                    () -> cluster.send(3, "DBSIZE").equals(new NodeReply.Int(0)));
            cluster.send(3, "CONFIG", "SET", "maxmemory", "0");

            commands.execute("cluster", "check", servers.getFirst().hostAndPort());
            assertThat(commands.said()).contains("has only 0 of the 120 keys");
            assertThat(run("cluster failover {0} {3}", servers, List.of())).isOne();
            assertThat(commands.said()).contains("--lose-writes");
        }
    }

    @Test
    void replicasTakeAValueThatAsksForReplicas() throws Exception {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1)) {
            Await.until(
                    "the replica is online",
                    () -> pair.server(0).ask("INFO", "replication").contains("state=online"));

            assertThat(run("cluster set-config {0} min-replicas-to-write=1", pair.addresses(), List.of()))
                    .as(commands.said())
                    .isZero();

            assertThat(pair.server(1).ask("INFO", "replication")).contains("min_slaves_good_slaves");
        }
    }

    @Test
    void aValueThatMakesAMasterWantMoreReplicasIsUndone() throws Exception {
        try (TestDeployment cluster =
                TestDeployment.cluster(3, 3, "--min-replicas-max-lag", "0", "--min-replicas-to-write", "2")) {
            assertThat(run("cluster set-config {0} min-replicas-max-lag=10", cluster.addresses(), List.of()))
                    .isOne();

            assertThat(commands.said()).contains("it refuses writes", "It has its old value again");
            fill(cluster.addresses().getFirst());
        }
    }

    @Test
    void aReplicaOfValkey8GetsNoCommandOfASlotMigration() throws Exception {
        try (TestDeployment cluster =
                TestDeployment.cluster(TestServer.VALKEY_8, 3, 3, "--cluster-node-timeout", "15000")) {
            upgrade(cluster, 0, TestServer.VALKEY_9);
            upgrade(cluster, 1, TestServer.VALKEY_9);

            assertThat(reshard(cluster.addresses(), List.of()))
                    .as(commands.said())
                    .isZero();

            assertThat(cluster.send(4, "INFO", "stats").exact()).contains("unexpected_error_replies:0");
        }
    }

    /** The source would send this key as ZADD commands. */
    @Test
    void aTargetThatLacksACommandOfTheCopyGetsItsKeysByMigrate() throws Exception {
        try (TestDeployment cluster =
                TestDeployment.cluster(TestServer.REDIS_8_8, 3, 0, "--rename-command", "ZADD", "RANK")) {
            for (int i = 0; i < 600; i++) {
                cluster.send(0, "RANK", TAGS.getFirst(), Integer.toString(i), "member" + i);
            }

            assertThat(reshard(cluster.addresses(), List.of()))
                    .as(commands.said())
                    .isZero();

            assertThat(cluster.send(1, "ZCARD", TAGS.getFirst())).isEqualTo(new NodeReply.Int(600));
        }
    }

    @Test
    void aMoveToANewerServerSaysThatItCannotBeUndone() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8, 3, 0)) {
            upgrade(cluster, 1);

            assertThat(reshard(cluster.addresses(), List.of())).isZero();

            assertThat(commands.said()).contains("Cannot be undone", "cannot read keys of the newer");
        }
    }

    /** The proxy lets the test key seem to arrive. */
    @Test
    void aMoveStopsAfterItsFirstPartIfKeysAreLost() throws Exception {
        try (TestDeployment cluster =
                        TestDeployment.cluster(TestServer.REDIS_8_6, 3, 0, "--rename-command", "RESTORE", "PUT");
                LyingProxy proxy = new LyingProxy("RESTORE|DEL")) {
            fill(cluster.addresses().get(0));

            List<String> options = new ArrayList<>(proxy.before(cluster.addresses()));
            options.add("--atomic");
            assertThat(reshard(cluster.addresses(), options)).isOne();
            assertThat(commands.said()).contains("keys of type hash were lost").doesNotContain("[OK]");
            assertThat(keys(cluster.addresses().get(0))).isEqualTo(KEYS_PER_SLOT);

            String seed = cluster.addresses().getFirst().hostAndPort();
            for (String option : List.of("--dry-run", "--yes")) {
                assertThat(commands.execute("cluster", "resume", seed, option)).isOne();
                assertThat(commands.said()).contains("more keys could be lost");
            }
            commands.execute("cluster", "resume", seed, "--roll-back");
            assertThat(commands.said())
                    .contains("does not bring lost keys back")
                    .doesNotContain("[OK]");
        }
    }

    /** With the dump, the servers tell their formats. Without it, their versions prove nothing. */
    @ParameterizedTest
    @CsvSource({"nothing", "FUNCTION DUMP"})
    void aVersionFromTheFutureTurnsNoGuardOff(String dropped) throws Exception {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8, 3, 0);
                LyingProxy proxy = new LyingProxy(dropped)) {
            List<NodeAddress> servers = cluster.addresses();
            upgrade(cluster, 0);
            fill(servers.get(0));
            UnaryOperator<String> future = text -> text.replace("redis_version:8.6", "redis_version:9.9");

            assertThat(reshard(servers, List.of(proxy.before(servers.get(0), future))))
                    .isOne();

            assertThat(commands.said()).contains("(Redis 9.9.", "cannot read their format");
            assertThat(keys(servers.get(0))).isEqualTo(120);
        }
    }

    @Test
    void keysDoNotMoveToAMasterWhoseReplicaCannotReadThem() throws Exception {
        try (TestDeployment cluster =
                TestDeployment.cluster(TestServer.REDIS_8, 3, 3, "--cluster-node-timeout", "15000")) {
            upgrade(cluster, 0);
            upgrade(cluster, 1);
            fill(cluster.addresses().get(0));

            assertThat(reshard(cluster.addresses(), List.of())).isOne();

            assertThat(commands.said()).contains("would not reach the replica");
        }
    }

    private static void upgrade(TestDeployment cluster, int server) {
        upgrade(cluster, server, TestServer.REDIS_8_6);
    }

    private static void upgrade(TestDeployment cluster, int server, TestServer version) {
        cluster.server(server).kill();
        cluster.server(server).startAgain(version);
        Await.until(
                "the cluster is whole",
                () -> IntStream.range(0, cluster.addresses().size())
                        .allMatch(
                                i -> cluster.send(i, "CLUSTER", "INFO").exact().contains("cluster_state:ok")));
    }
}
