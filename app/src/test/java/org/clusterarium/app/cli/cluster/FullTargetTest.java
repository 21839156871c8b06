package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slots go to a server that has no memory left for their keys. */
@Tag("slow")
class FullTargetTest {
    private static final long ROOM_BYTES = 100_000;

    @TempDir
    private Path folder;

    @Test
    void aRollbackNeedsNoMemoryAtTheFullTarget() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8, 3, 0)) {
            Commands commands = new Commands(folder);
            DamagedCluster filled = new DamagedCluster(cluster);
            String seed = cluster.addresses().get(0).hostAndPort();
            stopHalfWay(commands, cluster, filled, seed);

            assertThat(commands.execute("cluster", "resume", seed, "--roll-back"))
                    .as(commands.said())
                    .isZero();

            filled.assertNoKeyIsLost("rolled back");
            filled.must(1, "CONFIG", "SET", "maxmemory", "0");
            assertThat(commands.execute("cluster", "check", seed, "--deep", "--accept", "MasterWithoutReplica"))
                    .as(commands.said())
                    .isZero();
        }
    }

    @Test
    void aTargetThatIsGoneForGoodDoesNotBlockTheClusterForEver() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8, 3, 0)) {
            Commands commands = new Commands(folder);
            String seed = cluster.addresses().get(0).hostAndPort();
            stopHalfWay(commands, cluster, new DamagedCluster(cluster), seed);
            cluster.server(1).kill();
            assertThat(commands.execute("cluster", "resume", seed)).isEqualTo(1);
            assertThat(commands.err()).contains("does not answer", "cluster resume --leave");
            assertThat(commands.execute("cluster", "resume", seed, "--roll-back"))
                    .isEqualTo(1);
            assertThat(commands.err()).contains("cluster resume --leave");
            commands.execute("cluster", "resume", seed, "--leave");
            assertThat(commands.execute("cluster", "resume", seed)).isZero();
            assertThat(commands.out()).contains("Nothing is left to do");
        }
    }

    /** The target has room when the move begins, and is full before it ends. */
    private static void stopHalfWay(Commands commands, TestDeployment cluster, DamagedCluster filled, String seed) {
        String[] reshard = {
            "cluster",
            "reshard",
            seed,
            "--from",
            filled.id(0),
            "--to",
            filled.id(1),
            "--slots",
            "3000",
            "--yes",
            "--evict"
        };
        filled.must(1, "CONFIG", "SET", "min-replicas-to-write", "1");
        assertThat(commands.execute(reshard)).isEqualTo(1);
        assertThat(commands.err()).as("before any slot is opened").contains("min-replicas-to-write");
        long used = InfoReply.parse(cluster.send(1, "INFO", "memory").text().orElseThrow())
                .number("used_memory")
                .orElseThrow();
        filled.must(1, "CONFIG", "SET", "min-replicas-to-write", "0", "maxmemory", Long.toString(used + ROOM_BYTES));
        assertThat(commands.execute(reshard)).isEqualTo(1);
        assertThat(commands.out()).contains("(maxmemory)");
    }
}
