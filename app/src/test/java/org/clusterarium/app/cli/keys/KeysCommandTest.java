package org.clusterarium.app.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What {@code keys report} says of real servers and their files. */
@Tag("slow")
class KeysCommandTest {
    private static final Map<String, String> TYPES = Map.of(
            "string",
            "STRING",
            "list",
            "LIST",
            "set",
            "SET",
            "zset",
            "SORTED_SET",
            "hash",
            "HASH",
            "stream",
            "STREAM",
            "array",
            "ARRAY");

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeEach
    void useOwnFolders() {
        commands = new Commands(folder);
    }

    private static void must(TestDeployment cluster, List<String> words) {
        NodeReply reply =
                cluster.send(0, words.getFirst(), words.subList(1, words.size()).toArray(String[]::new));
        assertThat(reply).as(words.getFirst()).isNotInstanceOf(NodeReply.Error.class);
    }

    private static void many(
            TestDeployment cluster, String command, String key, int count, IntFunction<List<String>> item) {
        List<String> words = new ArrayList<>(List.of(command, key));
        for (int i = 0; i < count; i++) {
            words.addAll(item.apply(i));
        }
        must(cluster, words);
    }

    /** Every type in each of its forms. */
    private static void fill(TestDeployment cluster) {
        for (int i = 0; i < 100; i++) {
            must(cluster, List.of("SET", "text:" + i, "v".repeat(7 * i)));
            must(cluster, List.of("SET", "number:" + i, "1700000000" + i, "EX", "100000"));
        }
        for (int count : new int[] {3, 40, 900}) {
            many(cluster, "RPUSH", "list:" + count, count, i -> List.of("element " + i));
            many(cluster, "SADD", "numbers:" + count, count, i -> List.of(Integer.toString(i)));
            many(cluster, "SADD", "set:" + count, count, i -> List.of("member of a set " + i));
            many(cluster, "HSET", "hash:" + count, count, i -> List.of("field:" + i, "value number " + i));
            many(cluster, "ZADD", "sorted:" + count, count, i -> List.of(i + ".5", "member:" + i));
            for (int i = 0; i < count; i++) {
                must(cluster, List.of("XADD", "stream:" + count, (i + 1) + "-1", "field", "value " + i));
            }
        }
        must(cluster, List.of("XGROUP", "CREATE", "stream:900", "group", "0"));
        must(cluster, List.of("XREADGROUP", "GROUP", "group", "reader", "COUNT", "200", "STREAMS", "stream:900", ">"));
    }

    private JsonNode json() throws IOException {
        return new ObjectMapper().readTree(commands.out());
    }

    private static Map<String, Long> byName(JsonNode groups) {
        Map<String, Long> bytes = new TreeMap<>();
        groups.forEach(group ->
                bytes.put(group.path("name").asString(), group.path("bytes").asLong()));
        return bytes;
    }

