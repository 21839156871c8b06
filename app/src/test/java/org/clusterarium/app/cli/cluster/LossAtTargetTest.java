package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.HashSlot;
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

/** A master that gets keys evicts some, or its replica refuses them. No reply tells of that. */
@Tag("slow")
class LossAtTargetTest {
    /** Hash tags of the slots 0 and 1, which the first master has. */
    private static final String[] TAGS = {"{3560}", "{22179}"};

    private static final int KEYS_PER_SLOT = 150;

    private final Path folder;
    private final Commands commands;

    LossAtTargetTest(@TempDir Path folder) {
        this.folder = folder;
        commands = new Commands(folder);
    }

    private static String address(TestDeployment cluster, int server) {
        return cluster.addresses().get(server).hostAndPort();
    }

    private int reshard(TestDeployment cluster, String options) {
        return commands.execute(
                ("cluster reshard " + address(cluster, 0) + " --to " + address(cluster, 1) + " --yes " + options)
                        .split(" "));
    }

    private static void limitTarget(TestDeployment cluster, long roomBytes) {
        long used = InfoReply.of(cluster.send(1, "INFO")).number("used_memory").orElseThrow();
        cluster.send(
                1, "CONFIG", "SET", "maxmemory", Long.toString(used + roomBytes), "maxmemory-policy", "allkeys-lru");
    }

    /** The sets fit as they are at the source. The target stores them as hash tables, which are many times larger. */
    private static void fillWithSetsThatGrow(TestDeployment cluster) {
        for (String tag : TAGS) {
            for (int i = 0; i < KEYS_PER_SLOT; i++) {
                cluster.send(
                        0,
                        "SADD",
                        Stream.concat(
                                        Stream.of(tag + i),
                                        IntStream.range(0, 500).mapToObj(Integer::toString))
                                .toArray(String[]::new));
            }
        }
        cluster.send(1, "CONFIG", "SET", "set-max-intset-entries", "0");
        limitTarget(cluster, 1_000_000);
    }

    @ParameterizedTest
    @CsvSource({"REDIS_7,false", "REDIS_8_8,false", "REDIS_8_8,true", "VALKEY_9,false"})
    void aMoveStopsAfterThePartInWhichItsTargetEvictsKeys(TestServer server, boolean isAtomic) {
        try (TestDeployment cluster = TestDeployment.cluster(server, 3, 0, "--cluster-node-timeout", "15000")) {
            fillWithSetsThatGrow(cluster);

            assertThat(reshard(cluster, "--slot-ranges 0-9 --atomic=" + isAtomic))
                    .as(commands.said())
                    .isOne();

            assertThat(commands.said()).contains("[STOPPED]", address(cluster, 1) + " has evicted keys");
            assertThat(cluster.send(0, "CLUSTER", "COUNTKEYSINSLOT", "1")).isEqualTo(new NodeReply.Int(KEYS_PER_SLOT));
        }
    }

