package org.clusterarium.embeddednode.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.data.rdb.BytesClient;
import org.clusterarium.embeddednode.data.rdb.CapturedDataset;
import org.clusterarium.embeddednode.data.rdb.RealServerClient;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A full synchronisation carries keys of every type from a Java master to a real replica and from a real master to a Java replica. */
class SynchronisationWithRealServersTest {
    private static final int JAVA_PORT = FreePorts.next(1);
    private static final int REAL_PORT = FreePorts.next(1);

    @TempDir
    Path folder;

    private EmbeddedNode startJava() throws IOException, NodeStartException {
        ConfigStore config = new ConfigStore();
        config.set(Directives.PORT, (long) JAVA_PORT);
        config.set(Directives.DIR, Files.createDirectory(folder.resolve("java")).toString());
        return EmbeddedNode.start(config, NodeTap.NONE);
    }

    private static void awaitLink(BytesClient replica) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        String info = "";
        while (!info.contains("master_link_status:up")) {
            assertThat(System.nanoTime()).as(info).isLessThan(deadline);
            info = new String((byte[]) replica.call("INFO", "replication"), StandardCharsets.US_ASCII);
        }
    }

    private RealServerClient startReal(TestServer program) throws Exception {
        return RealServerClient.start(program, REAL_PORT, folder, "--repl-diskless-sync-delay", "0");
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_7", "REDIS_8_6", "REDIS_8_8"})
    void everyTypeIsReplicatedInBothDirections(TestServer program) throws Exception {
        EmbeddedNode node = startJava();
        try (RealServerClient real = startReal(program);
                BytesClient java = new BytesClient(JAVA_PORT)) {
            List<String> keys = CapturedDataset.fill(java);
            List<Object> before = CapturedDataset.shown(java, keys);
            real.call("REPLICAOF", "127.0.0.1", Integer.toString(JAVA_PORT));
            awaitLink(real);
            assertThat(CapturedDataset.shown(real, keys)).isEqualTo(before);
            real.call("REPLICAOF", "NO", "ONE");
            java.call("FLUSHALL");
            java.call("REPLICAOF", "127.0.0.1", Integer.toString(REAL_PORT));
            awaitLink(java);
            assertThat(CapturedDataset.shown(java, keys)).isEqualTo(before);
        } finally {
            node.kill();
        }
    }

    /** What came with redis-server 8.2 to 8.6, in an image and as single writes. */
    @Test
    void aReplicaKeepsUpWithTheCommandsOfANewerMaster() throws Exception {
        EmbeddedNode node = startJava();
        try (RealServerClient real = startReal(TestServer.REDIS_8_6);
                BytesClient java = new BytesClient(JAVA_PORT)) {
            List<String> keys = NewerCommands.write(real, "image");
            java.call("REPLICAOF", "127.0.0.1", Integer.toString(REAL_PORT));
            awaitLink(java);
            assertThat(CapturedDataset.shown(java, keys)).isEqualTo(CapturedDataset.shown(real, keys));

            List<String> more = NewerCommands.write(real, "stream");
            awaitEqual(java, real, more);
            assertThat(real.call("DBSIZE")).isEqualTo(java.call("DBSIZE"));
            assertThat(fullSynchronisations(real))
                    .as("each write was understood")
                    .isEqualTo(1);

            real.call("XACKDEL", more.get(0), "group", "DELREF", "IDS", "1", "1-1");
            awaitEqual(java, real, more);
            assertThat(fullSynchronisations(real)).isEqualTo(2);
        } finally {
            node.kill();
        }
    }

    @Test
    void aReplicaKeepsReleasedEntriesAndCopiesAgainAfterEachChangeOfAnArray() throws Exception {
        EmbeddedNode node = startJava();
        try (RealServerClient real = startReal(TestServer.REDIS_8_8);
                BytesClient java = new BytesClient(JAVA_PORT)) {
            real.call("XADD", "orders", "1-1", "item", "tea");
            real.call("XGROUP", "CREATE", "orders", "group", "0");
            real.call("XREADGROUP", "GROUP", "group", "ann", "STREAMS", "orders", ">");
            real.call("XNACK", "orders", "group", "FAIL", "IDS", "1", "1-1");
            java.call("REPLICAOF", "127.0.0.1", Integer.toString(REAL_PORT));
            awaitLink(java);
            assertThat((List<?>) java.call("XPENDING", "orders", "group", "-", "+", "9"))
                    .hasSize(1);

            for (String guest : List.of("ann", "bob")) {
                real.call("ARSET", "seats", "0", guest);

                long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
                while (!(java.call("DUMP", "seats") instanceof byte[] dumped
                        && new String(dumped, StandardCharsets.ISO_8859_1).contains(guest))) {
                    assertThat(System.nanoTime()).as("the node has " + guest).isLessThan(deadline);
                }
            }
            assertThat(fullSynchronisations(real)).isEqualTo(3);
            assertThat(java.call("XLEN", "orders")).isEqualTo(1L);
        } finally {
            node.kill();
        }
    }

    private static long fullSynchronisations(BytesClient master) throws IOException {
        String info = new String((byte[]) master.call("INFO", "stats"), StandardCharsets.US_ASCII);
        return Long.parseLong(info.replaceAll("(?s).*sync_full:(\\d+).*", "$1"));
    }

    private static void awaitEqual(BytesClient replica, BytesClient master, List<String> keys) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        List<Object> wanted = CapturedDataset.shown(master, keys);
        List<Object> shown = CapturedDataset.shown(replica, keys);
        while (!shown.equals(wanted)) {
            assertThat(System.nanoTime()).as(shown + " instead of " + wanted).isLessThan(deadline);
            shown = CapturedDataset.shown(replica, keys);
        }
    }
}
