package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans respect the settings that Valkey 9.2 has for its replicas. */
@Tag("slow")
class ValkeyReplicasTest {
    @TempDir
    private Path folder;

    @Test
    void aMovedReplicaKeepsIfEmptyAndTakesOverByItsPriority() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(
                TestServer.VALKEY_9_2,
                3,
                4,
                "--cluster-node-timeout",
                "5000",
                "--cluster-replica-no-failover",
                "if-empty",
                "--cluster-replica-priority",
                "9")) {
            String master = cluster.server(1).address().hostAndPort();
            RedisProcess moved = cluster.server(6);
            moved.send("CONFIG", "SET", "cluster-replica-priority", "1");

            assertThat(commands.execute(
                            "cluster",
                            "replicate",
                            master,
                            moved.address().hostAndPort(),
                            "--master-id",
                            master,
                            "--yes"))
                    .as(commands.said())
                    .isZero();
            assertThat(moved.send("CONFIG", "GET", "cluster-replica-no-failover")
                            .items()
                            .getLast()
                            .text())
                    .contains("if-empty");

            assertThat(commands.execute("cluster", "failover", master, master, "--yes"))
                    .as(commands.said())
                    .isZero();
            Await.until(
                    "it is the master", () -> moved.ask("INFO", "replication").contains("role:master"));
        }
    }
}
