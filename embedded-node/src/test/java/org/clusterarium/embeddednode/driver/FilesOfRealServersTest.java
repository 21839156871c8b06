package org.clusterarium.embeddednode.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A redis-server starts from the files that a Java node left, and the other way round. */
class FilesOfRealServersTest {
    private static final int JAVA_PORT = FreePorts.next(1);
    private static final int REAL_PORT = FreePorts.next(1);

    @TempDir
    Path folder;

    @BeforeEach
    void needsARealServer() {
        assumeTrue(RealServerClient.isInstalled(), "no redis-server on this machine: its files were not read");
    }

    private EmbeddedNode startJava(boolean appendOnly) throws NodeStartException {
        ConfigStore config = new ConfigStore();
        config.set(Directives.PORT, (long) JAVA_PORT);
        config.set(Directives.DIR, folder.toString());
        config.set(Directives.APPENDONLY, appendOnly);
        return EmbeddedNode.start(config, NodeTap.NONE);
    }

    private static void shutDown(BytesClient client, String... how) throws IOException {
        try {
            assertThat(client.call(how)).isNull();
        } catch (EOFException | SocketException closed) {
            assertThat(closed).isNotNull();
        }
    }

    private List<Object> ofJava(boolean appendOnly, List<String> keys) throws Exception {
        EmbeddedNode node = startJava(appendOnly);
        try (BytesClient client = new BytesClient(JAVA_PORT)) {
            List<Object> shown = CapturedDataset.shown(client, keys);
            shutDown(client, "SHUTDOWN", "NOSAVE");
            assertThat(node.onExit().get(60, TimeUnit.SECONDS)).isZero();
            return shown;
        }
    }

    private List<Object> ofReal(boolean appendOnly, List<String> keys) throws Exception {
        try (RealServerClient real =
                RealServerClient.start(REAL_PORT, folder, "--appendonly", appendOnly ? "yes" : "no")) {
            return CapturedDataset.shown(real, keys);
        }
    }

    @Test
    void anAppendOnlyFileOfAJavaNodeIsReadByARealServerWithBaseAndIncrements() throws Exception {
        EmbeddedNode node = startJava(true);
        try (BytesClient client = new BytesClient(JAVA_PORT)) {
            List<String> keys = CapturedDataset.fill(client);
            assertThat(client.call("BGREWRITEAOF")).isEqualTo("Background append only file rewriting started");
            client.call("DEL", keys.get(0));
            client.call("SET", keys.get(1), "written after the base", "PX", "1000000");
            List<Object> before = CapturedDataset.shown(client, keys);
            shutDown(client, "SHUTDOWN");
            assertThat(node.onExit().get(60, TimeUnit.SECONDS)).isZero();
            assertThat(ofReal(true, keys)).isEqualTo(before);
            assertThat(ofJava(true, keys)).isEqualTo(before);
        }
    }

    private RealServerClient startRedis88(String... options) throws Exception {
        return RealServerClient.start(TestServer.REDIS_8_8, REAL_PORT, folder, options);
    }

