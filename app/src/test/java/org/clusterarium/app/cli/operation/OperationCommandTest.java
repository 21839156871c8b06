package org.clusterarium.app.cli.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.clusterarium.app.cli.ClusterariumCommand;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.clusterarium.app.engine.operation.run.OperationJournals;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.support.MigratingCluster;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slots of real servers are moved while somebody writes. */
class OperationCommandTest {
    private static final int KEYS = 3_000;

    @TempDir
    private Path folder;

    private final Map<String, String> environment = new HashMap<>();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void useFoldersOfTheTest() {
        environment.put("CLUSTERARIUM_CONFIG_DIR", folder.toString());
        environment.put("CLUSTERARIUM_STATE_DIR", folder.resolve("state").toString());
    }

    @Test
    void slotsMoveUnderWritesByReshardPlanFileAndRebalanceAndNothingIsLost() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1);
                Writer writer = new Writer(cluster)) {
            String seed = seed(cluster, 0);
            String target = id(cluster, 2);
            String[] reshard = {"cluster", "reshard", seed, "--from", seed(cluster, 0), "--to", target, "--slots", "900"
            };
            assertThat(execute(with(reshard, "--dry-run"))).as(err.toString()).isZero();
            assertThat(out.toString()).contains("Moving 900 slots from " + seed);
            assertThat(execute(reshard)).isEqualTo(1);
            assertThat(err.toString()).contains("--yes");
            assertThat(slots(cluster, 2)).isEqualTo(5462);

            assertThat(execute(with(reshard, "--yes"))).as(err + "" + out).isZero();
            assertThat(out.toString()).contains("[OK] 900 slots");
            assertThat(slots(cluster, 2)).isEqualTo(6362);
            assertWhole(cluster, seed);

            String plan = folder.resolve("back.plan").toString();
            assertThat(execute("cluster", "rebalance", seed, "--dry-run", "--plan", plan))
                    .as(err.toString())
                    .isZero();
            assertThat(execute("cluster", "apply", plan, seed, "--yes", "--json"))
                    .as(err + "" + out)
                    .isZero();
            assertThat(out.toString()).contains("\"ok\":true");
            assertThat(slots(cluster, 0)).isBetween(5461, 5462);
            assertWhole(cluster, seed);
            assertThat(execute("cluster", "apply", seed, plan, "--yes")).isZero();
            assertThat(out.toString())
                    .as("it was carried out before")
                    .contains("All slots of this plan are where it would bring them");
            assertThat(execute("cluster", "resume", seed)).isZero();
            assertThat(OperationJournals.in(folder.resolve("state/operations")))
                    .as("nobody reads ended ones again")
                    .isEmpty();
            assertThat(OperationJournals.in(folder.resolve("state/operations/ended")))
                    .hasSize(2);
            writer.assertNothingIsLost();
            assertThat(keysOfMasters(cluster)).isEqualTo(KEYS);
        }
    }

    @Test
    void atomicMigrationIsUsedOnRequestAndThePreviewSaysSo() {
        try (MigratingCluster cluster = new MigratingCluster(MigratingCluster.Kind.REDIS, 3)) {
            String seed = cluster.addresses().get(0).hostAndPort();
            String[] reshard = {
                "cluster", "reshard", seed, "--from", cluster.id(0), "--to", cluster.id(2), "--slots", "300", "--atomic"
            };
            assertThat(execute(with(reshard, "--dry-run"))).as(err.toString()).isZero();
            assertThat(out.toString()).contains("[NOTE] These servers move 300 slots (5161–5460) themselves");
            assertThat(execute(with(reshard, "--yes"))).as(err + "" + out).isZero();
            assertThat(out.toString()).contains("[OK] 300 slots with 900 keys moved");
            assertThat(cluster.slots(2)).isEqualTo(5_762);
        }
    }

    @Test
    void aJournalThatCannotBeReadIsPutAsideByTheProgram() throws IOException {
        Path journals = Files.createDirectories(folder.resolve("state/operations"));
        Files.writeString(journals.resolve("20260101-000000-000-reshard.journal"), "cut off by a full dis");
        try (MigratingCluster cluster = new MigratingCluster(MigratingCluster.Kind.REDIS, 3)) {
            String seed = cluster.addresses().get(0).hostAndPort();
            assertThat(execute("cluster", "resume", seed)).isEqualTo(1);
            assertThat(err.toString()).contains("cannot be read", "cluster resume --leave");
            assertThat(execute("cluster", "resume", seed, "--leave")).isZero();
            assertThat(execute("cluster", "resume", seed)).isZero();
            assertThat(OperationJournals.in(journals.resolve("ended"))).hasSize(1);
        }
    }

    private void assertWhole(TestDeployment cluster, String seed) throws IOException {
        Await.until(
                "all nodes agree", () -> execute("cluster", "check", seed, "--accept", "MasterWithoutReplica") == 0);
        for (Path journal : OperationJournals.in(folder.resolve("state/operations"))) {
            assertThat(JournalFile.read(journal).state().phase()).isIn(OperationPhase.DONE, OperationPhase.CANCELLED);
        }
        for (int i = 0; i < 3; i++) {
            assertThat(cluster.send(i, "CLUSTER", "NODES").text().orElseThrow()).doesNotContain("->-", "-<-");
        }
    }

    private static long keysOfMasters(TestDeployment cluster) {
        long keys = 0;
        for (int i = 0; i < 3; i++) {
            keys += ((NodeReply.Int) cluster.send(i, "DBSIZE")).value();
        }
        return keys;
    }

    private static String seed(TestDeployment cluster, int server) {
        return cluster.server(server).address().hostAndPort();
    }

    private static String id(TestDeployment cluster, int server) {
        return cluster.send(server, "CLUSTER", "MYID").text().orElseThrow();
    }

    private static int slots(TestDeployment cluster, int server) {
        String nodes = cluster.send(server, "CLUSTER", "NODES").text().orElseThrow();
        return org.clusterarium.model.parse.ClusterNodesParser.parse(nodes)
                .node(new org.clusterarium.model.topology.NodeId(id(cluster, server)))
                .orElseThrow()
                .slots()
                .size();
    }

    private static String[] with(String[] words, String more) {
        String[] all = java.util.Arrays.copyOf(words, words.length + 1);
        all[words.length] = more;
        return all;
    }

    private int execute(String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return ClusterariumCommand.commandLine(
                        new Environment(new Properties(), environment, InputStream.nullInputStream()))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    /** Fills the cluster and goes on writing to it like an application, remembering what was acknowledged. */
    private static final class Writer implements AutoCloseable {
        private final RedisClusterClient client;
        private final RedisAdvancedClusterCommands<String, String> commands;
        private final Map<String, String> acknowledged = new TreeMap<>();
        private final AtomicBoolean stop = new AtomicBoolean();
        private final Thread thread;
        private volatile Throwable failure = new IllegalStateException("it is still writing");

        Writer(TestDeployment cluster) {
            client = RedisClusterClient.create(
                    RedisURI.create("127.0.0.1", cluster.server(0).address().port()));
            commands = client.connect().sync();
            for (int i = 0; i < KEYS; i++) {
                write(i, 0);
            }
            thread = new Thread(this::write, "writer");
            thread.start();
        }

        private void write() {
            try {
                for (int round = 1; !stop.get(); round++) {
                    for (int i = 0; i < KEYS && !stop.get(); i++) {
                        write(i, round);
                    }
                }
                failure = new java.util.NoSuchElementException();
            } catch (RuntimeException e) {
                failure = e;
            }
        }

        private void write(int i, int round) {
            String key = "key:" + i;
            String value = round + "x".repeat(100);
            commands.set(key, value);
            acknowledged.put(key, value);
        }

        void assertNothingIsLost() {
            end();
            assertThat(failure).isInstanceOf(java.util.NoSuchElementException.class);
            assertThat(acknowledged).hasSize(KEYS);
            acknowledged.forEach(
                    (key, value) -> assertThat(commands.get(key)).as(key).isEqualTo(value));
        }

        @Override
        public void close() {
            end();
            client.shutdown(java.time.Duration.ZERO, java.time.Duration.ofSeconds(2));
        }

        private void end() {
            if (!stop.getAndSet(true)) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
