package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.LyingProxy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.simulator.lab.OperatorConnection;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exit code 0 means done and verified. Deletes and expiry do not change that, and a loss does. */
@Tag("slow")
class ExitCodesTest {
    private static final int KEYS = 30_000;
    private final Commands commands;

    ExitCodesTest(@TempDir Path folder) {
        commands = new Commands(folder);
    }

    private int reshard(TestDeployment cluster, String slots, List<String> more) {
        List<String> words = new ArrayList<>(List.of(
                "cluster",
                "reshard",
                cluster.addresses().getFirst().hostAndPort(),
                "--to",
                cluster.addresses().get(1).hostAndPort(),
                "--slot-ranges",
                slots,
                "--yes"));
        words.addAll(more);
        return commands.execute(words.toArray(String[]::new));
    }

    /** Deletes more keys than it adds, in all the ways in which applications do. */
    private static void work(TestDeployment cluster, AtomicInteger rounds, AtomicBoolean isOver) {
        try (OperatorConnection source =
                        new OperatorConnection(cluster.addresses().get(0));
                OperatorConnection target =
                        new OperatorConnection(cluster.addresses().get(1))) {
            while (!isOver.get()) {
                int i = rounds.incrementAndGet();
                List<String> lines = List.of(
                        "DEL key:" + i,
                        "UNLINK {" + i + "}a {" + i + "}b",
                        "LPOP list:" + i,
                        "SET brief:" + i + " 1 PX " + (1 + i % 500));
                for (String line : lines) {
                    if (!source.call(line.split(" ")).isOk()) {
                        target.call("ASKING");
                        target.call(line.split(" "));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes keys into the first master. It refuses those of other masters. */
    private static void fill(TestDeployment cluster, String commands) {
        NodeReply reply = cluster.send(0, "EVAL", "for i = 1, " + KEYS + " do " + commands + " end", "0");
        assertThat(reply.isOk()).as(reply.toString()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"REDIS_7,false", "REDIS_8_6,false", "REDIS_8_6,true", "VALKEY_9,true"})
    void aSoundReshardUnderWritesDeletesAndExpiryIsVerified(TestServer server, boolean isAtomic) {
        try (TestDeployment cluster = TestDeployment.cluster(server, 3, 0, "--cluster-node-timeout", "15000")) {
            fill(
                    cluster,
                    "redis.pcall('SET', 'key:' .. i, i) redis.pcall('RPUSH', 'list:' .. i, i) redis.pcall('MSET', '{' .. i .. '}a', i, '{' .. i .. '}b', i)");
            AtomicInteger rounds = new AtomicInteger();
            AtomicBoolean isOver = new AtomicBoolean();
            CompletableFuture<Void> client = CompletableFuture.runAsync(() -> work(cluster, rounds, isOver));
            Await.until("the client works", () -> rounds.get() > 10);
            int exit = reshard(cluster, "0-3999", List.of("--atomic=" + isAtomic));
            isOver.set(true);
            client.join();
            assertThat(exit).as(commands.said()).isZero();
            assertThat(commands.out()).contains("[OK]", "Deletes, expiry and evictions explain");
        }
    }

    @ParameterizedTest
    @CsvSource({"REDIS_7,false", "REDIS_8_6,true", "VALKEY_9,true"})
    void aReshardOfKeysThatExpireIsVerified(TestServer server, boolean isAtomic) {
        try (TestDeployment cluster = TestDeployment.cluster(server, 3, 0, "--cluster-node-timeout", "15000")) {
            fill(
                    cluster,
                    "for _, name in ipairs({'a', 'b', 'c', 'd'}) do redis.pcall('SET', name .. i, i, 'PX', 1 + i % 6000) end");
            int exit = reshard(cluster, "0-3999", List.of("--atomic=" + isAtomic));
            assertThat(exit).as(commands.said()).isZero();
        }
    }

    @Test
    void aKeyThatIsLostOnItsWayIsAFailure() throws Exception {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RedisProcess elsewhere = RedisProcess.start();
                LyingProxy proxy = new LyingProxy(
                        "MIGRATE",
                        migrate -> NodeCommand.of(
                                "MIGRATE", "127.0.0.1", "" + elsewhere.address().port(), "{3560}lost", "0", "5000"))) {
            cluster.send(0, "SET", "{3560}lost", "1");
            int exit = reshard(cluster, "0-9", proxy.before(cluster.addresses()));
            assertThat(exit).as(commands.said()).isOne();
            assertThat(commands.out()).contains("Done, but a check has failed", "keys are lost: at least 1");
        }
    }
}
