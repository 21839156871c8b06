package org.clusterarium.app.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What {@code cluster key}, {@code keys} and {@code edit-key} say and do on real servers. */
@Tag("slow")
class KeyCommandTest {
    private static final int FIELDS = 118_000;

    @TempDir
    private Path folder;

    private Commands commands;

    @AutoClose
    private TestDeployment cluster;

    private String seed;

    @BeforeEach
    void useOwnFolders() {
        commands = new Commands(folder);
    }

    private void start(TestServer server) {
        cluster = TestDeployment.cluster(server, 2, 0);
        seed = cluster.addresses().getFirst().hostAndPort();
    }

    private int ownerOf(String key) {
        return HashSlot.of(key.getBytes(StandardCharsets.UTF_8)) < HashSlot.COUNT / 2 ? 0 : 1;
    }

    /** The key is the first argument. */
    private NodeReply send(String command, String... arguments) {
        NodeReply reply = cluster.send(ownerOf(arguments[0]), command, arguments);
        assertThat(reply.isOk()).as(command + ": " + reply).isTrue();
        return reply;
    }

    private void run(String... words) {
        assertThat(commands.execute(words)).as(commands.said()).isZero();
    }

    private JsonNode look(String key) throws IOException {
        run("cluster", "key", seed, key, "--show", "--json");
        return new ObjectMapper().readTree(commands.out());
    }

