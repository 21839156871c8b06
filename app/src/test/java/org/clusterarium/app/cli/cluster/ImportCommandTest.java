package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An import that stops, and is carried on by another command. */
@Execution(ExecutionMode.CONCURRENT)
class ImportCommandTest {
    @TempDir
    private Path folder;

    @Test
    void anImportThatMetAKeyGoesOnOverItWithTheLoginOfItsSource() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                RedisProcess source = RedisProcess.start();
                ServerGateway admin =
                        new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            String seed = cluster.server(0).address().hostAndPort();
            cluster.send(1, "SET", "key", "of the cluster");
            for (NodeCommand command : new NodeCommand[] {
                NodeCommand.of("SET", "key", "of the source"),
                NodeCommand.of("CONFIG", "SET", "requirepass", "of-the-source-alone")
            }) {
                assertThat(admin.send(source.address(), command)
                                .toCompletableFuture()
                                .join())
                        .isEqualTo(NodeReply.Text.of("OK"));
            }
            commands.set("CLUSTERARIUM_FROM_AUTH", "of-the-source-alone");
            assertThat(commands.execute(
                            "cluster",
                            "import",
                            seed,
                            "--from",
                            source.address().hostAndPort(),
                            "--yes"))
                    .isEqualTo(1);
            assertThat(commands.out())
                    .contains("cluster resume --replace", "--leave")
                    .doesNotContain("--roll-back");
            assertThat(commands.execute("cluster", "resume", seed, "--roll-back"))
                    .as("there is no way back, and the import stays open")
                    .isEqualTo(1);

