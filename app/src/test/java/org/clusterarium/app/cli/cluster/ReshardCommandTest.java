package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slots that a person names go to a master. */
class ReshardCommandTest {
    @TempDir
    private Path folder;

    @Test
    void namedSlotsComeFromTheirOwnersAndImpossibleMovesAreReported() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            String seed = cluster.server(0).address().hostAndPort();
            String target = cluster.server(2).address().hostAndPort();
            assertThat(reshard(commands, seed, target, "0-9,5474,16000-16383"))
                    .as(commands.said())
                    .isZero();
            assertThat(commands.out()).contains("[NOTE] " + target + " owns these slots already: [16000-16383]");
            assertThat(slots(cluster, 0)).isEqualTo("[10-5460]");
            assertThat(slots(cluster, 1)).isEqualTo("[5461-5473, 5475-10921]");
            assertThat(slots(cluster, 2)).isEqualTo("[0-9, 5474, 10922-16383]");

            assertThat(reshard(commands, seed, target, "3-5")).isEqualTo(1);
            assertThat(commands.err()).contains(target + " owns these slots already: [3-5]");

            for (int i = 0; i < 3; i++) {
                cluster.send(i, "CLUSTER", "DELSLOTS", "100");
            }
            Await.until("nobody owns it", () -> slots(cluster, 0).equals("[10-99, 101-5460]"));
            assertThat(reshard(commands, seed, target, "100")).isEqualTo(1);
            assertThat(commands.err()).contains("No master owns slot 100");
        }
    }

    /** A key that stops both masters for too long, and a target that deletes keys. The node timeout is short at the owner alone, which is the one that is asked, so that nobody is taken for dead meanwhile. */
    @Test
    void harmIsDoneOnlyWhenItIsAskedFor() {
        Commands commands = new Commands(folder);
        String key = "big{bar}";
        String slot = Integer.toString(HashSlot.of(key.getBytes(StandardCharsets.UTF_8)));
        try (TestDeployment cluster = TestDeployment.cluster(3, 0, "--cluster-node-timeout", "15000")) {
            cluster.send(0, "SETRANGE", key, "159999999", "x");
            cluster.send(0, "CONFIG", "SET", "cluster-node-timeout", "1500");
            String seed = cluster.server(0).address().hostAndPort();
            String target = cluster.server(2).address().hostAndPort();
            assertThat(reshard(commands, seed, target, slot)).isEqualTo(1);
            assertThat(commands.err()).contains(key, "longer than the node timeout", "--big-keys");
            assertThat(cluster.send(0, "DBSIZE")).isEqualTo(new NodeReply.Int(1));

            String[] asked = {"cluster", "reshard", seed, "--to", target, "--slot-ranges", slot, "--yes", "--big-keys"};
            assertThat(commands.execute(asked)).as(commands.said()).isZero();
            assertThat(cluster.send(2, "STRLEN", key)).isEqualTo(new NodeReply.Int(160_000_000));

            cluster.send(1, "CONFIG", "SET", "maxmemory", "20mb", "maxmemory-policy", "allkeys-lru");
            String cache = cluster.server(1).address().hostAndPort();
            assertThat(reshard(commands, seed, cache, slot)).isEqualTo(1);
            assertThat(commands.err()).contains(cache + " has room for", "delete other keys", "--evict");
            cluster.send(1, "CONFIG", "SET", "maxmemory-policy", "noeviction");
            assertThat(reshard(commands, seed, cache, slot)).isEqualTo(1);
            assertThat(commands.err()).contains(cache + " has room for", "refuse writes", "--evict");
            assertThat(reshard(commands, seed, cache, "10923-16383"))
                    .as("slots without keys need no room, whatever their owner holds: " + commands.said())
                    .isZero();
        }
    }

    private static int reshard(Commands commands, String seed, String target, String slots) {
        return commands.execute("cluster", "reshard", seed, "--to", target, "--slot-ranges", slots, "--yes");
    }

    private static String slots(TestDeployment cluster, int server) {
        return ClusterNodesParser.parse(
                        cluster.send(server, "CLUSTER", "NODES").text().orElseThrow())
                .nodes()
                .stream()
                .filter(node -> node.has(NodeFlag.MYSELF))
                .findFirst()
                .orElseThrow()
                .slots()
                .toString();
    }
}
