package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mistakes of operators in a cluster with append-only files, where each restarted replica copies all data again. {@link NewIdTest} has one more. */
@Tag("slow")
class ClusterUpgradeTest {
    private static final TestServer OLD = TestServer.REDIS_7;
    private static final TestServer NEW = TestServer.REDIS_8;
    private static final int KEYS = 50;
    private static final int MASTER = 0;
    private static final int REPLICA = 1;
    private static final Pattern NOTE_WITHOUT_KEYS = Pattern.compile(" noted .* keys: 0 settings: -\n");

    private final TestDeployment cluster = TestDeployment.cluster(
            1, 1, "--appendonly", "yes", "--appendfsync", "always", "--cluster-node-timeout", "60000");

    @AfterEach
    void stopServers() {
        cluster.close();
    }

    @Test
    void eachMistakeIsAQuestionAlthoughTheNodeIsNotInSync(@TempDir Path folder) {
        NEW.server();
        fill();
        Commands commands = new Commands(folder);
        Deque<Supplier<String>> work = new ArrayDeque<>(List.of(
                () -> delayCopies("1000"),
                () -> restart(REPLICA, OLD),
                () -> restart(REPLICA, NEW, "--maxmemory-policy", "allkeys-lru"),
                this::restartEmpty,
                this::acceptAfterTheCopy,
                () -> restart(MASTER, OLD),
                () -> restart(MASTER, NEW)));
        Operator operator =
                new Operator(commands::err, question -> work.remove().get());
        String seed = cluster.addresses().get(MASTER).hostAndPort();

        assertThat(commands.execute(
                        operator, "cluster", "maintenance", seed, "--node-by-node", "--to-version", "8.0", "--yes"))
                .as(commands.said())
                .isZero();

        List<String> asked = operator.questions();
        assertThat(asked).as(asked.toString()).hasSize(7);
        assertThat(asked.get(1)).contains("was not restarted");
        assertThat(asked.get(2)).contains("runs redis 7.0", "expected 8.0");
        assertThat(asked.get(3)).contains("maxmemory-policy is allkeys-lru, expected noeviction");
        assertThat(asked.get(4)).contains("came back without its " + KEYS + " keys");
        assertThat(asked.get(6)).contains(seed, "cannot follow");
        assertThat(List.of(MASTER, REPLICA)).allMatch(this::hasAllKeys);
    }

    @Test
    void lostKeysAreAQuestionAlthoughTheCopyEndsBeforeEnterIsPressed(@TempDir Path folder) {
        NEW.server();
        fill();
        Commands commands = new Commands(folder);
        Deque<Supplier<String>> work = new ArrayDeque<>(List.of(
                () -> {
                    delayCopies("1000");
                    restartEmpty();
                    Await.until("the journal has the empty server", () -> hasNoteWithoutKeys(folder));
                    acceptAfterTheCopy();
                    return "";
                },
                () -> Operator.LEAVES));
        Operator operator =
                new Operator(commands::err, question -> work.remove().get());
        String seed = cluster.addresses().get(MASTER).hostAndPort();

        commands.execute(operator, "cluster", "maintenance", seed, "--node-by-node", "--yes");

        assertThat(operator.questions()).last().asString().contains("came back without its " + KEYS + " keys");
    }

    private static boolean hasNoteWithoutKeys(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".journal"))
                    .anyMatch(file ->
                            NOTE_WITHOUT_KEYS.matcher(contentOf(file.toFile())).find());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void fill() {
        Await.until("the replica follows, and has written its file", () -> {
            String info = cluster.send(REPLICA, "INFO").text().orElse("");
            return info.contains("master_link_status:up")
                    && info.contains("aof_rewrite_in_progress:0")
                    && info.contains("aof_rewrite_scheduled:0");
        });
        for (int i = 0; i < KEYS; i++) {
            cluster.send(MASTER, "SET", "key:" + i, "value");
        }
        Await.until("the replica has all keys", () -> hasAllKeys(REPLICA));
    }

    private boolean hasAllKeys(int server) {
        return cluster.send(server, "DBSIZE").equals(new NodeReply.Int(KEYS));
    }

    private String delayCopies(String seconds) {
        cluster.send(MASTER, "CONFIG", "SET", "repl-diskless-sync-delay", seconds);
        return "";
    }

    /** The question stays although the replica has its keys again. */
    private String acceptAfterTheCopy() {
        delayCopies("0");
        Await.until("the replica has all keys", () -> hasAllKeys(REPLICA));
        return "yes";
    }

    private String restart(int server, TestServer version, String... options) {
        cluster.server(server).kill();
        cluster.server(server).startAgain(version, options);
        return "";
    }

    private String restartEmpty() {
        cluster.server(REPLICA).kill();
        for (File file : cluster.server(REPLICA)
                .folder()
                .resolve("appendonlydir")
                .toFile()
                .listFiles()) {
            assertThat(file.delete()).isTrue();
        }
        return restart(REPLICA, NEW);
    }
}
