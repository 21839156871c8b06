package org.clusterarium.app.cli.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.cli.ClusterariumCommand;
import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.plan.LockRival;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two programs, each with a state folder of its own as on two computers, work on one cluster. */
@Tag("slow")
class TwoProgramsTest {
    private static final int ROUNDS = 12;
    private static final int SLOTS = 20;

    @TempDir
    private Path folder;

    private record Result(int exit, String said) {}

    @Test
    void ofTwoMovesOfTheSameSlotsAtOnceOneRunsAndNoKeyIsLost() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            List<String> keys = fill(cluster, ROUNDS * SLOTS);
            for (int round = 0; round < ROUNDS; round++) {
                String slots = round * SLOTS + "-" + (round * SLOTS + SLOTS - 1);
                // lines the two up: neither can move a key before the other has begun
                cluster.send(1, "CLIENT", "PAUSE", "500", "WRITE");
                cluster.send(2, "CLIENT", "PAUSE", "500", "WRITE");
                CompletableFuture<Result> one = reshard("one", cluster, slots, 1);
                CompletableFuture<Result> other = reshard("other", cluster, slots, 2);
                List<Result> both = List.of(one.join(), other.join());

                assertThat(both).anyMatch(result -> result.exit() == 0);
                assertThat(both)
                        .allMatch(result -> result.exit() == 0
                                || result.said().contains("Another program is changing")
                                || result.said().contains("no longer fits"));
                assertThat(execute("third", "fix", seed(cluster), "--yes").exit())
                        .isZero();
            }
            assertThat(keys)
                    .allMatch(key -> IntStream.range(0, 3)
                            .anyMatch(server -> cluster.send(server, "GET", key).equals(NodeReply.Text.of(key))));
        }
    }

    @Test
    void aRunningMoveRefusesMovesAndRepairsButNoFailover() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 3, "--repl-diskless-sync-delay", "0");
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.OPERATION)) {
            String seed = seed(cluster);
            String holder = "process 4711 of user ann on desk (reshard, begun";
            try (ClusterLock _ =
                    gateway.lock(cluster.addresses(), new LockClaim("reshard", "ann", "desk", 4711, "0"), false)) {
                assertThat(reshard("other", cluster, "0-9", 1).join().said()).contains(holder);
                assertThat(execute("other", "rebalance", seed, "--weight", id(cluster, 0) + "=2", "--dry-run")
                                .said())
                        .contains("could not begin now", holder);

                cluster.send(1, "CLUSTER", "SETSLOT", "5", "IMPORTING", id(cluster, 0));
                cluster.send(0, "CLUSTER", "SETSLOT", "5", "MIGRATING", id(cluster, 1));
                assertThat(List.of(
                                reshard("other", cluster, "100-109", 1).join(),
                                execute("other", "fix", seed, "--yes", "--take-lock"),
                                execute("other", "fix", seed, "--dry-run")))
                        .allMatch(result -> result.exit() != 0 && result.said().contains(holder));
                assertThat(cluster.server(0).ask("CLUSTER", "NODES")).contains("[5->-");

                Await.until(
                        "the replica is in sync",
                        () -> cluster.server(5).ask("INFO", "replication").contains("master_link_status:up"));
                Result failover = execute("other", "failover", seed, id(cluster, 5), "--yes");
                assertThat(failover.exit()).as(failover.said()).isZero();
            }
            Result fix = execute("other", "fix", seed, "--yes");
            assertThat(fix.exit()).as(fix.said()).isZero();
        }
    }

    @Test
    void aMoveThatLosesTheLockStopsAndResumesOnlyWithIt() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.OPERATION)) {
            fill(cluster, 5_000);
            RedisProcess bystander = cluster.server(2);
            CompletableFuture<Result> move = CompletableFuture.supplyAsync(
                    () -> execute(
                            "one",
                            "reshard",
                            seed(cluster),
                            "--slot-ranges",
                            "0-4999",
                            "--to",
                            id(cluster, 1),
                            "--throttle",
                            "200",
                            "--yes"),
                    task -> new Thread(task).start());
            Await.until("keys move", () -> !cluster.send(1, "DBSIZE").equals(new NodeReply.Int(0)));
            String connection = LockRival.in(Map.of(bystander.address(), bystander.send("CLIENT", "LIST")))
                    .getFirst()
                    .connections()
                    .getFirst()
                    .text("id");
            bystander.ask("ACL", "SETUSER", "default", "-client|list");
            try (ClusterLock _ =
                    gateway.lock(List.of(bystander.address()), new LockClaim("fix", "ann", "desk", 4711, "0"), false)) {
                bystander.ask("ACL", "SETUSER", "default", "+client|list");
                bystander.ask("CLIENT", "KILL", "ID", connection);

                assertThat(move.join().said())
                        .contains("[STOPPED]", "has taken the lock of this cluster: process 4711", "To continue");
                assertThat(List.of(
                                execute("one", "resume", seed(cluster)),
                                execute("one", "resume", seed(cluster), "--roll-back"),
                                execute("one", "resume", seed(cluster), "--leave")))
                        .allMatch(result -> result.exit() != 0 && result.said().contains("process 4711"));
            }
            Result resumed = execute("one", "resume", seed(cluster), "--throttle", "0");
            assertThat(resumed.exit()).as(resumed.said()).isZero();
        }
    }

    @Test
    void fixFreesTheLockOfASilentProgramOnlyOnRequest() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                Socket silent = new Socket(
                        InetAddress.getLoopbackAddress(),
                        cluster.server(1).address().port())) {
            String name = new LockClaim("reshard", "ann", "desk", 4711, "0").name(true);
            silent.getOutputStream().write(("CLIENT SETNAME " + name + "\r\n").getBytes(StandardCharsets.US_ASCII));
            Await.until(
                    "it is silent",
                    60,
                    () -> execute("other", "fix", seed(cluster), "--yes").said().contains("has been silent"));

            Result fix = execute("other", "fix", seed(cluster), "--yes", "--take-lock");
            assertThat(fix.exit()).as(fix.said()).isZero();
            assertThat(cluster.server(1).ask("CLIENT", "LIST")).doesNotContain(name);
        }
    }

    /** Stores keys in the slots below this one, each with its name as the value. */
    private static List<String> fill(TestDeployment cluster, int slots) {
        List<String> keys = IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "key" + i)
                .filter(key -> HashSlot.of(key.getBytes(StandardCharsets.US_ASCII)) < slots)
                .limit(3_000)
                .toList();
        keys.forEach(key -> assertThat(cluster.send(0, "SET", key, key)).isEqualTo(NodeReply.Text.OK));
        return keys;
    }

    private CompletableFuture<Result> reshard(String computer, TestDeployment cluster, String slots, int target) {
        String to = id(cluster, target);
        return CompletableFuture.supplyAsync(
                () -> execute(computer, "reshard", seed(cluster), "--slot-ranges", slots, "--to", to, "--yes"),
                task -> new Thread(task).start());
    }

    private static String seed(TestDeployment cluster) {
        return cluster.server(0).address().hostAndPort();
    }

    private static String id(TestDeployment cluster, int server) {
        return cluster.send(server, "CLUSTER", "MYID").text().orElseThrow();
    }

    private Result execute(String computer, String... arguments) {
        String home = folder.resolve(computer).toString();
        Map<String, String> variables = Map.of("CLUSTERARIUM_CONFIG_DIR", home, "CLUSTERARIUM_STATE_DIR", home);
        StringWriter said = new StringWriter();
        int exit = ClusterariumCommand.commandLine(
                        new Environment(new Properties(), variables, InputStream.nullInputStream()))
                .setOut(new PrintWriter(said, true))
                .setErr(new PrintWriter(said, true))
                .execute(Stream.concat(Stream.of("cluster"), Stream.of(arguments))
                        .toArray(String[]::new));
        return new Result(exit, said.toString());
    }
}
