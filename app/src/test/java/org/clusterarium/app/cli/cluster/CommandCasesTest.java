package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.operation.backup.BackupScan;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Situations that people got into with the command line, on a cluster that none of them damages. */
class CommandCasesTest {
    private static final ServerGateway ADMIN =
            new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);

    @AutoClose
    private static TestDeployment cluster;

    private static String seed;

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeAll
    static void start() {
        cluster = TestDeployment.cluster(2, 0);
        seed = cluster.server(0).address().hostAndPort();
    }

    @AfterAll
    static void end() {
        ADMIN.close();
    }

    private static void send(RedisProcess server, String name, String... arguments) {
        NodeReply reply = ADMIN.send(server.address(), NodeCommand.of(name, arguments))
                .toCompletableFuture()
                .join();
        assertThat(reply).isNotInstanceOfAny(NodeReply.Error.class, NodeReply.Unreachable.class);
    }

    @BeforeEach
    void useOwnFolders() {
        commands = new Commands(folder);
    }

    private static String timeoutOf(int server) {
        return ((NodeReply.Array) cluster.send(server, "CONFIG", "GET", "cluster-node-timeout"))
                .items()
                .get(1)
                .text()
                .orElseThrow();
    }

    @Test
    void allNodesGetTheTimeoutOrNone() throws IOException {
        assertThat(commands.execute("cluster", "set-timeout", seed, "4000", "--json", "--yes"))
                .as(commands.said())
                .isZero();
        JsonNode told = new ObjectMapper().readTree(commands.out());
        assertThat(told.path("nodes")).hasSize(2);
        assertThat(timeoutOf(0)).isEqualTo("4000");
        assertThat(timeoutOf(1)).isEqualTo("4000");

        // as with redis-cli, without --yes
        assertThat(commands.execute("cluster", "set-timeout", seed, "4000", "--json"))
                .as(commands.said())
                .isZero();
        JsonNode again = new ObjectMapper().readTree(commands.out());
        assertThat(again.path("millis").asLong()).isEqualTo(4000);
        assertThat(again.path("nodes").findValuesAsString("before")).containsExactly("4000", "4000");

        cluster.everywhere("ACL", "SETUSER", "tim", "reset", "on", ">pw", "~*", "+@all");
        cluster.send(1, "ACL", "SETUSER", "tim", "-config|set");
        commands.set("REDISCLI_AUTH", "pw");
        assertThat(commands.execute("cluster", "set-timeout", seed, "5000", "--user", "tim"))
                .isEqualTo(1);
        assertThat(commands.err()).contains("\nACL SETUSER tim +config|set\n");
        assertThat(timeoutOf(0)).isEqualTo("4000");
    }

    @Test
    void aUserWithoutInfoSeesNoWrongFigures() {
        cluster.everywhere("ACL", "SETUSER", "blind", "reset", "on", ">pw", "+cluster");
        commands.set("REDISCLI_AUTH", "pw");
        assertThat(commands.execute("cluster", "info", seed, "--user", "blind")).isZero();
        assertThat(commands.out())
                .contains("unknown keys", "ACL SETUSER blind +info")
                .doesNotContain(" 0 keys |");
    }

    @Test
    void aDryRunSaysWhatKeepsThePlanFromItsBeginning() {
        cluster.everywhere("ACL", "SETUSER", "looker", "reset", "on", ">pw", "~*", "+@all", "-migrate");
        commands.set("REDISCLI_AUTH", "pw");
        assertThat(commands.execute(
                        "cluster", "reshard", seed, "--to", seed, "--slots", "5", "--dry-run", "--user", "looker"))
                .as(commands.said())
                .isZero();
        assertThat(commands.err()).contains("it could not begin now", "\nACL SETUSER looker ", "+migrate");
    }

    @Test
    void aBackupNeedsNoTerminalUnlessItReplacesOne() {
        Path saved = folder.resolve("saved");
        assertThat(commands.execute("cluster", "backup", seed, saved.toString()))
                .as(commands.said())
                .isZero();
        assertThat(Files.exists(saved.resolve("nodes.json"))).isTrue();

        assertThat(commands.execute("cluster", "backup", seed, saved.toString()))
                .isOne();
        assertThat(commands.said()).contains("This replaces the earlier backup", "nothing was changed");
        assertThat(commands.execute("cluster", "backup", seed, saved.toString(), "--yes"))
                .isZero();
    }

    @Test
    void aBackupOfAnEmptiedServerReplacesAFullOneOnlyWithConsent() throws IOException {
        Path saved = folder.resolve("saved");
        try (RedisProcess server = RedisProcess.start("--repl-diskless-sync-delay", "0")) {
            String address = server.address().hostAndPort();
            server.send("MSET", "a", "1", "b", "2", "c", "3");
            assertThat(commands.execute("cluster", "backup", address, saved.toString()))
                    .as(commands.said())
                    .isZero();
            server.send("DEL", "a", "b");

            assertThat(commands.execute("cluster", "backup", address, saved.toString(), "--yes"))
                    .isOne();
            assertThat(commands.said()).contains("has 3 keys, but the servers have only 1 key", "--lose-writes");
            assertThat(BackupScan.of(saved).content().keys()).isEqualTo(3);

            assertThat(commands.execute("cluster", "backup", address, saved.toString(), "--yes", "--lose-writes"))
                    .as(commands.said())
                    .isZero();
            assertThat(BackupScan.of(saved).content().keys()).isOne();
        }
    }

    @Test
    void aBackupAfterAFailoverReplacesTheFileOfTheFormerMaster() throws IOException {
        String saved = folder.resolve("saved").toString();
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1)) {
            String first = pair.server(0).address().hostAndPort();
            pair.send(0, "SET", "a", "1");
            assertThat(commands.execute("cluster", "backup", first, saved)).isZero();
            assertThat(commands.execute(
                            "cluster",
                            "failover",
                            first,
                            pair.server(1).address().hostAndPort(),
                            "--yes"))
                    .as(commands.said())
                    .isZero();
            pair.send(1, "SET", "b", "2");

            assertThat(commands.execute("cluster", "backup", first, saved, "--yes"))
                    .as(commands.said())
                    .isZero();

            assertThat(BackupScan.of(Path.of(saved)).content().keys()).isEqualTo(2);
        }
    }

    @Test
    void aBackupDoesNotReplaceTheLastCopyOfOneShardUnasked() {
        String saved = folder.resolve("saved").toString();
        try (TestDeployment own = TestDeployment.cluster(2, 0)) {
            String node = own.server(0).address().hostAndPort();
            for (int i = 0; i < 100; i++) {
                own.send(0, "SET", "{b}" + i, "1");
                own.send(1, "MSET", "{a}" + i, "1", "{a}more" + i, "1");
            }
            assertThat(commands.execute("cluster", "backup", node, saved))
                    .as(commands.said())
                    .isZero();
            own.send(0, "FLUSHALL");

            assertThat(commands.execute("cluster", "backup", node, saved, "--yes"))
                    .isOne();

            assertThat(commands.said()).contains("has 100 keys in slots [0-8191], but the servers have only 0 keys");
        }
    }

    @Test
    void trafficThatIsNotCountedSaysHowToCountIt() {
        assertThat(commands.execute("cluster", "rebalance", seed, "--by", "traffic", "--dry-run"))
                .isEqualTo(1);
        assertThat(commands.err()).contains("cluster-slot-stats-enabled yes");
    }

    @Test
    void aSentinelLeadsToItsMasters() throws IOException {
        Path configuration = Files.writeString(
                folder.resolve("sentinel.conf"),
                "sentinel monitor shop " + cluster.server(0).address().host() + " "
                        + cluster.server(0).address().port() + " 1\n");
        try (RedisProcess sentinel = RedisProcess.startSentinel(configuration)) {
            assertThat(commands.execute("cluster", "info", sentinel.address().hostAndPort()))
                    .isZero();
            assertThat(commands.out()).contains(seed);
        }
    }

    @Test
    void keysThatAreThereAlreadyAreLeftOutAndCounted() {
        try (RedisProcess source = RedisProcess.start()) {
            send(source, "SET", "a", "one");
            send(source, "SADD", "b", "x", "y", "z");
            String[] take = {
                "cluster", "import", seed, "--from", source.address().hostAndPort(), "--copy", "--yes"
            };
            assertThat(commands.execute(take)).as(commands.said()).isZero();
            assertThat(commands.out()).contains("2 keys brought").doesNotContain("already there");

            send(source, "SET", "c", "3");
            assertThat(commands.execute(take)).as(commands.said()).isZero();
            assertThat(commands.out()).contains("1 key brought, 2 keys already there");

            send(source, "SET", "a", "two");
            assertThat(commands.execute(take)).isEqualTo(1);
            assertThat(commands.out())
                    .containsPattern(
                            "BUSYKEY: the cluster already has the key a with another value or expiry, last used \\d+ s ago there and \\d+ s ago");
        }
    }
}
