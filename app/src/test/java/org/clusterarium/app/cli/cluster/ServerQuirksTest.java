package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.support.BusyClient;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults of real servers from the folder {@code findings}, and what the program does about them. */
class ServerQuirksTest {
    /** Counts as a hundred times the bytes that it takes. */
    private static final String TRANSACTION = "MULTI\r\n" + "GET {b}page\r\n".repeat(200) + "EXEC";

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeEach
    void useOwnFolders() {
        commands = new Commands(folder);
    }

    private void succeed(String... words) {
        assertThat(commands.execute(words)).as(commands.said()).isZero();
    }

    @Test
    void aSlotThatValkeyCannotMigrateMovesKeyByKey() {
        try (TestDeployment cluster =
                TestDeployment.cluster(TestServer.VALKEY_9, 2, 0, "--cluster-node-timeout", "15000")) {
            String slot = "" + HashSlot.of("fields".getBytes(StandardCharsets.UTF_8));
            String target = cluster.addresses().get(0).hostAndPort();
            cluster.send(1, "HSET", "fields", "north", "5");
            cluster.send(1, "HEXPIRE", "fields", "600", "FIELDS", "1", "north");

            assertThat(commands.execute(
                            "cluster", "reshard", target, "--to", target, "--slot-ranges", slot, "--atomic", "--yes"))
                    .isEqualTo(1);
            assertThat(commands.said()).contains("These slots can only move key by key");

            succeed("cluster", "resume", target, "--leave");
            succeed("cluster", "reshard", target, "--to", target, "--slot-ranges", slot, "--yes");
            assertThat(cluster.send(0, "HGET", "fields", "north").text()).contains("5");
        }
    }

    @Test
    @Tag("nightly")
    void noPlanIsMadeFromTrafficThatNeverWas() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(
                TestServer.VALKEY_9, 2, 0, "--cluster-slot-stats-enabled", "yes", "--cluster-node-timeout", "15000")) {
            String seed = cluster.addresses().get(0).hostAndPort();
            String[] rebalance = {"cluster", "rebalance", seed, "--by", "traffic", "--dry-run"};
            cluster.send(0, "SET", "{b}page", "x".repeat(200));
            try (BusyClient ignored = new BusyClient(cluster.server(0).address(), "shop", "GET {b}page")) {
                succeed(rebalance);
            }
            try (BusyClient ignored = new BusyClient(cluster.server(0).address(), "shop", TRANSACTION)) {
                assertThat(commands.execute(rebalance)).as(commands.said()).isEqualTo(1);
            }
            assertThat(commands.err()).contains(seed + " counts ", "Balance by keys or by memory");
        }
    }

    @Test
    void hotKeysShowNoBytesThatNeverTravelled() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8_6, 1, 0)) {
            cluster.send(0, "SET", "{b}page", "x".repeat(200));
            assertThat(networkBytes(cluster, "GET {b}page")).matches("[1-9][0-9]*");
            assertThat(networkBytes(cluster, TRANSACTION)).isEmpty();
        }
    }

    private String networkBytes(TestDeployment cluster, String command) throws IOException {
        try (BusyClient ignored = new BusyClient(cluster.server(0).address(), "shop", command)) {
            succeed("cluster", "hotkeys", cluster.addresses().get(0).hostAndPort(), "--yes", "--seconds", "1", "--csv");
        }
        return commands.out().lines().toList().get(1).split(",")[3];
    }

    @Test
    void theNextServerAtTheAddressOfALostReplicaDoesNotGetThePassword() {
        commands.set("REDISCLI_AUTH", "secret");
        try (RedisProcess master = RedisProcess.start("--requirepass", "secret")) {
            String seed = master.address().hostAndPort();
            int port;
            try (RedisProcess replica = follow(master, "secret")) {
                port = replica.address().port();
            }
            awaitCheck(seed, "Server 127.0.0.1:" + port + " is missing");

            try (RedisProcess stranger =
                    RedisProcess.startOn(port, "--loglevel", "verbose", "--requirepass", "other")) {
                Await.until("it logs connections", () -> stranger.log().contains("Accepted"));
                awaitCheck(seed, "Server 127.0.0.1:" + port + " is missing");
                assertThat(stranger.log()).containsOnlyOnce("Accepted");
            }
        }
    }

    @Test
    @Tag("nightly")
    void aSentinelThatCannotReadItsOwnFileIsReportedWithAdvice() throws IOException {
        String password = "two words";
        commands.set("REDISCLI_AUTH", password);
        try (RedisProcess master = RedisProcess.start("--requirepass", password, "--masterauth", password);
                RedisProcess replica = follow(master, password)) {
            Path file = Files.writeString(
                    folder.resolve("sentinel.conf"),
                    "sentinel monitor shop 127.0.0.1 " + master.address().port()
                            + " 1\nsentinel auth-pass shop \"two words\"\n");
            try (RedisProcess sentinel = RedisProcess.startSentinel(file)) {
                Await.until(
                        "it has read the INFO of the replica",
                        () -> sentinel.send("SENTINEL", "REPLICAS", "shop").items().stream()
                                .anyMatch(known -> known.fields()
                                        .getOrDefault("master-link-status", known)
                                        .exact()
                                        .equals("ok")));
                CompletableFuture<Void> mended =
                        CompletableFuture.runAsync(() -> mend(sentinel, file), Thread::startVirtualThread);
                Operator operator = new Operator(commands::err, question -> {
                    if (question.contains("Restart the Sentinel")) {
                        sentinel.kill();
                        return "";
                    }
                    return question.contains("type yes") ? "yes" : "";
                });
                String seed = sentinel.address().hostAndPort();
                assertThat(commands.execute(operator, "cluster", "maintenance", seed, "--node-by-node", "--yes"))
                        .as(() -> commands.said() + sentinel.log())
                        .isZero();
                mended.join();
            }
        }
    }

    private void mend(RedisProcess sentinel, Path file) {
        Await.until("the way out is named", () -> commands.said().contains("Add them in the line sentinel auth-pass"));
        try {
            assertThat(Files.readString(file)).contains("auth-pass shop two words");
            Files.writeString(file, Files.readString(file).replace("two words", "\"two words\""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        sentinel.startAgain();
    }

    /** Returns when a check has seen the replica. */
    private RedisProcess follow(RedisProcess master, String password) {
        String port = "" + master.address().port();
        RedisProcess replica = RedisProcess.start(
                "--requirepass", password, "--masterauth", password, "--replicaof", "127.0.0.1", port);
        Await.until("it follows", () -> replica.log().contains("Finished with success"));
        awaitCheck(master.address().hostAndPort(), replica.address().hostAndPort());
        return replica;
    }

    private void awaitCheck(String seed, String words) {
        Await.until(commands::said, () -> {
            commands.execute("cluster", "check", seed);
            return commands.out().contains(words);
        });
    }
}
