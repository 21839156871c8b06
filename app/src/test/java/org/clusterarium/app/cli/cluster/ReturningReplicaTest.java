package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that was started with its data, but without its {@code nodes.conf}: it takes itself for a master of the slots of its keys. */
class ReturningReplicaTest {
    private static final int KEYS = 300;

    @TempDir
    Path folder;

    @Test
    void aReplicaThatLostItsNodesFileIsTakenBackUnlessItHasKeysOfItsOwn() throws IOException {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster =
                TestDeployment.cluster(3, 1, "--appendonly", "yes", "--cluster-require-full-coverage", "no")) {
            for (int i = 0; i < KEYS; i++) {
                for (int master = 0; master < 3; master++) {
                    cluster.send(master, "SET", "key:" + i, "value");
                }
            }
            Await.until("the replica has keys", () -> keys(cluster, 3) > 0 && keys(cluster, 3) == keys(cluster, 0));
            String seed = cluster.server(1).address().hostAndPort();
            String lost = cluster.server(3).address().hostAndPort();
            cluster.server(3).kill();
            Files.delete(cluster.server(3).folder().resolve("nodes.conf"));
            cluster.server(3).startAgain();
            Await.until("the others notice", () -> nodes(cluster, 1).contains("noaddr"));

            String own = "{" + cluster.send(3, "RANDOMKEY").text().orElseThrow() + "}newer";
            Await.until(
                    "it takes writes", () -> cluster.send(3, "SET", own, "x").isOk());
            assertThat(commands.execute("cluster", "add-node", lost, seed, "--replica", "--yes"))
                    .isEqualTo(1);
            assertThat(commands.out()).contains(own, "nothing was deleted", "--discard-keys", "Nothing was changed.");
            assertThat(cluster.send(3, "GET", own).text()).contains("x");

            cluster.send(3, "DEL", own);
            assertThat(commands.execute("cluster", "fix", seed, lost, "--yes"))
                    .as(commands.said())
                    .isZero();
            assertThat(nodes(cluster, 3)).contains("myself,slave").doesNotContain("noaddr");
            assertThat(keys(cluster, 3)).isPositive();
            assertThat(keys(cluster, 0) + keys(cluster, 1) + keys(cluster, 2)).isEqualTo(KEYS);
        }
    }

    private static long keys(TestDeployment cluster, int server) {
        return cluster.send(server, "DBSIZE") instanceof NodeReply.Int keys ? keys.value() : 0;
    }

    private static String nodes(TestDeployment cluster, int server) {
        return cluster.send(server, "CLUSTER", "NODES").text().orElse("");
    }
}
