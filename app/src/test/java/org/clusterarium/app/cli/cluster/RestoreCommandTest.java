package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.clusterarium.app.engine.operation.backup.BackupFiles;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.clusterarium.app.engine.operation.run.OperationJournals;
import org.clusterarium.app.engine.storage.PlanStore;
import org.clusterarium.app.support.Commands;
import org.clusterarium.embeddednode.data.rdb.SameValue;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A backup goes into a cluster of another size, and every key is the same as before. */
@Tag("slow")
class RestoreCommandTest {
    private static final int STRINGS = 300;
    private static final String LONG_TEXT = "a text that can be compressed ".repeat(2_000);

    @TempDir
    private Path folder;

    private Path backup;
    private Commands commands;

    @BeforeEach
    void useOwnFolders() {
        commands = new Commands(folder);
        backup = folder.resolve("backup");
    }

    /** Sends a command to whichever master takes it. */
    private static NodeReply send(TestDeployment cluster, String... words) {
        String[] arguments = Stream.of(words).skip(1).toArray(String[]::new);
        return IntStream.range(0, cluster.addresses().size())
                .mapToObj(server -> cluster.send(server, words[0], arguments))
                .filter(reply -> !(reply instanceof NodeReply.Error failure
                        && failure.code().equals("MOVED")))
                .findFirst()
                .orElseThrow();
    }

    private static void must(TestDeployment cluster, String... words) {
        assertThat(send(cluster, words)).as(String.join(" ", words)).isNotInstanceOf(NodeReply.Error.class);
    }

    private static String[] many(String... first) {
        List<String> words = new ArrayList<>(List.of(first));
        for (int i = 0; i < 600; i++) {
            words.add(Integer.toString(i));
            words.add("value " + i);
        }
        return words.toArray(String[]::new);
    }

    private static void fill(TestDeployment cluster) {
        for (int i = 0; i < STRINGS; i++) {
            must(cluster, "SET", "text:" + i, "value " + i);
        }
        must(cluster, "SET", "number", "-12345");
        must(cluster, "SET", "empty", "");
        must(cluster, "SET", "long", LONG_TEXT);
        must(cluster, "SET", "expiring", "soon", "EX", "1000");
        must(cluster, many("RPUSH", "list"));
        must(cluster, "RPUSH", "short list", "a", "b");
        must(cluster, "SADD", "numbers", "1", "2", "70000");
        must(cluster, "SADD", "words", "a", "b", "3");
        must(cluster, many("SADD", "set"));
        must(cluster, many("HSET", "hash"));
        must(cluster, "HSET", "short hash", "field", "value");
        must(cluster, "EXPIRE", "short hash", "1000");
        must(cluster, sorted());
        must(cluster, "XADD", "stream", "1-1", "field", "value");
        must(cluster, "XADD", "stream", "2-1", "field", "value");
        must(cluster, "XGROUP", "CREATE", "stream", "group", "0");
        must(cluster, "XREADGROUP", "GROUP", "group", "reader", "COUNT", "1", "STREAMS", "stream", ">");
    }

    private static String[] sorted() {
        List<String> words = new ArrayList<>(List.of("ZADD", "sorted", "inf", "last"));
        for (int i = 0; i < 200; i++) {
            words.addAll(List.of(i + ".5", "member " + i));
        }
        return words.toArray(String[]::new);
    }

    private static Map<String, Integer> keys(TestDeployment cluster) {
        Map<String, Integer> keys = new TreeMap<>();
        for (int server = 0; server < cluster.addresses().size(); server++) {
            for (byte[] key : cluster.send(server, "KEYS", "*").texts()) {
                keys.put(new String(key, StandardCharsets.UTF_8), server);
            }
        }
        return keys;
    }

    private static void assertSame(TestDeployment before, TestDeployment after) {
        Map<String, Integer> keys = keys(before);
        Map<String, Integer> restored = keys(after);
        assertThat(restored.keySet()).isEqualTo(keys.keySet());
        keys.forEach((key, server) -> {
            int now = restored.get(key);
            assertThat(SameValue.in(dump(before, server, key), dump(after, now, key)))
                    .as(key)
                    .isTrue();
            assertThat(after.send(now, "PEXPIRETIME", key)).as(key).isEqualTo(before.send(server, "PEXPIRETIME", key));
        });
    }

    private static byte[] dump(TestDeployment cluster, int server, String key) {
        return cluster.send(server, "DUMP", key) instanceof NodeReply.Text text ? text.bytes() : new byte[0];
    }

    private int backUp(TestDeployment cluster) {
        return commands.execute(
                "cluster", "backup", cluster.addresses().getFirst().hostAndPort(), backup.toString(), "--yes");
    }

