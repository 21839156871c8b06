package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The known defects of servers cost no data with the default method, or the move is refused, or its result is not verified. */
@Tag("slow")
class ServerDefectsTest {
    /** In slot 3300, which the first master owns. */
    private static final String TAG = "{b}";

    private static final int KEYS = 400;

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeEach
    void useOwnFolders() {
        commands = new Commands(folder);
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_8_8", "VALKEY_9"})
    void aStreamKeepsPendingMessagesThatWereTrimmed(TestServer server) {
        try (TestDeployment cluster = start(server, 0)) {
            String stream = TAG + "orders";
            for (int i = 1; i <= 2_000; i++) {
                cluster.send(0, "XADD", stream, i + "-0", "order", "" + i);
            }
            cluster.send(0, "XGROUP", "CREATE", stream, "shop", "0");
            cluster.send(0, "XREADGROUP", "GROUP", "shop", "ann", "COUNT", "4", "STREAMS", stream, ">");
            cluster.send(0, "XTRIM", stream, "MINID", "4");
            fill(cluster);

            assertThat(reshard(cluster, "--atomic", "--dry-run"))
                    .as(commands.said())
                    .isZero();
            assertThat(commands.out()).contains("forgets pending messages that were trimmed");
            assertThat(reshard(cluster, "--yes")).as(commands.said()).isZero();

            assertThat(commands.out()).contains("[OK]").doesNotContain("atomic");
            assertThat(cluster.send(1, "XPENDING", stream, "shop").items().getFirst())
                    .isEqualTo(new NodeReply.Int(4));
        }
    }

    @Test
    void redisKeepsTheWritesOfMsetex() {
        try (TestDeployment cluster = start(TestServer.REDIS_8_8, 0)) {
            fill(cluster);
            renew(cluster, 0, "old");
            assertThat(reshard(cluster, "--atomic", "--yes")).isOne();
            assertThat(commands.err()).contains("has run MSETEX", "Redis 8.8", "without --atomic");

            CompletableFuture<Integer> exit = reshardSlowly(cluster, "3300");
            Map<String, String> acknowledged = new HashMap<>();
            for (int i = 0; !exit.isDone(); i++) {
                if (renew(cluster, i % KEYS, "new" + i).isOk()) {
                    acknowledged.put(TAG + i % KEYS, "new" + i);
                }
            }

            assertThat(exit.join()).as(commands.said()).isZero();
            assertThat(acknowledged)
                    .isNotEmpty()
                    .allSatisfy((key, value) ->
                            assertThat(cluster.server(1).ask("GET", key)).isEqualTo(value));
        }
    }

    @Test
    void valkeyMovesNoSlotOnceItHasRunMsetex() {
        try (TestDeployment cluster = start(TestServer.VALKEY_9, 0)) {
            fill(cluster);
            renew(cluster, 0, "new");

            assertThat(reshard(cluster, "--yes")).isOne();
            assertThat(commands.err()).contains("has run MSETEX", "by both methods", "Valkey 9.1.5");
            assertThat(reshard(cluster, "--atomic", "--yes")).isOne();
            assertThat(commands.err()).contains("by both methods");
            assertThat(keys(cluster, 0)).isEqualTo(KEYS);
        }
    }

    @Test
    void msetexDuringAMoveStopsItAndLeavesItUnverified() {
        try (TestDeployment cluster = start(TestServer.VALKEY_9, 0)) {
            fill(cluster);
            CompletableFuture<Integer> exit = reshardSlowly(cluster, "3300-4999");
            cluster.send(0, "MSETEX", "1", "{bar}", "value", "EX", "3600");

            assertThat(exit.join()).as(commands.said()).isOne();
            assertThat(commands.said())
                    .contains("has run MSETEX while slots moved")
                    .doesNotContain("[OK]");
            assertThat(commands.execute("cluster", "resume", seed(cluster)))
                    .as(commands.said())
                    .isOne();
            assertThat(commands.err()).contains("CONFIG RESETSTAT", "--leave");

            cluster.send(0, "CONFIG", "RESETSTAT");
            assertThat(commands.execute("cluster", "resume", seed(cluster)))
                    .as(commands.said())
                    .isEqualTo(5);
            assertThat(commands.said())
                    .contains("Not verified", "has run MSETEX")
                    .doesNotContain("[OK]");
            assertThat(keys(cluster, 1)).isEqualTo(KEYS);
        }
    }

    @Test
    void aRepairClosesOpenSlotsDespiteMsetex() {
        try (TestDeployment cluster = start(TestServer.VALKEY_9, 0)) {
            fill(cluster);
            renew(cluster, 0, "new");
            cluster.send(
                    1,
                    "CLUSTER",
                    "SETSLOT",
                    "3300",
                    "IMPORTING",
                    cluster.server(0).ask("CLUSTER", "MYID"));
            cluster.send(
                    0,
                    "CLUSTER",
                    "SETSLOT",
                    "3300",
                    "MIGRATING",
                    cluster.server(1).ask("CLUSTER", "MYID"));
            NodeAddress target = cluster.addresses().get(1);
            cluster.send(0, "MIGRATE", target.host(), "" + target.port(), TAG + 1, "0", "5000");

            commands.execute("cluster", "fix", seed(cluster), "--yes");

            assertThat(commands.said())
                    .contains("Not verified", "has run MSETEX")
                    .doesNotContain("[OK] 1 slot");
            assertThat(keys(cluster, 1)).isEqualTo(KEYS);
            assertThat(cluster.server(0).ask("CLUSTER", "NODES")).doesNotContain("->-");
        }
    }

    @Test
    void aTargetThatLosesItsReplicaLosesNoKey() {
        try (TestDeployment cluster = start(TestServer.REDIS_8_8, 2)) {
            Await.until(
                    "the target has its replica",
                    () -> cluster.server(1).ask("INFO", "replication").contains("state=online"));
            cluster.send(1, "CONFIG", "SET", "min-replicas-to-write", "1");
            fill(cluster);
            assertThat(reshard(cluster, "--atomic", "--yes")).isOne();
            assertThat(commands.err()).contains("min-replicas-to-write", "takes the slot anyway");

            CompletableFuture<Integer> exit = reshardSlowly(cluster, "3300");
            cluster.server(3).kill();

            assertThat(exit.join()).as(commands.said()).isOne();
            assertThat(keys(cluster, 0) + keys(cluster, 1)).isEqualTo(KEYS);
            cluster.send(1, "CONFIG", "SET", "min-replicas-to-write", "0");
            commands.execute("cluster", "resume", seed(cluster));
            assertThat(keys(cluster, 1)).as(commands.said()).isEqualTo(KEYS);
        }
    }

    @Test
    void serversWithoutAtomicMigrationRefuseIt() {
        try (TestDeployment cluster = start(TestServer.REDIS_7, 0)) {
            assertThat(reshard(cluster, "--atomic", "--yes")).isOne();
            assertThat(commands.err()).contains("no atomic migration in common", seed(cluster));
        }
    }

    @ParameterizedTest
    @CsvSource({"REDIS_8_8, true", "REDIS_7, false"})
    void atomicMigrationIsProposedForAKeyThatBlocksLong(TestServer server, boolean isProposed) {
        try (TestDeployment cluster = start(server, 0)) {
            fill(cluster);
            assertThat(reshard(cluster, "--dry-run")).isZero();
            assertThat(commands.out()).doesNotContain("--atomic");

            cluster.send(0, "SETRANGE", TAG + "big", "300000000", "x");
            assertThat(reshard(cluster, "--dry-run")).as(commands.said()).isZero();
            assertThat(commands.out()).contains(TAG + "big");
            assertThat(commands.out().contains("--atomic")).as(commands.out()).isEqualTo(isProposed);
        }
    }

    private static TestDeployment start(TestServer server, int replicas) {
        return TestDeployment.cluster(server, 2, replicas, "--cluster-node-timeout", "15000");
    }

    private static void fill(TestDeployment cluster) {
        for (int i = 0; i < KEYS; i++) {
            cluster.send(0, "SET", TAG + i, "old");
        }
    }

    private static NodeReply renew(TestDeployment cluster, int key, String value) {
        return cluster.send(0, "MSETEX", "1", TAG + key, value, "EX", "3600");
    }

    private static long keys(TestDeployment cluster, int server) {
        return ((NodeReply.Int) cluster.send(server, "CLUSTER", "COUNTKEYSINSLOT", "3300")).value();
    }

    private static String seed(TestDeployment cluster) {
        return cluster.addresses().getFirst().hostAndPort();
    }

    private int reshard(TestDeployment cluster, String... options) {
        return reshardSlots(cluster, "3300", options);
    }

    private int reshardSlots(TestDeployment cluster, String slots, String... options) {
        String target = cluster.addresses().get(1).hostAndPort();
        return commands.execute(Stream.concat(
                        Stream.of("cluster", "reshard", seed(cluster), "--to", target, "--slot-ranges", slots),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    /** Returns when the first keys have arrived. The others need two seconds. */
    private CompletableFuture<Integer> reshardSlowly(TestDeployment cluster, String slots) {
        CompletableFuture<Integer> exit = CompletableFuture.supplyAsync(
                () -> reshardSlots(cluster, slots, "--throttle", "150", "--yes"), Thread::startVirtualThread);
        Await.until("keys arrive", () -> keys(cluster, 1) > 1 || exit.isDone());
        return exit;
    }
}
