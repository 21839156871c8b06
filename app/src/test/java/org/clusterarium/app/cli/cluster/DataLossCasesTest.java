package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups and moves that would miss keys end with an error. */
class DataLossCasesTest {
    /** Of the first master. */
    private static final String SLOT = "5";

    private static final String KEY_OF_SECOND_MASTER = "a";

    private final TestDeployment cluster = TestDeployment.cluster(2, 0, "--cluster-node-timeout", "15000");
    private final String seed = cluster.addresses().getFirst().hostAndPort();

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeEach
    void useOwnFolders() {
        commands = new Commands(folder);
    }

    @AfterEach
    void stopServers() {
        cluster.close();
    }

    private String ask(int server, String name, String... words) {
        return cluster.send(server, name, words).text().orElse("");
    }

    private int backUp() {
        return commands.execute(
                "cluster", "backup", seed, folder.resolve("backup").toString(), "--yes");
    }

    @Test
    void noBackupBeginsBesideAnOpenSlot() {
        ask(1, "CLUSTER", "SETSLOT", SLOT, "IMPORTING", ask(0, "CLUSTER", "MYID"));
        assertThat(backUp()).isEqualTo(1);
        assertThat(commands.err()).contains("open");
        assertThat(folder.resolve("backup")).doesNotExist();
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(booleans = {false, true})
    void aBackupFailsIfASlotMovedMeanwhile(boolean comesBack) {
        failABackupByAMove(comesBack);

        assertThat(folder.resolve("backup/nodes.json"))
                .as("it cannot be restored")
                .doesNotExist();
    }

    @Test
    @Tag("slow")
    void aFailedBackupLeavesNoFilesBesideTheEarlierOne() {
        assertThat(backUp()).as(commands.said()).isZero();
        String[] earlier = folder.resolve("backup").toFile().list();
        // the server may close the connection before it has noticed the end of its child process
        Await.until("the copy and its snapshot have ended", () -> {
            String info = ask(1, "INFO");
            return info.contains("connected_slaves:0") && info.contains("rdb_bgsave_in_progress:0");
        });

        failABackupByAMove(false);

        assertThat(folder.resolve("backup").toFile().list()).containsExactlyInAnyOrder(earlier);
    }

    private void failABackupByAMove(boolean comesBack) {
        // a server makes one snapshot at a time, so the backup waits behind this slow one
        ask(1, "SET", KEY_OF_SECOND_MASTER, "1");
        ask(1, "CONFIG", "SET", "rdb-key-save-delay", "600000000");
        assertThat(ask(1, "BGSAVE")).isEqualTo("Background saving started");
        CompletableFuture<Integer> backup = CompletableFuture.supplyAsync(this::backUp, Thread::startVirtualThread);
        Await.until(
                () -> "a copy is asked for\n" + commands.said(),
                () -> backup.isDone() || ask(1, "INFO").contains("connected_slaves:1"));
        assertThat(backup).as(commands.said()).isNotDone();
        move(0, 1);
        if (comesBack) {
            move(1, 0);
        }
        ask(1, "CONFIG", "SET", "rdb-key-save-delay", "0");
        // this also ends the slow snapshot
        ask(1, "FLUSHALL");

        assertThat(backup.join()).as(commands.said()).isEqualTo(1);
        assertThat(commands.said()).contains("slots moved while the backup was made");
    }

    private void move(int source, int target) {
        String id = ask(target, "CLUSTER", "MYID");
        ask(target, "CLUSTER", "SETSLOT", SLOT, "IMPORTING", ask(source, "CLUSTER", "MYID"));
        ask(target, "CLUSTER", "SETSLOT", SLOT, "NODE", id);
        Await.until(
                "the source has heard of it",
                () -> ask(source, "CLUSTER", "NODES")
                        .lines()
                        .anyMatch(line -> line.contains("myself")
                                && line.endsWith(source == 0 ? " 6-8191" : "connected 8192-16383")));
    }

    @Test
    @Tag("slow")
    void aMasterThatCannotSaveGetsNoSlots() throws IOException {
        Files.createDirectories(cluster.server(1).folder().resolve("dump.rdb/in-the-way"));
        ask(1, "CONFIG", "SET", "save", "3600 1");
        ask(1, "BGSAVE");
        Await.until("it has failed", () -> ask(1, "INFO").contains("rdb_last_bgsave_status:err"));
        String target = cluster.addresses().get(1).hostAndPort();

        assertThat(commands.execute("cluster", "reshard", seed, "--to", target, "--slot-ranges", SLOT, "--yes"))
                .isEqualTo(1);
        assertThat(commands.err()).contains(target, "disk");
        assertThat(ask(0, "CLUSTER", "NODES")).contains(" 0-8191").doesNotContain("[");
    }
}