    private int restore(TestDeployment cluster, String... options) {
        List<String> words = new ArrayList<>(List.of(
                "cluster",
                "restore",
                backup.toString(),
                cluster.addresses().getFirst().hostAndPort()));
        words.addAll(List.of(options));
        return commands.execute(words.toArray(String[]::new));
    }

    private void assertComesBack(TestDeployment source, TestDeployment target) {
        fill(source);
        must(source, "SET", "gone", "early", "PX", "3000");
        assertThat(backUp(source)).as(commands.said()).isZero();
        Await.until("a key has expired", () -> send(source, "EXISTS", "gone").equals(new NodeReply.Int(0)));

        assertThat(restore(target, "--dry-run")).as(commands.said()).isZero();
        assertThat(keys(target)).isEmpty();
        assertThat(restore(target, "--yes")).as(commands.said()).isZero();

        assertThat(commands.out()).contains(keys(source).size() + " keys brought");
        assertSame(source, target);
        assertThat(restore(target, "--yes")).isEqualTo(1);
        assertThat(commands.err()).contains("needs an empty cluster");
    }

    @ParameterizedTest
    @EnumSource(
            value = TestServer.class,
            names = {"REDIS_7", "REDIS_8", "VALKEY_9"})
    void everyKeyComesBackInAClusterOfAnotherSize(TestServer server) {
        try (TestDeployment source = TestDeployment.cluster(server, 3, 0);
                TestDeployment target = TestDeployment.cluster(server, 2, 0)) {
            must(
                    source,
                    "FUNCTION",
                    "LOAD",
                    "#!lua name=library\nredis.register_function('one', function() return 1 end)");
            if (server != TestServer.REDIS_7) {
                must(source, "HSET", "hash whose fields expire", "one", "1", "other", "2");
                must(source, "HPEXPIRE", "hash whose fields expire", "1000000", "FIELDS", "1", "one");
            }
            assertComesBack(source, target);
            assertThat(target.send(1, "FUNCTION", "LIST")).isEqualTo(source.send(0, "FUNCTION", "LIST"));
        }
    }

    @Test
    void streamsAndArraysOfRedis88ComeBack() {
        try (TestDeployment source = TestDeployment.cluster(TestServer.REDIS_8_8, 1, 0);
                TestDeployment target = TestDeployment.cluster(TestServer.REDIS_8_8, 1, 0)) {
            must(source, "XADD", "orders", "1-1", "item", "tea");
            must(source, "XGROUP", "CREATE", "orders", "group", "0");
            must(source, "XREADGROUP", "GROUP", "group", "ann", "STREAMS", "orders", ">");
            must(source, "XNACK", "orders", "group", "FATAL", "IDS", "1", "1-1");
            must(source, "ARINSERT", "seats", "ann", "12", "1.5", LONG_TEXT);
            must(source, "ARSET", "seats", "18446744073709551614", "last");

            assertComesBack(source, target);

            assertThat(send(target, "ARNEXT", "seats")).isEqualTo(new NodeReply.Int(4));
        }
    }

    @Test
    void vectorSetsComeBackWhereTheServersHaveTheirModule() {
        try (TestDeployment source = TestDeployment.cluster(TestServer.REDIS_8_8, 1, 0);
                TestDeployment same = TestDeployment.cluster(TestServer.REDIS_8_8, 1, 0);
                TestDeployment older = TestDeployment.cluster(1, 0)) {
            must(source, "SET", "text", "a");
            must(source, "VADD", "vectors", "VALUES", "2", "1", "2", "one");
            must(source, "VADD", "vectors", "VALUES", "2", "3", "1", "other");
            assertThat(backUp(source)).as(commands.said()).isZero();
            assertThat(commands.out()).contains("[OK]");

            assertThat(restore(same, "--yes")).as(commands.said()).isZero();
            assertThat(commands.out()).contains("[OK]", "2 keys brought");
            assertThat(send(same, "VEMB", "vectors", "other")).isEqualTo(send(source, "VEMB", "vectors", "other"));

            assertRefused(older, "vectorset (1)");
            assertThat(restore(older, "--yes", "--skip-modules"))
                    .as(commands.said())
                    .isZero();
            assertThat(keys(older)).containsOnlyKeys("text");
        }
    }

    @Test
    void aFormOfValkeyIsRefusedByRedisBeforeAnyKeyIsSent() {
        try (TestDeployment source = TestDeployment.cluster(TestServer.VALKEY_9, 1, 0);
                TestDeployment target = TestDeployment.cluster(TestServer.REDIS_8_8, 1, 0)) {
            must(source, "SET", "text", "a");
            must(source, "HSETEX", "session", "EX", "1000", "FIELDS", "1", "user", "ann");
            assertThat(backUp(source)).as(commands.said()).isZero();

            assertRefused(target, "One of them is session");
        }
    }

