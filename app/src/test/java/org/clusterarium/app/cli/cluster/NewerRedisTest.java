package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis 8.6: beside older servers in one cluster, and its backups. */
@Tag("slow")
class NewerRedisTest {
    private static final int KEYS = 1_000;

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeEach
    void useOwnFolders() {
        commands = new Commands(folder);
    }

    /** As in the middle of an upgrade: an older server cannot read keys of a newer one. */
    @Test
    void slotsMoveToTheNewerServerAndNotBack() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8, 2, 0);
                RedisProcess newer = RedisProcess.start(
                        TestServer.REDIS_8_6, "--cluster-enabled", "yes", "--cluster-node-timeout", "1000")) {
            fill(cluster);
            String older = cluster.addresses().get(0).hostAndPort();
            String node = newer.address().hostAndPort();
            succeed("cluster", "add-node", node, older, "--rebalance", "--yes");

            assertThat(commands.execute(
                            "cluster", "reshard", older, "--from", node, "--to", older, "--slots", "10", "--yes"))
                    .isEqualTo(1);
            assertThat(commands.err()).contains("Keys of " + node + " (Redis 8.6", "cannot read their format");
            succeed("cluster", "check", older, "--deep", "--accept", "MasterWithoutReplica");
            assertThat(commands.out()).contains(KEYS + " keys in 3 masters");
        }
    }

    @Test
    void theFilesOfABackupHoldAllKeys() throws IOException {
        Path backup = folder.resolve("backup");
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8_6, 2, 0)) {
            fill(cluster);
            succeed("cluster", "backup", cluster.addresses().get(0).hostAndPort(), backup.toString(), "--yes");
        }
        List<Path> files;
        try (Stream<Path> all = Files.list(backup)) {
            files = all.filter(file -> file.toString().endsWith(".rdb")).toList();
        }
        assertThat(files).hasSize(2);
        long found = 0;
        for (Path file : files) {
            found += keysOf(file);
        }
        assertThat(found).isEqualTo(KEYS);
    }

    /** A server that starts from that file counts them. */
    private long keysOf(Path file) throws IOException {
        try (TestDeployment reader = TestDeployment.cluster(TestServer.REDIS_8_6, 1, 0)) {
            RedisProcess server = reader.server(0);
            server.kill();
            Files.copy(file, server.folder().resolve("dump.rdb"), StandardCopyOption.REPLACE_EXISTING);
            server.startAgain();
            Await.until("it answers", () -> reader.send(0, "DBSIZE") instanceof NodeReply.Int);
            return ((NodeReply.Int) reader.send(0, "DBSIZE")).value();
        }
    }

    private static void fill(TestDeployment cluster) {
        for (int i = 0; i < KEYS; i++) {
            for (int master = 0; master < 2; master++) {
                cluster.send(master, "SET", "key:" + i, "value");
            }
        }
    }

    private void succeed(String... words) {
        assertThat(commands.execute(words)).as(commands.said()).isZero();
    }
}