    private void edit(String key, String... options) {
        run(Stream.concat(Stream.of("cluster", "edit-key", seed, key, "--yes"), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Runs the command that the last one has named. */
    private void undo() {
        String line = commands.out().replaceAll("(?s).*To undo it, run[^:]*: clusterarium ", "");
        run((line.strip() + " --yes").replace("'", "").split(" "));
    }

    private static String first(JsonNode key) {
        JsonNode element = key.path("elements").path(0);
        return element.path("name").asString() + "=" + element.path("value").asString();
    }

    @ParameterizedTest
    @EnumSource
    void everyTypeIsDescribed(TestServer server) throws IOException {
        start(server);
        send("SET", "text", "hello", "EX", "1000");
        send("RPUSH", "list", "a", "b", "c");
        send("SADD", "set", "a", "b");
        send("ZADD", "sorted", "1.5", "ann", "2", "bob");
        send("HSET", "hash", "field", "{\"a\":1}");
        send("XADD", "stream", "5-1", "temperature", "20");

        JsonNode text = look("text");
        assertThat(text.path("ttlMillis").asLong()).isBetween(1L, 1_000_000L);
        assertThat(text.path("node").asString())
                .isEqualTo(cluster.server(ownerOf("text")).address().hostAndPort());
        assertThat(text.path("slot").asInt()).isEqualTo(HashSlot.of("text".getBytes(StandardCharsets.US_ASCII)));
        assertThat(text.path("size").asInt()).isEqualTo(5);
        assertThat(first(text)).isEqualTo("=hello");
        JsonNode list = look("list");
        assertThat(list.path("size").asInt()).isEqualTo(3);
        assertThat(first(list)).isEqualTo("0=a");
        JsonNode hash = look("hash");
        assertThat(first(hash)).isEqualTo("field={\"a\":1}");
        assertThat(hash.path("elements").path(0).path("forms").path(0).asString())
                .isEqualTo("JSON");
        JsonNode set = look("set");
        assertThat(set.path("elements")).hasSize(2);
        JsonNode sorted = look("sorted");
        assertThat(first(sorted)).isEqualTo("ann=1.5");
        JsonNode stream = look("stream");
        assertThat(first(stream)).isEqualTo("5-1=temperature 20");
        assertThat(List.of(text, list, set, sorted, hash, stream))
                .allMatch(key -> key.path("bytes").asLong() > 0
                        && !key.path("encoding").asString().isEmpty());

        if (server == TestServer.REDIS_8_8) {
            send("ARMSET", "array", "7", "ann", "18446744073709551614", "bob");
            JsonNode array = look("array");
            assertThat(array.path("size").asInt()).isEqualTo(2);
            assertThat(first(array)).isEqualTo("7=ann");
            assertThat(array.path("elements").path(1).path("name").asString()).isEqualTo("18446744073709551614");
            run("cluster", "key", seed, "array", "--show");
            assertThat(commands.out()).contains("array, 2 elements", "bob");
        }

        run("cluster", "key", seed, "hash");
        assertThat(commands.out()).contains("hash, 1 field").doesNotContain("field\":", "{\"a\"");
        assertThat(commands.execute("cluster", "key", seed, "nothing")).isEqualTo(1);
        assertThat(commands.out()).startsWith("There is no key nothing.");
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_8_6", "VALKEY_9"})
    void changesCanBeUndone(TestServer server) throws IOException {
        start(server);
        send("HSET", "{a}", "one", "1", "two", "2");
        send("HPEXPIREAT", "{a}", "4000000000000", "FIELDS", "1", "one");
        send("PEXPIREAT", "{a}", "4000000000000");
        NodeReply before = send("DUMP", "{a}");
        Path value = Files.writeString(folder.resolve("value"), "new");

        edit("{a}", "--persist");
        assertThat(send("TTL", "{a}")).isEqualTo(new NodeReply.Int(-1));
        undo();
        assertThat(send("TTL", "{a}")).isNotEqualTo(new NodeReply.Int(-1));
        send("PEXPIREAT", "{a}", "4000000000000");

        edit("{a}", "--rename", "{a}b");
        assertThat(send("EXISTS", "{a}")).isEqualTo(new NodeReply.Int(0));
        undo();

        edit(
                "{a}",
                "--element",
                "one",
                "--set",
                value.toString(),
                "--copy",
                folder.resolve("1").toString());
        assertThat(send("HGET", "{a}", "one")).isEqualTo(NodeReply.Text.of("new"));
        undo();

        edit("{a}", "--delete", "--copy", folder.resolve("2").toString());
        assertThat(send("EXISTS", "{a}")).isEqualTo(new NodeReply.Int(0));
        undo();
        assertThat(send("DUMP", "{a}")).isEqualTo(before);
        assertThat(send("PEXPIRETIME", "{a}")).isEqualTo(new NodeReply.Int(4_000_000_000_000L));

        try (Stream<Path> files = Files.walk(folder.resolve("state"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file)).doesNotContain("{a}", "new", "two");
            }
        }
    }

    @Test
    void harmfulEditsAreRefused() {
        start(TestServer.REDIS_7);
        send("SET", "a", "1");
        send("SET", "large", "x".repeat(2_000_000));

        assertThat(commands.execute("cluster", "edit-key", seed, "a", "--delete"))
                .isEqualTo(1);
        assertThat(commands.err()).contains("--yes");
        assertThat(commands.execute("cluster", "edit-key", seed, "a", "--yes", "--rename", "b"))
                .isEqualTo(1);
        assertThat(commands.err()).contains("The new name belongs to slot 3,300, but the key is in slot 15,495.");
        Path copy = folder.resolve("copy");
        assertThat(commands.execute(
                        "cluster", "edit-key", seed, "large", "--yes", "--delete", "--copy", copy.toString()))
                .isEqualTo(1);
        assertThat(commands.err()).contains("would block the server");
        assertThat(copy).doesNotExist();
        assertThat(send("EXISTS", "a", "a")).isEqualTo(new NodeReply.Int(2));
        assertThat(send("EXISTS", "large")).isEqualTo(new NodeReply.Int(1));
        edit("large", "--delete");
        assertThat(commands.out()).doesNotContain("undo");
    }

    @Test
    void aKeyIsFoundWhileItsSlotMoves() throws IOException {
        start(TestServer.REDIS_7);
        String slot = Integer.toString(HashSlot.of("a".getBytes(StandardCharsets.US_ASCII)));
        send("SET", "a", "1");
        cluster.send(
                0,
                "CLUSTER",
                "SETSLOT",
                slot,
                "IMPORTING",
                cluster.send(1, "CLUSTER", "MYID").text().orElseThrow());
        cluster.send(
                1,
                "CLUSTER",
                "SETSLOT",
                slot,
                "MIGRATING",
                cluster.send(0, "CLUSTER", "MYID").text().orElseThrow());
        assertThat(first(look("a"))).isEqualTo("=1");
        cluster.send(1, "MIGRATE", "127.0.0.1", "" + cluster.server(0).address().port(), "a", "0", "5000");

        JsonNode moved = look("a");
        assertThat(moved.path("node").asString()).isEqualTo(seed);
        assertThat(first(moved)).isEqualTo("=1");
    }

    @Test
    void keysAreFoundOnAllMasters() {
        start(TestServer.VALKEY_9);
        for (int i = 0; i < 300; i++) {
            send("SET", "user:" + i, "x");
            send("SET", "cart:" + i, "x");
        }
        run("cluster", "keys", seed, "--match", "user:*", "--limit", "1000", "--csv");
        assertThat(commands.out().lines().filter(line -> line.startsWith("user:")))
                .hasSize(300);
        assertThat(commands.out())
                .contains(cluster.server(1).address().hostAndPort())
                .doesNotContain("cart");
        run("cluster", "keys", seed, "--match", "user:*", "--limit", "7");
        assertThat(commands.out()).startsWith("These are the first 7 keys.");
    }

    /** The server measures how long it was held up. On a busy machine it may be interrupted, so one of several looks has to be quick. */
    @ParameterizedTest
    @EnumSource(names = {"REDIS_8_6", "VALKEY_9"})
    void aLargeHashDoesNotHoldUpTheServer(TestServer server) {
        start(server);
        for (int i = 0; i < FIELDS; i += 1_000) {
            List<String> words = new ArrayList<>(List.of("cart"));
            for (int field = i; field < i + 1_000; field++) {
                words.addAll(List.of("881" + field, "{\"items\":3,\"total\":\"41.90\",\"state\":\"paid\"}"));
            }
            send("HSET", words.toArray(String[]::new));
        }
        cluster.everywhere("CONFIG", "SET", "slowlog-log-slower-than", "0");
        Await.until("a look is quick", () -> {
            cluster.everywhere("SLOWLOG", "RESET");
            run("cluster", "key", seed, "cart", "--show");
            assertThat(commands.out()).contains("hash, 118,000 fields", "First fields, as JSON");
            return longestMicros(ownerOf("cart")) < 10_000;
        });
    }

    private long longestMicros(int server) {
        List<NodeReply> log = ((NodeReply.Array) cluster.send(server, "SLOWLOG", "GET", "-1")).items();
        assertThat(log).hasSizeGreaterThan(5);
        return log.stream()
                .map(entry -> ((NodeReply.Array) entry).items().get(2))
                .mapToLong(micros -> ((NodeReply.Int) micros).value())
                .sum();
    }
}