    @Test
    void appendOnlyAndCompressedFilesAreRefusedWithAdvice() throws IOException {
        try (TestDeployment source = TestDeployment.cluster(1, 0, "--appendonly", "yes", "--appendfsync", "always");
                TestDeployment target = TestDeployment.cluster(1, 0)) {
            must(source, "SET", "key", "only in a command");
            must(source, "SAVE");
            Path data = source.server(0).folder();
            Path files = data.resolve("appendonlydir");
            Path commandsOnly = files.resolve("appendonly.aof.1.incr.aof");
            Path withPreamble = Files.copy(data.resolve("dump.rdb"), folder.resolve("preamble"));
            Files.write(withPreamble, Files.readAllBytes(commandsOnly), StandardOpenOption.APPEND);
            Path packed = folder.resolve("dump.rdb.gz");
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
                Files.copy(data.resolve("dump.rdb"), out);
            }

            for (Path path : List.of(files, files.resolve("appendonly.aof.1.base.rdb"), commandsOnly, withPreamble)) {
                assertNotRead(path, target, "run SAVE there");
            }
            assertNotRead(data, target, "name the RDB file itself");
            assertNotRead(packed, target, "gzip");
            backup = data.resolve("dump.rdb");
            assertThat(restore(target, "--yes")).as(commands.said()).isZero();
        }
    }

    @Test
    void previewsOfAnInterruptedRestoreNameTheKeysThatStayAndAReplacedBackup() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(1, 0)) {
            String seed = cluster.addresses().getFirst().hostAndPort();
            must(cluster, "SET", "order", "paid");
            assertThat(backUp(cluster)).as(commands.said()).isZero();
            must(cluster, "FLUSHALL");
            Path plan = folder.resolve("plan.json");
            restore(cluster, "--dry-run", "--save", plan.toString());
            ClusterTopology now = ClusterNodesParser.parse(cluster.server(0).ask("CLUSTER", "NODES"));
            try (JournalFile journal = new OperationJournals(
                            folder.resolve("state").resolve("operations"), problem -> {})
                    .begin(OperationJournals.prepare(PlanStore.load(plan), now, Operation.DEFAULT_SLOTS_PER_STEP))) {
                journal.append(new OperationEvent.Begun(0), System.currentTimeMillis());
            }

            assertThat(commands.execute("cluster", "resume", seed, "--roll-back", "--dry-run"))
                    .isEqualTo(1);
            assertThat(commands.said()).contains("only some of the keys").doesNotContain("Nothing to do");

            commands.execute("cluster", "resume", seed, "--dry-run");
            assertThat(commands.said()).contains("to be completed");
            try (TestDeployment other = TestDeployment.cluster(1, 0)) {
                other.send(0, "SET", "of another cluster", "1");
                assertThat(backUp(other)).as(commands.said()).isZero();
            }
            assertThat(commands.execute("cluster", "resume", seed, "--dry-run")).isEqualTo(1);
            assertThat(commands.said()).contains("holds another backup now");
        }
    }

    private void assertNotRead(Path path, TestDeployment target, String wayOut) {
        backup = path;
        assertRefused(target, wayOut);
        assertThat(commands.execute("keys", "report", path.toString())).isEqualTo(1);
        assertThat(commands.err()).contains(wayOut);
    }

    @Test
    void keysOfJavaNodesComeBack() {
        try (TestDeployment source = TestDeployment.clusterOfJavaNodes(2, 0);
                TestDeployment target = TestDeployment.clusterOfJavaNodes(3, 0)) {
            assertComesBack(source, target);
        }
    }

    @Test
    void anOlderServerThatCannotReadTheValuesGetsNone() {
        try (TestDeployment source = TestDeployment.cluster(TestServer.REDIS_8, 1, 0);
                TestDeployment target = TestDeployment.cluster(1, 0)) {
            must(source, "SADD", "words", "a", "b");
            assertThat(backUp(source)).as(commands.said()).isZero();

            assertThat(restore(target, "--yes")).isEqualTo(1);

            assertThat(commands.err()).contains("cannot read 1 keys", "RDB version 11");
            assertThat(keys(target)).isEmpty();
        }
    }

    @Test
    void damageIsFoundBeforeAnythingChanges() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0)) {
            fill(cluster);
            assertThat(backUp(cluster)).as(commands.said()).isZero();
            cluster.everywhere("FLUSHALL", "SYNC");
            List<Path> files;
            try (Stream<Path> all = Files.list(backup)) {
                files = all.filter(file -> file.toString().endsWith(".rdb")).toList();
            }
            Path file = files.getFirst();
            byte[] whole = Files.readAllBytes(file);
            try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
                bytes.seek(whole.length / 2);
                bytes.write(whole[whole.length / 2] ^ 1);
            }
            assertRefused(cluster, "is damaged");
            try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
                bytes.setLength(whole.length / 2);
            }
            assertRefused(cluster, "is damaged");
            Files.delete(file);
            assertRefused(cluster, "is missing");
            Files.delete(backup.resolve("nodes.json"));
            Files.write(file, whole);
            assertRefused(cluster, "never finished");
        }
    }

    private void assertRefused(TestDeployment cluster, String reason) {
        assertThat(restore(cluster, "--yes")).isEqualTo(1);
        assertThat(commands.err()).contains(reason);
        assertThat(keys(cluster)).isEmpty();
    }

    @Test
    void aSavedPlanDoesNotReplaceKeysThatCameLater() {
        try (TestDeployment cluster = TestDeployment.cluster(1, 0)) {
            must(cluster, "SET", "key", "old");
            assertThat(backUp(cluster)).as(commands.said()).isZero();
            cluster.everywhere("FLUSHALL", "SYNC");
            String plan = folder.resolve("restore.plan").toString();
            assertThat(restore(cluster, "--dry-run", "--plan", plan))
                    .as(commands.said())
                    .isZero();
            must(cluster, "SET", "key", "new");

            String seed = cluster.addresses().getFirst().hostAndPort();
            assertThat(commands.execute("cluster", "apply", plan, seed, "--yes"))
                    .isEqualTo(1);

            assertThat(commands.err()).contains("needs an empty cluster");
            assertThat(send(cluster, "GET", "key")).isEqualTo(NodeReply.Text.of("new"));
        }
    }

    @Test
    void aFullTargetGetsNothing() {
        try (TestDeployment source = TestDeployment.cluster(1, 0);
                TestDeployment target = TestDeployment.cluster(1, 0, "--maxmemory", "2mb")) {
            must(source, "SET", "large", "x".repeat(4 << 20));
            assertThat(backUp(source)).as(commands.said()).isZero();

            assertThat(restore(target, "--yes")).isEqualTo(1);

            assertThat(commands.err()).contains("Raise maxmemory");
            assertThat(keys(target)).isEmpty();
        }
    }

    @Test
    void anInterruptedBackupGoesOnInItsOwnFolder() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            String seed = cluster.addresses().getFirst().hostAndPort();
            assertThat(commands.execute("cluster", "backup", seed, backup.toString()))
                    .isZero();
            Files.delete(backup.resolve("nodes.json"));
            interruptJournal();

            assertThat(commands.execute("cluster", "resume", seed))
                    .as(commands.said())
                    .isZero();

            assertThat(backup.resolve("nodes.json")).exists();
        }
    }

    @Test
    void aShardThatHasRestartedEmptyDoesNotReplaceItsBackup() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(1, 0, "--repl-diskless-sync", "yes")) {
            String seed = cluster.addresses().getFirst().hostAndPort();
            must(cluster, "SET", "key", "value");
            assertThat(backUp(cluster)).isZero();
            interruptJournal();
            cluster.server(0).kill();
            cluster.server(0).startAgain();

            assertThat(commands.execute("cluster", "resume", seed))
                    .as(commands.said())
                    .isOne();

            assertThat(commands.said()).contains("has restarted since the plan was made");
            assertThat(new BackupFiles(backup).shards().getFirst().file())
                    .content(StandardCharsets.ISO_8859_1)
                    .contains("value");
        }
    }

    private void interruptJournal() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            Path journal = files.filter(file -> file.toString().endsWith(".journal"))
                    .findFirst()
                    .orElseThrow();
            // as if the process had died before the end of the first step
            Files.write(
                    journal,
                    Files.readAllLines(journal).stream()
                            .takeWhile(line -> !line.contains(" verified "))
                            .toList());
        }
    }

    @Test
    void aServerOutsideAClusterIsToldToLoadTheFileAndCanDoSo() throws IOException {
        try (RedisProcess server = RedisProcess.start()) {
            String address = server.address().hostAndPort();
            server.ask("SET", "cart", "3");
            assertThat(commands.execute("cluster", "backup", address, backup.toString(), "--yes"))
                    .as(commands.said())
                    .isZero();

            assertThat(commands.execute("cluster", "restore", backup.toString(), address, "--yes"))
                    .isNotZero();
            assertThat(commands.said()).contains("not a cluster", "Copy the RDB file of the backup");
        }
        try (Stream<Path> files = Files.list(backup)) {
            Path data = files.filter(file -> file.toString().endsWith(".rdb"))
                    .findFirst()
                    .orElseThrow();
            Files.copy(data, folder.resolve("dump.rdb"));
        }
        try (RedisProcess server = RedisProcess.start("--dir", folder.toString())) {
            Await.until("the file is loaded", () -> server.ask("GET", "cart").contains("3"));
        }
    }
}
