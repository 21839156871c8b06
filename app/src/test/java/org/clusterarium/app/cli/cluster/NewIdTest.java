package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** During maintenance a node comes back without its {@code nodes.conf}. */
class NewIdTest {
    @TempDir
    private Path folder;

    @Test
    void maintenanceStopsUntilTheNodeHasJoinedAgainAndThenGoesOn() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 3)) {
            Commands commands = new Commands(folder);
            String seed = cluster.addresses().get(0).hostAndPort();
            Operator careless = new Operator(commands::err, question -> {
                forget(cluster.server(3));
                return "";
            });
            assertThat(commands.execute(careless, "cluster", "maintenance", seed, "--node-by-node", "--yes"))
                    .isEqualTo(1);
            String lost = cluster.addresses().get(3).hostAndPort();
            assertThat(careless.questions()).singleElement().asString().contains(lost);
            assertThat(commands.said()).contains(lost + " came back with a new id", "cluster add-node --replica");

            Await.until(
                    "the others have seen the new id at that address",
                    () -> IntStream.of(0, 1, 2, 4, 5)
                            .allMatch(node -> cluster.send(node, "CLUSTER", "NODES")
                                    .exact()
                                    .contains("noaddr")));
            assertThat(commands.execute("cluster", "add-node", lost, seed, "--replica", "--yes"))
                    .as(commands.said())
                    .isZero();
            Operator next = new Operator(commands::err, question -> Operator.LEAVES);
            commands.execute(next, "cluster", "resume", seed);
            assertThat(next.questions())
                    .as(commands.said())
                    .singleElement()
                    .asString()
                    .startsWith("2 of 6: ");
        }
    }

    private static void forget(RedisProcess node) {
        node.kill();
        try {
            Files.delete(node.folder().resolve("nodes.conf"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        node.startAgain();
    }
}
