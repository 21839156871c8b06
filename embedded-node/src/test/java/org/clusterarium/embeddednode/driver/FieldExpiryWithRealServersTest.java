package org.clusterarium.embeddednode.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.data.rdb.BytesClient;
import org.clusterarium.embeddednode.data.rdb.RealServerClient;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hashes with expiring fields go from a Java node to the server that it answers as, and back: by MIGRATE, by replication and by file. */
class FieldExpiryWithRealServersTest {
    private static final int JAVA_PORT = FreePorts.next(1);
    private static final int REAL_PORT = FreePorts.next(1);
    private static final List<String> KEYS = List.of("small", "large");
    private static final String LATER = "4102444800000";

    @TempDir
    Path folder;

    private ConfigStore config(ServerVersion version) {
        ConfigStore config = new ConfigStore();
        config.set(Directives.PORT, (long) JAVA_PORT);
        config.set(Directives.DIR, folder.toString());
        config.set(Directives.ANSWER_AS, version);
        return config;
    }

    private static String shown(BytesClient client) throws IOException {
        StringBuilder shown = new StringBuilder();
        for (String key : KEYS) {
            for (String field : List.of("a", "b", "7", "no")) {
                shown.append(text(client.call("HGET", key, field)))
                        .append(text(client.call("HPEXPIRETIME", key, "FIELDS", "1", field)))
                        .append(' ');
            }
            shown.append(text(client.call("HLEN", key))).append('\n');
        }
        return shown.toString();
    }

    private static String text(Object reply) {
        return reply instanceof byte[] bytes ? new String(bytes, java.nio.charset.StandardCharsets.UTF_8) : "" + reply;
    }

    private static void fill(BytesClient client) throws IOException {
        client.call("HSET", "small", "a", "1", "b", "two", "7", "7");
        client.call("HSET", "large", "a", "x".repeat(200), "b", "2");
        for (int i = 0; i < 600; i++) {
            client.call("HSET", "large", Integer.toString(i), "v" + i);
        }
        for (String key : KEYS) {
            client.call("HPEXPIREAT", key, LATER, "FIELDS", "1", "b");
            client.call("HPEXPIREAT", key, "4102444900123", "FIELDS", "1", "7");
        }
    }

    private static void await(BytesClient client, String expected) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        String shown = shown(client);
        while (!shown.equals(expected)) {
            assertThat(System.nanoTime()).as(shown).isLessThan(deadline);
            shown = shown(client);
        }
    }

    private static void migrate(BytesClient from, int to) throws IOException {
        for (String key : KEYS) {
            assertThat(from.call("MIGRATE", "127.0.0.1", Integer.toString(to), key, "0", "20000"))
                    .isEqualTo("OK");
        }
        assertThat(from.call("DBSIZE")).isEqualTo(0L);
    }

    @ParameterizedTest
    @CsvSource({"REDIS_8, REDIS_8_0", "REDIS_8_6, REDIS_8_0", "VALKEY_9, VALKEY_9_1"})
    void fieldsKeepTheirExpiryInEveryTransfer(TestServer program, ServerVersion version) throws Exception {
        Path files = Files.createDirectory(folder.resolve("real"));
        EmbeddedNode node = EmbeddedNode.start(config(version), NodeTap.NONE);
        String before;
        try (BytesClient java = new BytesClient(JAVA_PORT);
                RealServerClient real =
                        RealServerClient.start(program, REAL_PORT, files, "--repl-diskless-sync-delay", "0")) {
            fill(java);
            before = shown(java);
            assertThat(before).contains(LATER);
            migrate(java, REAL_PORT);
            await(real, before);
            migrate(real, JAVA_PORT);
            await(java, before);

            real.call("REPLICAOF", "127.0.0.1", Integer.toString(JAVA_PORT));
            await(real, before);
            java.call("HSETEX", "small", "EXAT", "4102444801", "FIELDS", "1", "a", "later");
            java.call("HGETEX", "large", "PERSIST", "FIELDS", "1", "b");
            before = shown(java);
            await(real, before);

            real.call("REPLICAOF", "NO", "ONE");
            java.call("REPLICAOF", "127.0.0.1", Integer.toString(REAL_PORT));
            real.call("HEXPIREAT", "small", "4102444802", "FIELDS", "2", "a", "b");
            real.call("HPEXPIRE", "small", "1", "FIELDS", "1", "7");
            real.call("HINCRBYFLOAT", "large", "7x", "1");
            while (!real.call("HLEN", "small").equals(2L)) {
                Thread.onSpinWait();
            }
            await(java, shown(real));
            java.call("REPLICAOF", "NO", "ONE");
            before = shown(java);
            assertThat(java.call("SAVE")).isEqualTo("OK");
        } finally {
            node.kill();
        }
        try (RealServerClient real = RealServerClient.start(program, REAL_PORT, folder)) {
            assertThat(shown(real)).isEqualTo(before);
        }
        node = EmbeddedNode.start(config(version), NodeTap.NONE);
        try (BytesClient java = new BytesClient(JAVA_PORT)) {
            await(java, before);
        } finally {
            node.kill();
        }
    }
}
