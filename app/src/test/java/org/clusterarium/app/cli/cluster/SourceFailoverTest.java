package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.HashTags;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The source of a move is replaced by its replica while slots are open. */
class SourceFailoverTest {
    private static final String TAG = "{06S}";

    @TempDir
    private Path folder;

    @Test
    void theTargetLearnsTheNewOwnerAndServesAgain() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(3, 1)) {
            String slot = Integer.toString(HashSlot.of(TAG.getBytes(StandardCharsets.UTF_8)));
            String source = cluster.send(0, "CLUSTER", "MYID").text().orElseThrow();
            String target = cluster.send(1, "CLUSTER", "MYID").text().orElseThrow();
            cluster.send(0, "SET", "gone" + TAG, "value");
            cluster.send(0, "SET", "left" + TAG, "value");
            Await.until(
                    () -> "the replica has both",
                    () -> cluster.send(3, "DBSIZE").equals(new NodeReply.Int(2)));
            cluster.send(1, "CLUSTER", "SETSLOT", slot, "IMPORTING", source);
            cluster.send(0, "CLUSTER", "SETSLOT", slot, "MIGRATING", target);
            NodeAddress there = cluster.addresses().get(1);
            assertThat(cluster.send(
                                    0,
                                    "MIGRATE",
                                    there.host(),
                                    Integer.toString(there.port()),
                                    "gone" + TAG,
                                    "0",
                                    "1000")
                            .text())
                    .contains("OK");
            cluster.send(3, "CLUSTER", "FAILOVER");
            Await.until(
                    () -> "the target holds the cluster for down",
                    () -> cluster.send(1, "CLUSTER", "INFO").text().orElse("").contains("cluster_state:fail"));

            String seed = cluster.addresses().get(2).hostAndPort();
            assertThat(commands.execute("cluster", "check", seed)).isEqualTo(1);
            assertThat(commands.out()).contains("According to " + there.hostAndPort());
            assertThat(commands.execute("cluster", "fix", seed, "--yes"))
                    .as(commands.said())
                    .isZero();
            Await.until(
                    () -> "all is well",
                    () -> commands.execute("cluster", "check", seed, "--accept", "MasterWithoutReplica") == 0);
            for (String key : new String[] {"gone" + TAG, "left" + TAG}) {
                assertThat(IntStream.of(1, 3)
                                .mapToObj(node -> cluster.send(node, "GET", key))
                                .filter(NodeReply.Text.of("value")::equals))
                        .as("the owner has " + key)
                        .hasSize(1);
            }
        }
    }

    /** With a timeout of an hour, the move ends only if no request waits for it. */
    @ParameterizedTest
    @ValueSource(strings = {"3000", "3600000"})
    @Tag("slow")
    void aSourceThatHangsIsNamedAndItsSuccessorEndsTheMove(String timeout) {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(3, 1)) {
            IntStream.range(0, 300).forEach(key -> cluster.send(0, "SET", key + TAG, "value"));
            Await.until(
                    "the replica has all keys", () -> cluster.send(3, "DBSIZE").equals(new NodeReply.Int(300)));
            CompletableFuture<Void> hang = CompletableFuture.runAsync(
                    () -> {
                        Await.until(
                                "keys arrive",
                                () -> cluster.send(1, "DBSIZE") instanceof NodeReply.Int keys && keys.value() > 10);
                        cluster.server(0).pause();
                    },
                    Thread::startVirtualThread);
            String target = cluster.addresses().get(1).hostAndPort();

            int exit = commands.execute(
                    "cluster",
                    "reshard",
                    target,
                    "--slot-ranges",
                    "0",
                    "--to",
                    target,
                    "--throttle",
                    "50",
                    "--timeout",
                    timeout,
                    "--yes");

            hang.join();
            cluster.server(0).kill();
            assertThat(exit).as(commands.said()).isEqualTo(5);
            assertThat(commands.said())
                    .containsPattern("Waiting: node .* does not answer: no answer in time")
                    .contains("took over half-moved slots")
                    .doesNotContain("[OK]");
            assertThat(cluster.send(1, "DBSIZE")).isEqualTo(new NodeReply.Int(300));
        }
    }

    /** The target serves no key while it imports from the dead source, so the move from the other source fails too. */
    @Test
    @Tag("slow")
    void aMoveFromSeveralSourcesGoesOnWhenOneOfThemIsReplaced() {
        Commands commands = new Commands(folder);
        List<String> tags = List.of(TAG, HashTags.of(16_000));
        try (TestDeployment cluster = TestDeployment.cluster(3, 1)) {
            for (int key = 0; key < 600; key++) {
                cluster.send(0, "SET", key + tags.get(0), "value");
                cluster.send(2, "SET", key + tags.get(1), "value");
            }
            Await.until(
                    "the replica has all keys", () -> cluster.send(3, "DBSIZE").equals(new NodeReply.Int(600)));
            CompletableFuture<Void> death = CompletableFuture.runAsync(
                    () -> {
                        Await.until(
                                "keys arrive",
                                () -> cluster.send(1, "DBSIZE") instanceof NodeReply.Int keys && keys.value() > 10);
                        cluster.server(0).kill();
                    },
                    Thread::startVirtualThread);
            String target = cluster.addresses().get(1).hostAndPort();

            int exit = commands.execute(
                    "cluster",
                    "reshard",
                    target,
                    "--slot-ranges",
                    "0,16000",
                    "--to",
                    target,
                    "--throttle",
                    "100",
                    "--yes");

            death.join();
            assertThat(exit).as(commands.said()).isEqualTo(5);
            assertThat(commands.said()).contains("took over half-moved slots");
            assertThat(cluster.send(1, "DBSIZE")).isEqualTo(new NodeReply.Int(1_200));
        }
    }

    @Test
    @Tag("slow")
    void aReplicaOfTheSourceThatTakesOverAnotherShardDoesNotStopTheMove() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(3, 1, "--repl-diskless-sync-delay", "0")) {
            IntStream.range(0, 1_000).forEach(key -> cluster.send(0, "SET", key + TAG, "value"));
            String third = cluster.send(2, "CLUSTER", "MYID").text().orElseThrow();
            CompletableFuture<Void> failover = CompletableFuture.runAsync(
                    () -> {
                        Await.until(
                                "keys arrive",
                                () -> cluster.send(1, "DBSIZE") instanceof NodeReply.Int keys && keys.value() > 10);
                        cluster.send(3, "CLUSTER", "REPLICATE", third);
                        Await.until(
                                "it has synced",
                                () -> cluster.server(2).ask("INFO").contains("state=online"));
                        cluster.send(3, "CLUSTER", "FAILOVER", "TAKEOVER");
                    },
                    Thread::startVirtualThread);
            String target = cluster.addresses().get(1).hostAndPort();

            int exit = commands.execute(
                    "cluster", "reshard", target, "--slot-ranges", "0", "--to", target, "--throttle", "100", "--yes");

            failover.join();
            assertThat(cluster.server(3).ask("CLUSTER", "NODES")).contains("myself,master");
            assertThat(exit).as(commands.said()).isZero();
            assertThat(cluster.send(1, "DBSIZE")).isEqualTo(new NodeReply.Int(1_000));
        }
    }

    @Test
    @Tag("slow")
    void writesToTheSuccessorOfAHangingSourceSurviveTheMove() {
        Commands commands = new Commands(folder);
        List<String> tags = IntStream.range(0, 60_000)
                .mapToObj(number -> "{" + number + "}")
                .filter(tag -> HashSlot.of(tag.getBytes(StandardCharsets.UTF_8)) < 2_000)
                .toList();
        try (TestDeployment cluster = TestDeployment.cluster(3, 1)) {
            tags.forEach(tag -> cluster.send(0, "SET", tag, "old"));
            Await.until(
                    "the replica has all keys", () -> cluster.send(3, "DBSIZE").equals(new NodeReply.Int(tags.size())));
            CompletableFuture<List<String>> written = CompletableFuture.supplyAsync(
                    () -> {
                        Await.until(
                                "keys arrive",
                                () -> cluster.send(1, "DBSIZE") instanceof NodeReply.Int keys && keys.value() > 500);
                        cluster.server(0).pause();
                        Await.until(
                                "the replica has taken over",
                                () -> cluster.server(3).ask("CLUSTER", "NODES").contains("myself,master"));
                        return tags.stream()
                                .filter(tag ->
                                        cluster.send(3, "SET", tag, "new").isOk())
                                .toList();
                    },
                    Thread::startVirtualThread);
            String target = cluster.addresses().get(1).hostAndPort();

            int exit =
                    commands.execute("cluster", "reshard", target, "--slot-ranges", "0-1999", "--to", target, "--yes");

            List<String> acknowledged = written.join();
            cluster.server(0).kill();
            assertThat(exit).as(commands.said()).isEqualTo(5);
            assertThat(acknowledged)
                    .isNotEmpty()
                    .allMatch(tag -> cluster.send(1, "GET", tag).equals(NodeReply.Text.of("new")));
        }
    }
}