    /** Returns the DUMP of the array "seats". It has elements of each kind, one of them compressed, and a cursor. */
    private Object saveArrayOfRedis88() throws Exception {
        try (RealServerClient real = startRedis88()) {
            real.call("ARINSERT", "seats", "short", "long".repeat(100), "42", "1.5");
            real.call("ARSET", "seats", "9000000000", "far");
            real.call("SET", "other", "text");
            assertThat(real.call("SAVE")).isEqualTo("OK");
            return real.call("DUMP", "seats");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anArrayOfRedis88GoesThroughTheFilesOfAJavaNodeUnchanged(boolean appendOnly) throws Exception {
        Object dumped = saveArrayOfRedis88();
        EmbeddedNode node = startJava(appendOnly);
        try (BytesClient client = new BytesClient(JAVA_PORT)) {
            assertThat(client.call("TYPE", "seats")).isEqualTo("array");
            assertThat(client.call("DUMP", "seats")).isEqualTo(dumped);
            for (String line : List.of(
                    "GET seats",
                    "APPEND seats x",
                    "LPUSH seats x",
                    "HGETALL seats",
                    "SORT seats",
                    "SINTER seats",
                    "ZUNION 1 seats",
                    "XLEN seats",
                    "PFCOUNT seats",
                    "LPOP seats",
                    "BITCOUNT seats")) {
                assertThat(client.call(line.split(" "))).as(line).asString().startsWith("-WRONGTYPE");
            }
            assertThat(client.call(bytes("RESTORE"), bytes("copy"), bytes("0"), (byte[]) dumped))
                    .isEqualTo("OK");
            client.call("RENAME", "seats", "chairs");
            client.call("EXPIRE", "chairs", "100000");
            shutDown(client, "SHUTDOWN", "SAVE");
            assertThat(node.onExit().get(60, TimeUnit.SECONDS)).isZero();
        }
        assertThat(savedVersion()).isEqualTo("REDIS0014");
        try (RealServerClient real = startRedis88("--appendonly", appendOnly ? "yes" : "no")) {
            assertThat(real.call("DUMP", "chairs")).isEqualTo(dumped);
            assertThat(real.call("DUMP", "copy")).isEqualTo(dumped);
            assertThat((Long) real.call("TTL", "chairs")).isPositive();
        }
    }

    @Test
    void aReplicaGetsAnArrayAndOlderServersReadTheFileOnceItIsDeleted() throws Exception {
        Object dumped = saveArrayOfRedis88();
        EmbeddedNode node = startJava(false);
        Files.delete(folder.resolve("dump.rdb"));
        try (BytesClient client = new BytesClient(JAVA_PORT)) {
            try (RealServerClient replica = startRedis88("--replicaof", "127.0.0.1", Integer.toString(JAVA_PORT))) {
                // a write before the first replica moves no offset, so WAIT would not wait for it
                assertThat(client.call("WAIT", "1", "30000")).isEqualTo(1L);
                client.call("COPY", "seats", "copy");
                assertThat(client.call("WAIT", "1", "30000")).isEqualTo(1L);
                assertThat(replica.call("DUMP", "seats")).isEqualTo(dumped);
                assertThat(replica.call("DUMP", "copy")).isEqualTo(dumped);
            }
            assertThat(client.call("DEL", "seats", "copy")).isEqualTo(2L);
            shutDown(client, "SHUTDOWN", "SAVE");
            assertThat(node.onExit().get(60, TimeUnit.SECONDS)).isZero();
        }
        assertThat(savedVersion()).isEqualTo("REDIS0010");
    }

    private String savedVersion() throws IOException {
        return Files.readString(folder.resolve("dump.rdb"), StandardCharsets.ISO_8859_1)
                .substring(0, 9);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void restoredPayloadsInTheAppendOnlyFileAreReadByARealServer() throws Exception {
        EmbeddedNode node = startJava(true);
        try (BytesClient client = new BytesClient(JAVA_PORT)) {
            List<String> keys = CapturedDataset.fill(client);
            List<Object> before = CapturedDataset.shown(client, keys);
            shutDown(client, "SHUTDOWN");
            assertThat(node.onExit().get(60, TimeUnit.SECONDS)).isZero();
            assertThat(ofReal(true, keys)).isEqualTo(before);
        }
    }

    @Test
    void anImageOfAJavaNodeIsReadByARealServer() throws Exception {
        EmbeddedNode node = startJava(false);
        try (BytesClient client = new BytesClient(JAVA_PORT)) {
            List<String> keys = CapturedDataset.fill(client);
            List<Object> before = CapturedDataset.shown(client, keys);
            assertThat(client.call("SAVE")).isEqualTo("OK");
            shutDown(client, "SHUTDOWN", "NOSAVE");
            assertThat(node.onExit().get(60, TimeUnit.SECONDS)).isZero();
            assertThat(ofReal(false, keys)).isEqualTo(before);
            assertThat(ofJava(false, keys)).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_7", "REDIS_8_6"})
    void filesOfARealServerAreReadByAJavaNode(TestServer program) throws Exception {
        EmbeddedNode node = startJava(false);
        List<String> keys;
        List<Object> before;
        try (BytesClient client = new BytesClient(JAVA_PORT)) {
            keys = CapturedDataset.fill(client);
            client.call("SAVE");
        } finally {
            node.kill();
        }
        try (RealServerClient real = RealServerClient.start(program, REAL_PORT, folder)) {
            real.call("CONFIG", "SET", "appendonly", "yes");
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
            while (!new String((byte[]) real.call("INFO", "persistence"), StandardCharsets.US_ASCII)
                    .contains("aof_rewrite_in_progress:0")) {
                assertThat(System.nanoTime()).isLessThan(deadline);
                Thread.onSpinWait();
            }
            real.call("SET", keys.get(0), "written after the base");
            real.call("SAVE");
            before = CapturedDataset.shown(real, keys);
            shutDown(real, "SHUTDOWN");
        }
        assertThat(ofJava(true, keys)).isEqualTo(before);
        assertThat(ofJava(false, keys)).isEqualTo(before);
    }
}