            assertThat(commands.execute("cluster", "resume", seed, "--replace"))
                    .as(commands.said())
                    .isZero();
            assertThat(cluster.send(1, "GET", "key").text()).contains("of the source");
        }
    }

    @Test
    void aKeyWithTheSameValueButAnotherExpiryStopsTheImport() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(1, 0);
                RedisProcess source = RedisProcess.start()) {
            String seed = cluster.server(0).address().hostAndPort();
            cluster.send(0, "SET", "flag", "1");
            source.send("SET", "flag", "1", "EX", "600");

            assertThat(commands.execute(
                            "cluster",
                            "import",
                            seed,
                            "--from",
                            source.address().hostAndPort(),
                            "--yes"))
                    .isEqualTo(1);
            assertThat(commands.out())
                    .contains("with another value or expiry, and the servers do not say which value is newer");
            assertThat(cluster.send(0, "TTL", "flag")).isEqualTo(new NodeReply.Int(-1));

            cluster.send(0, "EXPIRE", "flag", "60");
            assertThat(commands.execute("cluster", "resume", seed)).isEqualTo(1);

            cluster.send(0, "EXPIRE", "flag", "900");
            source.send("EXPIRE", "flag", "900");
            assertThat(commands.execute("cluster", "resume", seed))
                    .as(commands.said())
                    .isZero();
            assertThat(source.send("DBSIZE")).isEqualTo(new NodeReply.Int(0));
        }
    }

    @Test
    void keepTargetBringsTheMissingKeysAndLosesNoValue() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(1, 0);
                RedisProcess source = RedisProcess.start()) {
            String seed = cluster.server(0).address().hostAndPort();
            cluster.send(0, "SET", "rewritten", "new");
            source.send("MSET", "rewritten", "old", "lost", "back");
            assertThat(commands.execute(
                            "cluster",
                            "import",
                            seed,
                            "--from",
                            source.address().hostAndPort(),
                            "--yes"))
                    .isEqualTo(1);
            assertThat(commands.out()).contains("--keep-target");

            assertThat(commands.execute("cluster", "resume", seed, "--keep-target"))
                    .as(commands.said())
                    .isZero();

            assertThat(commands.out()).contains("1 key brought", "keys that differ (1) keep the value of the cluster");
            assertThat(cluster.send(0, "GET", "rewritten").text()).contains("new");
            assertThat(cluster.send(0, "GET", "lost").text()).contains("back");
            assertThat(source.send("GET", "rewritten").text()).contains("old");
        }
    }

    @Test
    void aClusterOfOneNodeThatDoesNotKnowItsOwnAddressTakesKeys() {
        Commands commands = new Commands(folder);
        try (RedisProcess alone = RedisProcess.start("--cluster-enabled", "yes");
                RedisProcess source = RedisProcess.start();
                ServerGateway admin =
                        new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            admin.send(alone.address(), NodeCommand.of("CLUSTER", "ADDSLOTSRANGE", "0", "16383"))
                    .toCompletableFuture()
                    .join();
            admin.send(source.address(), NodeCommand.of("SET", "key", "value"))
                    .toCompletableFuture()
                    .join();
            String seed = alone.address().hostAndPort();
            assertThat(commands.execute(
                            "cluster",
                            "import",
                            seed,
                            "--from",
                            source.address().hostAndPort(),
                            "--yes"))
                    .as(commands.said())
                    .isZero();
            assertThat(commands.execute("cluster", "info", seed)).isZero();
            assertThat(commands.out()).contains(seed, "1 keys in 1 master.");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster import %1$s --from %2$s --dry-run", "migrate %2$s %1$s --dry-run"})
    void theSourceIsAskedAsTheUserOfItsAddress(String line) {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                RedisProcess source = RedisProcess.start()) {
            source.send("SET", "key", "of the source");
            source.send("ACL", "SETUSER", "app", "on", ">of-the-source-alone", "~*", "&*", "+@all");
            commands.set("CLUSTERARIUM_FROM_AUTH", "of-the-source-alone");
            String words = line.formatted(
                    cluster.server(0).address().hostAndPort(),
                    "redis://app@" + source.address().hostAndPort());

            assertThat(commands.execute(words.split(" "))).as(commands.said()).isZero();
        }
    }

    @Test
    void aPasswordInTheNameOfANodeIsRefusedAndNotRepeated() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(2, 0)) {
            String seed = cluster.server(0).address().hostAndPort();

            assertThat(commands.execute(
                            "cluster", "reshard", seed, "--to", "redis://:s3cr3t@" + seed, "--slots", "1", "--yes"))
                    .isNotZero();
            assertThat(commands.said()).contains("REDISCLI_AUTH").doesNotContain("s3cr3t");
        }
    }

    @Test
    void aSentinelOrAReplicaIsRefusedAsSource() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(1, 0);
                TestDeployment watched =
                        TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 1)) {
            for (RedisProcess source :
                    List.of(watched.server(1), watched.sentinels().getFirst())) {
                assertThat(importKeys(commands, cluster, source, "--copy")).isOne();
                assertThat(commands.err()).contains("Name the master").doesNotContain("password");
            }
        }
    }

    @Test
    void aNodeOfAnotherClusterGivesItsKeys() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(1, 0);
                TestDeployment other = TestDeployment.cluster(1, 0)) {
            List.of("a", "b", "c").forEach(key -> other.send(0, "SET", key, "value"));

            assertThat(importKeys(commands, cluster, other.server(0), "--replace"))
                    .as(commands.said())
                    .isZero();

            assertThat(commands.out()).contains("[OK]");
            assertThat(cluster.send(0, "DBSIZE")).isEqualTo(new NodeReply.Int(3));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--replace, PING, has keys again (1)",
        "--copy, PING, The cluster may lack writes",
        "--copy, SAVE, The cluster may lack writes"
    })
    void keysThatClientsWriteToTheSourceMeanwhileAreReported(String option, String afterWrite, String doubt) {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(1, 0);
                RedisProcess source = RedisProcess.start()) {
            source.send("EVAL", "for i = 1, 200 do redis.call('SET', 'key' .. i, i) end", "0");
            CompletableFuture<Void> client = CompletableFuture.runAsync(
                    () -> {
                        Await.until(
                                "a key has moved",
                                () -> !cluster.server(0).ask("RANDOMKEY").isEmpty());
                        source.send("SET", cluster.server(0).ask("RANDOMKEY"), "written again");
                        source.send(afterWrite);
                    },
                    Thread::startVirtualThread);

            importKeys(commands, cluster, source, "--throttle=100", option);
            client.join();

            assertThat(commands.out()).contains("Done, not verified", doubt);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEndThatRestartsEmptyBeforeTheResumeIsNamed(boolean isSource) {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(1, 0);
                RedisProcess source = RedisProcess.start()) {
            cluster.send(0, "SET", "clash", "new");
            source.send("MSET", "clash", "old", "other", "value");
            assertThat(importKeys(commands, cluster, source, "--throttle=1000")).isOne();
            RedisProcess restarted = isSource ? source : cluster.server(0);
            restarted.kill();
            restarted.startAgain();
            Await.until(
                    "the cluster serves",
                    () -> cluster.server(0).ask("CLUSTER", "INFO").contains("cluster_state:ok"));

            commands.execute("cluster", "resume", cluster.server(0).address().hostAndPort());

            assertThat(commands.out())
                    .contains("Not verified: " + restarted.address().hostAndPort() + " has restarted");
        }
    }

    private static int importKeys(Commands commands, TestDeployment cluster, RedisProcess source, String... options) {
        List<String> words = new ArrayList<>(List.of(
                "cluster",
                "import",
                cluster.server(0).address().hostAndPort(),
                "--from",
                source.address().hostAndPort(),
                "--yes"));
        words.addAll(List.of(options));
        return commands.execute(words.toArray(String[]::new));
    }
}