    /** For conda-forge's builds of 6.2, 7.2 and 7.4, the estimate of hashes is 11 % too high. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"REDIS_6_2", "REDIS_7_2", "REDIS_7_4"})
    void sizesAreThoseOfMemoryUsage(TestServer server) throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(server, 1, 1)) {
            fill(cluster);
            if (server == TestServer.REDIS_8_8) {
                for (int count : new int[] {3, 40, 900, 5_000}) {
                    many(cluster, "ARINSERT", "texts:" + count, count, i -> List.of("element number " + i));
                    many(cluster, "ARMSET", "gaps:" + count, count, i -> List.of(Integer.toString(7 * i), i + ".5"));
                }
            }
            Map<String, Long> usage = new TreeMap<>();
            for (byte[] key : cluster.send(0, "KEYS", "*").texts()) {
                String name = new String(key, StandardCharsets.UTF_8);
                String type = cluster.send(0, "TYPE", name).text().orElseThrow();
                NodeReply bytes = cluster.send(0, "MEMORY", "USAGE", name, "SAMPLES", "0");
                usage.merge(TYPES.get(type), ((NodeReply.Int) bytes).value(), Long::sum);
            }

            String address = cluster.addresses().getFirst().hostAndPort();
            assertThat(commands.execute("keys", "report", "--from", address, "--json"))
                    .as(commands.said())
                    .isZero();
            assertThat(commands.err()).contains("a replica. It forks once");
            Map<String, Long> told = byName(json().path("types"));
            assertThat(told.keySet()).isEqualTo(usage.keySet());
            told.forEach((type, bytes) -> assertThat(bytes).as(type).isCloseTo(usage.get(type), withinPercentage(10)));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "REDIS_7"})
    void aSmallStreamHasSpareRoomOnlyWhereTheServerReservesIt(TestServer server) throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(server, 1, 0)) {
            must(cluster, List.of("XADD", "stream", "1-1", "field", "value"));
            long usage = ((NodeReply.Int) cluster.send(0, "MEMORY", "USAGE", "stream")).value();
            must(cluster, List.of("SAVE"));

            commands.execute(
                    "keys",
                    "report",
                    cluster.server(0).folder().resolve("dump.rdb").toString(),
                    "--json");

            assertThat(byName(json().path("types")).values())
                    .singleElement(InstanceOfAssertFactories.LONG)
                    .isCloseTo(usage, withinPercentage(50));
        }
    }

    /** The file of a server with some keys. */
    private Path saved(int keys) throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(1, 0)) {
            for (int i = 0; i < keys; i++) {
                must(cluster, List.of("SET", "user:" + i + ":name", "somebody"));
            }
            must(cluster, List.of("SAVE"));
            return Files.copy(cluster.server(0).folder().resolve("dump.rdb"), folder.resolve(keys + ".rdb"));
        }
    }

    @Test
    void aDamagedFileGivesWhatCanBeRead() throws IOException {
        Path file = saved(1_000);
        try (RandomAccessFile cut = new RandomAccessFile(file.toFile(), "rw")) {
            cut.setLength(cut.length() / 2);
        }
        assertThat(commands.execute("keys", "report", file.toString(), "--json"))
                .isEqualTo(1);
        JsonNode report = json();
        assertThat(report.path("ok").asBoolean()).isFalse();
        assertThat(report.path("keys").asInt()).isBetween(400, 600);
        String problem = report.path("sources").path(0).path("problem").asString();
        assertThat(problem).startsWith("Unexpected end of RDB file at offset " + Files.size(file) / 100);
        assertThat(commands.err()).contains(problem);

        Path other = Files.writeString(folder.resolve("other"), "This is no RDB file.");
        assertThat(commands.execute("keys", "report", other.toString())).isEqualTo(1);
        assertThat(commands.out()).isEmpty();
        assertThat(commands.err()).contains("Wrong signature");
    }

    @Test
    void anEarlierFileOrReportReportsWhatHasGrown() throws IOException {
        Path before = saved(100);
        Path now = saved(300);
        commands.execute("keys", "report", before.toString(), "--json");
        Path report = Files.writeString(folder.resolve("report.json"), commands.out());

        for (Path earlier : List.of(before, report)) {
            assertThat(commands.execute("keys", "report", now.toString(), "--since", earlier.toString(), "--json"))
                    .isZero();
            JsonNode grown = json().path("grown").path("prefixes");
            assertThat(grown).hasSize(1);
            assertThat(grown.path(0).path("name").asString()).isEqualTo("user:*:name");
            assertThat(grown.path(0).path("keys").asInt()).isEqualTo(200);
        }
        commands.execute("keys", "report", before.toString(), "--since", now.toString());
        assertThat(commands.out()).contains("less.", "user:*:name", "-200");
    }

    @Test
    void aFolderIsNoEarlierReport() throws IOException {
        assertThat(commands.execute("keys", "report", saved(100).toString(), "--since", folder.toString()))
                .isEqualTo(1);
        assertThat(commands.err()).contains("is a folder", "keys report FOLDER --json");
    }

    @Test
    void aMasterIsOnlyReadIfItIsNamed() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0)) {
            String first = cluster.addresses().getFirst().hostAndPort();
            String second = cluster.addresses().getLast().hostAndPort();
            assertThat(commands.execute("keys", "report", "--from", first)).isEqualTo(1);
            assertThat(commands.err()).contains("--from " + second);
            assertThat(cluster.server(1).log()).doesNotContain("SYNC");

            assertThat(commands.execute("keys", "report", "--from", first, "--from", second, "--json"))
                    .as(commands.said())
                    .isZero();
            assertThat(json().path("sources")).hasSize(2);
        }
    }

    @Test
    void aHeavySlotLeadsToAPlan() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0)) {
            for (int i = 0; i < 100; i++) {
                cluster.send(0, "SET", "other:" + i, "1");
                must(cluster, List.of("SET", "{b}" + i, "v".repeat(500)));
            }
            String first = cluster.addresses().getFirst().hostAndPort();
            String second = cluster.addresses().getLast().hostAndPort();

            assertThat(commands.execute("keys", "report", "--from", first, "--from", second))
                    .as(commands.said())
                    .isZero();

            assertThat(commands.out())
                    .contains("Slot 3300 takes", "reshard " + second + " --slot-ranges 3300 --to " + second);
        }
    }

    @Test
    void namesMayBeLong() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(1, 0)) {
            String name = "a long name with many words and letters that goes on until here:";
            for (int i = 0; i < 5_000; i++) {
                must(cluster, List.of("SET", name + i, "1"));
            }
            must(cluster, List.of("SET", "x".repeat(200_000), "1"));
            String address = cluster.addresses().getFirst().hostAndPort();

            assertThat(commands.execute("keys", "report", "--from", address, "--json"))
                    .as(commands.said())
                    .isZero();

            assertThat(json().path("keys").asLong()).isEqualTo(5_001);
            assertThat(byName(json().path("prefixes"))).containsKey(name);
        }
    }

    @Test
    void theAddressOfASentinelIsEnough() {
        try (TestDeployment pair =
                TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 1)) {
            String sentinel = pair.sentinels().getFirst().address().hostAndPort();

            assertThat(commands.execute("keys", "report", "--from", sentinel))
                    .as(commands.said())
                    .isZero();
        }
    }
}
