package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of options on real servers that do not answer, or cannot write their append-only file. Server 3 is a replica, and gets a value last. */
@Tag("slow")
class SetConfigTroubleTest {
    private final TestDeployment cluster = TestDeployment.cluster(3, 1, "--cluster-node-timeout", "15000");
    private final Commands commands;

    SetConfigTroubleTest(@TempDir Path folder) {
        commands = new Commands(folder);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String address(int server) {
        return cluster.addresses().get(server).hostAndPort();
    }

    /** @param line the words after "cluster", without the address */
    private void run(int exit, String line) {
        String[] words = ("cluster " + line.replaceFirst(" |$", " " + address(0) + " ")).split(" ");
        assertThat(commands.execute(words)).as(commands.said()).isEqualTo(exit);
    }

    private String value(int server, String option) {
        return cluster.send(server, "CONFIG", "GET", option).items().getLast().exact();
    }

    private void awaitInfo(int server, String line) {
        Await.until(line, () -> cluster.send(server, "INFO").exact().contains(line));
    }

    /** The server accepts appendonly yes, but cannot give its first file this name. */
    private Path blockAof(int server) throws IOException {
        return Files.createDirectories(
                cluster.server(server).folder().resolve("appendonlydir").resolve("appendonly.aof.1.base.rdb"));
    }

    @Test
    void aNodeThatDoesNotAnswerIsNamedInTheResult() {
        cluster.server(3).kill();
        run(5, "set-config timeout=77 --yes");
        assertThat(commands.out())
                .contains(
                        "keep their timeout: " + address(3),
                        "Done, not verified: 3 of 3",
                        "have not got the new value: " + address(3))
                .doesNotContain("[OK]");

        run(1, "set-config timeout=77 --yes");
        assertThat(commands.err()).contains("no other node needs the change: " + address(3));
        run(1, "set-config timeout=78 --yes --on " + address(3));
        assertThat(commands.err()).contains("no other node needs the change: " + address(3));
        run(0, "set-config timeout=78 --yes --on " + address(1));
        assertThat(commands.out()).contains("[OK] 1 of 1");
    }

    @Test
    void aReplicaThatDoesNotAnswerIsNoGoodReplica() {
        cluster.server(3).kill();
        run(1, "set-config min-replicas-to-write=1 --yes --on " + address(0));
        assertThat(commands.err()).contains("--stop-writes");
    }

    @Test
    void aNodeThatHidesItsValueIsNamedInTheResult() {
        cluster.send(3, "ACL", "SETUSER", "default", "-config");
        run(5, "set-config timeout=77 --yes");
        assertThat(commands.out())
                .contains("have not got the new value: " + address(3))
                .doesNotContain("[OK]");
    }

    @Test
    void aNodeWhoseAofFailsGetsItsOldValueAndCanTryAgain() throws IOException {
        Path obstacle = blockAof(3);
        run(1, "set-config appendonly=yes --yes");
        assertThat(commands.said()).contains("could not write its append-only file");
        assertThat(value(3, "appendonly")).isEqualTo("no");
        run(0, "resume --roll-back");
        for (int server = 0; server < 4; server++) {
            assertThat(value(server, "appendonly")).isEqualTo("no");
        }

        // INFO has the status of the failed rewrite until the next one has ended, which takes two seconds here
        Files.delete(obstacle);
        cluster.send(0, "SET", "b", "in slot 3300");
        awaitInfo(3, "db0:keys=1");
        cluster.send(3, "CONFIG", "SET", "rdb-key-save-delay", "2000000");
        run(0, "set-config appendonly=yes --yes --on " + address(3));
        assertThat(value(3, "appendonly")).isEqualTo("yes");
    }

    @Test
    void aValueThatTheFirstNodeRefusesBlocksNoLaterChange() {
        run(1, "set-config timeout=soon --yes");
        assertThat(commands.said()).contains("refuses it", "Nothing was changed");
        run(0, "set-config timeout=77 --yes");
    }

    @Test
    void aFailedAofIsNotSavedWithAnotherOption() throws IOException {
        blockAof(1);
        cluster.send(1, "CONFIG", "SET", "appendonly", "yes");
        awaitInfo(1, "aof_last_bgrewrite_status:err");
        assertRewriteIsSkipped();
    }

    @Test
    void anAofThatWaitsForASnapshotIsFoundAndNotSaved() {
        cluster.send(1, "SET", "c", "in slot 7365");
        cluster.send(1, "CONFIG", "SET", "rdb-key-save-delay", "60000000");
        cluster.send(1, "BGSAVE");
        try {
            cluster.send(1, "CONFIG", "SET", "appendonly", "yes");
            commands.execute("cluster", "check", address(0));
            assertThat(commands.out()).contains(address(1) + " has appendonly yes, but has not written");
            assertRewriteIsSkipped();
        } finally {
            // ends the process that writes the snapshot
            cluster.send(1, "FLUSHALL");
        }
    }

    private void assertRewriteIsSkipped() {
        run(5, "set-config timeout=77 --yes --on " + address(1));
        assertThat(commands.out())
                .contains("Done, not saved", "Not saved: CONFIG REWRITE was skipped on " + address(1))
                .doesNotContain("REWRITE has failed", "[OK]");
        assertThat(cluster.send(1, "INFO", "commandstats").exact()).doesNotContain("config|rewrite");
    }

    @Test
    void aFailedRewriteIsNamedWithItsReason(@TempDir Path folder) throws IOException {
        Path file =
                Files.writeString(folder.resolve("redis.conf"), "user default on nopass ~* &* +@all -config|rewrite\n");
        try (RedisProcess server = RedisProcess.startWithFile(file)) {
            String address = server.address().hostAndPort();

            assertThat(commands.execute("cluster", "set-config", address, "timeout=77", "--yes"))
                    .as(commands.said())
                    .isEqualTo(5);

            assertThat(commands.out())
                    .contains("Done, not saved", "has failed on " + address, "NOPERM")
                    .doesNotContain("[OK]");
        }
    }

    @Test
    void theCheckFindsWhatAnotherToolHasSet() {
        cluster.send(0, "CONFIG", "SET", "maxmemory", "20mb", "repl-backlog-size", "100mb");
        cluster.everywhere("CONFIG", "SET", "cluster-node-timeout", "400");
        commands.execute("cluster", "check", address(0));
        assertThat(commands.out()).contains("On " + address(0) + ", the replication backlog", "very short (400 ms)");
    }

    @Test
    void aNodeThatLacksTheOptionIsNamedInTheResult() {
        try (RedisProcess newer = RedisProcess.start(TestServer.REDIS_7_2);
                RedisProcess older = RedisProcess.start()) {
            newer.send(
                    "REPLICAOF", "127.0.0.1", Integer.toString(older.address().port()));
            Await.until("the replica is in sync", 30, () -> older.ask("INFO").contains("state=online"));
            String address = older.address().hostAndPort();

            commands.execute("cluster", "set-config", address, "set-max-listpack-entries=77", "--yes");

            assertThat(commands.out())
                    .as(commands.said())
                    .contains("have not got the new value: " + address)
                    .doesNotContain("[OK]");
        }
    }
}
