package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An end of an atomic migration fails before or in the handover: findings/woken-target-of-an-atomic-migration-takes-slots-with-old-keys.sh.
 * Each case waits for a word in the source's task. Valkey's first states can pass between two looks, so EXPORT stands for any of them.
 */
@Tag("nightly")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class HangingImportTest {
    private static final String KEY = "{06S}";

    @ParameterizedTest
    @CsvSource({"REDIS_8_8,wait-rdbchannel", "REDIS_8_8,stream-eof", "VALKEY_9,EXPORT", "VALKEY_9,failover-granted"})
    void theSuccessorGetsTheSlotAndTheUserIsToldToKillTheOldTarget(
            TestServer server, String state, @TempDir Path folder) {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = patientCluster(server)) {
            cluster.send(0, "SET", KEY, "value");
            CompletableFuture<Void> hang = CompletableFuture.runAsync(
                    () -> Await.until(
                            "the migration is at " + state,
                            () -> takeTurns(cluster, server).contains(state)),
                    Thread::startVirtualThread);

            int exit = moveFirstSlot(commands, cluster);

            hang.join();
            cluster.server(1).kill();
            assertThat(exit).as(commands.said()).isEqualTo(5);
            assertThat(commands.said())
                    .contains("1 slot moved", "If it still hangs, kill it")
                    .doesNotContain("[OK]");
            assertThat(cluster.server(4).ask("GET", KEY)).isEqualTo("value");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS_8_8,wait-rdbchannel,true",
        "REDIS_8_8,wait-rdbchannel,false",
        "VALKEY_9,EXPORT,true",
        "VALKEY_9,EXPORT,false"
    })
    void theSuccessorOfTheSourceEndsTheMove(TestServer server, String state, boolean dies, @TempDir Path folder) {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = patientCluster(server)) {
            cluster.send(0, "SET", KEY, "value");
            Await.until(
                    "the replica has the key", () -> cluster.send(3, "DBSIZE").equals(new NodeReply.Int(1)));
            CompletableFuture<Void> failure = CompletableFuture.runAsync(
                    () -> {
                        Await.until(
                                "the migration is at " + state,
                                () -> takeTurns(cluster, server).contains(state));
                        if (dies) {
                            cluster.server(0).kill();
                        } else {
                            cluster.server(0).pause();
                        }
                        cluster.server(1).resume();
                    },
                    Thread::startVirtualThread);

            int exit = moveFirstSlot(commands, cluster);
            failure.join();
            cluster.server(0).kill();

            assertThat(exit).as(commands.said()).isEqualTo(5);
            // Redis can be quicker than the program: findings/import-that-has-failed-completes-after-a-failover.sh
            assertThat(commands.said())
                    .containsPattern(
                            "Not verified: (.* has replaced the source|slots had moved before an interruption)")
                    .doesNotContain("[OK]");
            assertThat(cluster.server(1).ask("GET", KEY)).isEqualTo("value");
        }
    }

    private static int moveFirstSlot(Commands commands, TestDeployment cluster) {
        String target = cluster.addresses().get(1).hostAndPort();
        return commands.execute(
                "cluster",
                "reshard",
                target,
                "--slot-ranges",
                "0",
                "--to",
                target,
                "--timeout",
                "3600000",
                "--atomic",
                "--yes");
    }

    /** Its servers wait an hour for each other in a migration. So a move ends only if it does not wait for them. */
    private static TestDeployment patientCluster(TestServer server) {
        return TestDeployment.cluster(server, 3, 3, "--cluster-node-timeout", "3000", "--repl-timeout", "3600");
    }

    /** Lets the target run alone, then the source. Returns the fields of the source's tasks. */
    private static List<String> takeTurns(TestDeployment cluster, TestServer server) {
        cluster.server(0).pause();
        cluster.server(1).resume();
        cluster.send(1, "PING");
        cluster.server(1).pause();
        cluster.server(0).resume();
        cluster.send(0, "PING");
        NodeReply tasks = server == TestServer.VALKEY_9
                ? cluster.send(0, "CLUSTER", "GETSLOTMIGRATIONS")
                : cluster.send(0, "CLUSTER", "MIGRATION", "STATUS", "ALL");
        return tasks.items().stream()
                .flatMap(task -> task.items().stream())
                .flatMap(field -> field.text().stream())
                .toList();
    }
}