    @Test
    void aMoveOpensNoMoreSlotsAfterAnEvictionAndCountsAllEvictedKeys() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0, "--cluster-node-timeout", "15000")) {
            IntStream.range(0, 16_384)
                    .mapToObj(i -> "set" + i)
                    .filter(key -> HashSlot.of(key.getBytes(StandardCharsets.UTF_8)) < 512)
                    .forEach(key ->
                            cluster.send(0, "EVAL", "for i = 1, 500 do redis.call('SADD', KEYS[1], i) end", "1", key));
            cluster.send(0, "SETRANGE", "{bar}stays", "5000000", "x");
            cluster.send(1, "CONFIG", "SET", "set-max-intset-entries", "0");
            limitTarget(cluster, 3_000_000);

            assertThat(reshard(cluster, "--slot-ranges 0-511"))
                    .as(commands.said())
                    .isOne();

            long evicted =
                    InfoReply.of(cluster.send(1, "INFO")).number("evicted_keys").orElseThrow();
            assertThat(evicted).as(commands.said()).isBetween(1L, 80L);
            // the buffers of the connections that follow may evict a few more
            assertThat(Pattern.compile("at least (\\d+)")
                            .matcher(commands.said())
                            .results())
                    .isNotEmpty()
                    .allSatisfy(
                            count -> assertThat(Long.parseLong(count.group(1))).isBetween(evicted - 5, evicted));
        }
    }

    @Test
    void aResumedMoveNeedsConsentToEvictionsToo() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0, "--cluster-node-timeout", "15000")) {
            fillWithSetsThatGrow(cluster);
            cluster.send(1, "CONFIG", "SET", "maxmemory-policy", "noeviction");
            assertThat(reshard(cluster, "--slot-ranges 0-9"))
                    .as(commands.said())
                    .isOne();
            cluster.send(1, "CONFIG", "SET", "maxmemory-policy", "allkeys-lru");

            assertThat(commands.execute("cluster", "resume", address(cluster, 0)))
                    .as(commands.said())
                    .isOne();

            assertThat(commands.said()).contains("[STOPPED]", "has evicted keys");
        }
    }

    @Test
    void aMoveGoesOnIfEvictionsAreAccepted() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0, "--cluster-node-timeout", "15000")) {
            fillWithSetsThatGrow(cluster);
            // a move also stops if all keys of its sample are gone, so only the last keys may be too many
            limitTarget(cluster, 5_000_000);

            assertThat(reshard(cluster, "--slot-ranges 0-9 --evict"))
                    .as(commands.said())
                    .isZero();

            assertThat(InfoReply.of(cluster.send(1, "INFO"))
                            .number("evicted_keys")
                            .orElseThrow())
                    .isPositive();
            assertThat(cluster.send(0, "DBSIZE")).isEqualTo(new NodeReply.Int(0));
        }
    }

    @Test
    void aPlanThatPredictsEvictionsNeedsItsOwnOption() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            cluster.send(0, "SETRANGE", TAGS[0], "3000000", "x");
            limitTarget(cluster, 500_000);

            assertThat(reshard(cluster, "--slot-ranges 0-5400"))
                    .as(commands.said())
                    .isOne();

            assertThat(commands.err()).as(commands.said()).contains("would delete other keys", "--evict");
            assertThat(cluster.send(0, "DBSIZE")).isEqualTo(new NodeReply.Int(1));
        }
    }

    /** Server 3 is the replica of the first master. */
    private static TestDeployment withReplicaThatRefusesKeys() {
        TestDeployment cluster = TestDeployment.cluster(3, 1, "--cluster-node-timeout", "15000");
        cluster.server(3).kill();
        cluster.server(3)
                .startAgainWith(
                        "--rename-command", "RESTORE", "PUT", "--rename-command", "RESTORE-ASKING", "PUT-ASKING");
        Await.until("the replica follows", () -> cluster.send(3, "INFO").exact().contains("master_link_status:up"));
        return cluster;
    }

    @Test
    void anImportStopsAfterThePartThatAReplicaRefuses() throws Exception {
        try (TestDeployment cluster = withReplicaThatRefusesKeys();
                RedisProcess source = RedisProcess.start("--enable-debug-command", "yes");
                OperatorConnection connection = new OperatorConnection(source.address())) {
            connection.call(NodeCommand.of("DEBUG", "POPULATE", "5000"));

            assertThat(commands.execute(
                            "cluster",
                            "import",
                            address(cluster, 0),
                            "--from",
                            source.address().hostAndPort(),
                            "--yes"))
                    .as(commands.said())
                    .isOne();

            assertThat(commands.said()).contains("[STOPPED]", address(cluster, 3) + " has refused");
            assertThat(((NodeReply.Int) connection.call(NodeCommand.of("DBSIZE"))).value())
                    .isGreaterThan(4_000);
        }
    }

    @Test
    void aRestoreFailsIfAReplicaRefusesItsKeys() {
        try (TestDeployment cluster = withReplicaThatRefusesKeys()) {
            String backup = folder.resolve("backup").toString();
            cluster.send(0, "HSET", TAGS[0], "field", "value");
            assertThat(commands.execute("cluster", "backup", address(cluster, 0), backup))
                    .as(commands.said())
                    .isZero();
            cluster.send(0, "FLUSHALL");

            assertThat(commands.execute("cluster", "restore", backup, address(cluster, 0), "--yes"))
                    .as(commands.said())
                    .isOne();

            assertThat(commands.said())
                    .contains(address(cluster, 3) + " has refused")
                    .doesNotContain("[OK]");
        }
    }
}
