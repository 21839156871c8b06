package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.operation.RolePin;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A master whose last slot leaves keeps its role, and so do its replicas. Without CONFIG they follow the receiver, which is no fault. */
@Tag("slow")
class EmptiedMasterTest {
    @TempDir
    private Path folder;

    @Tag("nightly")
    @ParameterizedTest
    @EnumSource(names = {"REDIS_7", "REDIS_8_6", "VALKEY_9"})
    void withoutConfigItFollowsTheReceiverAfterAWarning(TestServer server) {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(
                server, 3, 0, "--cluster-node-timeout", "5000", "--rename-command", "CONFIG", "HIDDEN")) {
            String seed = cluster.addresses().get(0).hostAndPort();
            endsWith(5, commands, "reshard", seed, "--slot-ranges", "10922-16383", "--to", seed, "--yes");
            assertThat(commands.out())
                    .containsPattern("WARNING.* may follow the receiver")
                    .containsPattern("Not verified:.* now follows another master")
                    .doesNotContain("[OK]");
            Await.until(
                    () -> "it follows",
                    () -> cluster.send(2, "INFO", "replication")
                            .text()
                            .orElse("")
                            .contains("role:slave"));
            succeed(commands, "resume", seed);
            succeed(commands, "del-node", seed, cluster.addresses().get(1).hostAndPort(), "--yes");
            succeed(commands, "resume", seed);
            succeed(commands, "check", seed, "--accept", "FewMasters");
            assertThat(commands.out()).contains("1 replica.");
        }
    }

    @Tag("nightly")
    @ParameterizedTest
    @CsvSource({
        "REDIS_6_2,false",
        "REDIS_7,false",
        "REDIS_8_8,false",
        "REDIS_8_8,true",
        "VALKEY_9,false",
        "VALKEY_9,true"
    })
    void itsShardKeepsItsRolesAndItsSettings(TestServer server, boolean isAtomic) {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(server, 3, 3, "--cluster-node-timeout", "5000")) {
            String seed = cluster.addresses().get(0).hostAndPort();
            cluster.send(2, "SET", "a", "kept");

            succeed(
                    commands,
                    "reshard",
                    seed,
                    "--slot-ranges",
                    "10922-16383",
                    "--to",
                    seed,
                    "--atomic=" + isAtomic,
                    "--yes");

            assertThat(commands.out()).contains("[OK]", "its shard have cluster-allow-replica-migration no");
            assertThat(cluster.server(2).ask("CLUSTER", "NODES")).contains("myself,master");
            assertThat(cluster.server(5).ask("CLUSTER", "NODES"))
                    .contains("myself,slave " + cluster.server(2).ask("CLUSTER", "MYID"));
            assertThat(List.of(migration(cluster, 2), migration(cluster, 5))).containsOnly("yes");

            cluster.send(4, "CONFIG", "SET", RolePin.SETTING, "no");
            succeed(
                    commands,
                    "del-node",
                    seed,
                    cluster.addresses().get(1).hostAndPort(),
                    "--atomic=" + isAtomic,
                    "--yes");

            assertThat(List.of(migration(cluster, 1), migration(cluster, 4))).containsExactly("yes", "no");
            assertThat(cluster.server(0).ask("GET", "a")).isEqualTo("kept");
        }
    }

    @Test
    void aSilentReplicaIsNamedBeforeAndAfterTheMove() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(2, 1)) {
            String target = cluster.addresses().get(1).hostAndPort();
            cluster.server(2).kill();

            endsWith(5, commands, "reshard", target, "--slot-ranges", "0-8191", "--to", target, "--yes");

            assertThat(commands.out())
                    .containsPattern("WARNING.* may follow the receiver")
                    .containsPattern("Not verified: .* may follow the receiver")
                    .contains("Only one master with slots remains")
                    .doesNotContain("[OK]");
        }
    }

    private static String migration(TestDeployment cluster, int server) {
        return cluster.send(server, "CONFIG", "GET", RolePin.SETTING)
                .items()
                .getLast()
                .text()
                .orElseThrow();
    }

    private static void succeed(Commands commands, String... words) {
        endsWith(0, commands, words);
    }

    private static void endsWith(int exit, Commands commands, String... words) {
        String[] all = new String[words.length + 1];
        all[0] = "cluster";
        System.arraycopy(words, 0, all, 1, words.length);
        assertThat(commands.execute(all)).as(commands.said()).isEqualTo(exit);
    }
}
