package org.clusterarium.embeddednode.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.data.rdb.RealServerClient;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Java node gives slots to a Valkey 9 server and takes them back by CLUSTER MIGRATESLOTS, while a client writes. */
class SlotMigrationWithValkeyTest {
    private static final int JAVA_PORT = FreePorts.next(1);
    private static final int REAL_PORT = FreePorts.next(1);
    private static final int KEYS = 2000;
    private static final int LAST_OF_JAVA = 7999;

    @TempDir
    Path folder;

    private interface Condition {
        boolean isMet() throws IOException;
    }

    private static void await(RespSocket seen, Condition condition) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.isMet()) {
            assertThat(System.nanoTime())
                    .as(seen.call("CLUSTER", "GETSLOTMIGRATIONS") + "\n" + seen.call("CLUSTER", "NODES"))
                    .isLessThan(deadline);
        }
    }

    private EmbeddedNode startJava() throws IOException, NodeStartException {
        ConfigStore config = new ConfigStore();
        config.set(Directives.PORT, (long) JAVA_PORT);
        config.set(Directives.DIR, Files.createDirectory(folder.resolve("java")).toString());
        config.set(Directives.CLUSTER_ENABLED, true);
        config.set(Directives.ANSWER_AS, ServerVersion.VALKEY_9_1);
        return EmbeddedNode.start(config, NodeTap.NONE);
    }

    /** Sends a command to the node that serves its key. */
    private static String anywhere(RespSocket first, RespSocket other, String... command) throws IOException {
        String reply = first.call(command);
        return reply.startsWith("-MOVED") ? other.call(command) : reply;
    }

    private static void fill(RespSocket java, RespSocket real) throws IOException {
        for (int i = 0; i < KEYS; i++) {
            assertThat(anywhere(java, real, "SET", "key:" + i, "v" + i)).isEqualTo("OK");
        }
        anywhere(java, real, "RPUSH", "list", "a", "b");
        anywhere(java, real, "ZADD", "zset", "1", "a", "2.5", "b");
        anywhere(java, real, "XADD", "stream", "5-1", "a", "b");
        anywhere(java, real, "XGROUP", "CREATE", "stream", "g", "0");
        anywhere(java, real, "HSET", "hash", "a", "1", "b", "2");
        anywhere(java, real, "HPEXPIREAT", "hash", "4102444800000", "FIELDS", "1", "a");
        anywhere(java, real, "SET", "later", "x", "PXAT", "4102444800000");
    }

    private static String shown(RespSocket java, RespSocket real) throws IOException {
        StringBuilder shown = new StringBuilder();
        for (int i = 0; i < KEYS; i++) {
            shown.append(anywhere(java, real, "GET", "key:" + i)).append(' ');
        }
        return shown
                + anywhere(java, real, "LRANGE", "list", "0", "-1")
                + anywhere(java, real, "ZRANGE", "zset", "0", "-1", "WITHSCORES")
                + anywhere(java, real, "XRANGE", "stream", "-", "+")
                + anywhere(java, real, "XPENDING", "stream", "g")
                + anywhere(java, real, "HPEXPIRETIME", "hash", "FIELDS", "2", "a", "b")
                + anywhere(java, real, "PEXPIRETIME", "later");
    }

    /** Moves slots, writing all the time; answers how many writes were acknowledged. */
    private static long move(RespSocket from, RespSocket to, String... slots) throws IOException {
        String target = to.call("CLUSTER", "MYID");
        List<String> command = new ArrayList<>(List.of("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE"));
        command.addAll(List.of(slots));
        command.addAll(List.of("NODE", target));
        assertThat(from.call(command.toArray(String[]::new))).isEqualTo("OK");
        long[] count = {0};
        await(from, () -> {
            for (int i = 0; i < 20; i++) {
                count[0]++;
                assertThat(anywhere(from, to, "INCR", "counter:" + count[0] % 50))
                        .doesNotStartWith("-");
            }
            String newest = from.call("CLUSTER", "GETSLOTMIGRATIONS").split("name,")[1];
            assertThat(newest).contains("EXPORT").doesNotContain("failed");
            return newest.contains(",success,");
        });
        await(
                to,
                () -> to.call("CLUSTER", "GETSLOTMIGRATIONS").split("name,")[1].contains("IMPORT"));
        return count[0];
    }

    private static long sum(RespSocket java, RespSocket real) throws IOException {
        long sum = 0;
        for (int i = 0; i < 50; i++) {
            String value = anywhere(java, real, "GET", "counter:" + i);
            sum += value.equals("(nil)") ? 0 : Long.parseLong(value);
        }
        return sum;
    }

    @Test
    void slotsMoveInBothDirectionsWithoutLossAndTheLastOneMakesAReplica() throws Exception {
        Path files = Files.createDirectory(folder.resolve("real"));
        EmbeddedNode node = startJava();
        try (RealServerClient server = RealServerClient.start(
                        TestServer.VALKEY_9,
                        REAL_PORT,
                        files,
                        "--cluster-enabled",
                        "yes",
                        "--repl-diskless-sync-delay",
                        "0");
                RespSocket java = new RespSocket(JAVA_PORT);
                RespSocket real = new RespSocket(REAL_PORT)) {
            assertThat(server).isNotNull();
            java.call("CLUSTER", "ADDSLOTSRANGE", "0", Integer.toString(LAST_OF_JAVA));
            real.call("CLUSTER", "ADDSLOTSRANGE", Integer.toString(LAST_OF_JAVA + 1), "16383");
            java.call("CLUSTER", "MEET", "127.0.0.1", Integer.toString(REAL_PORT));
            for (RespSocket one : new RespSocket[] {java, real}) {
                await(one, () -> one.call("CLUSTER", "INFO").contains("cluster_state:ok"));
            }
            fill(java, real);
            String before = shown(java, real);
            long written = move(java, real, "1000", "4999");
            assertThat(shown(java, real)).isEqualTo(before);
            assertThat(java.call("CLUSTER", "COUNTKEYSINSLOT", "1000")).isEqualTo("0");
            written += move(real, java, "3000", "4999", "8000", "12000");
            assertThat(shown(java, real)).isEqualTo(before);
            written += move(java, real, "3000", "12000", "0", "999");
            assertThat(shown(real, real)).isEqualTo(before);
            assertThat(sum(real, real)).isEqualTo(written);
            await(
                    java,
                    () -> java.call("ROLE").startsWith("slave")
                            && java.call("ROLE").contains("connected"));
        } finally {
            node.kill();
        }
    }
}
