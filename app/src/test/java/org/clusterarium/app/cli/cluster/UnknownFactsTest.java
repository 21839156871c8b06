package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.LyingProxy;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A guard against loss that lacks its facts stops the operation, and names the fact and the option. */
@Tag("slow")
class UnknownFactsTest {
    /** A hash tag of the first master. */
    private static final String TAG = "{3560}";

    private final Path saved;
    private final Commands commands;

    UnknownFactsTest(@TempDir Path folder) {
        saved = folder.resolve("saved");
        commands = new Commands(folder);
    }

    private static String address(TestDeployment servers, int server) {
        return servers.addresses().get(server).hostAndPort();
    }

    private int backup(TestDeployment servers, String... options) {
        return commands.execute(
                Stream.concat(Stream.of("cluster", "backup", address(servers, 0), saved.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private void refused(int status, String... words) {
        assertThat(status).as(commands.said()).isOne();
        assertThat(commands.err()).contains(words);
    }

    private TestDeployment backedUpCluster() {
        TestDeployment cluster = TestDeployment.cluster(3, 0);
        cluster.send(0, "EVAL", "for i = 1, 400 do redis.call('SET', KEYS[1] .. 'precious' .. i, i) end", "1", TAG);
        cluster.send(2, "EVAL", "for i = 1, 900 do redis.call('SET', KEYS[1] .. 'other' .. i, i) end", "1", "{a}");
        assertThat(backup(cluster)).as(commands.said()).isZero();
        return cluster;
    }

    private Path fileWith(String key) throws IOException {
        try (Stream<Path> files = Files.list(saved)) {
            for (Path file : files.toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(key)) {
                    return file;
                }
            }
        }
        throw new AssertionError("No file has " + key);
    }

    private static void hideInfo(TestDeployment servers, int server) {
        servers.send(server, "ACL", "SETUSER", "default", "-info");
    }

    @Test
    void aDamagedFileOfABackupDoesNotExposeTheOthers() throws IOException {
        try (TestDeployment cluster = backedUpCluster()) {
            Path other = fileWith("other900");
            byte[] whole = Files.readAllBytes(other);
            Files.write(other, Arrays.copyOf(whole, whole.length - 3));
            refused(
                    backup(cluster, "--yes"),
                    "cannot be counted",
                    other.getFileName().toString(),
                    "--lose-writes");

            cluster.send(0, "FLUSHALL");
            refused(backup(cluster, "--yes"), "has 400 keys in slots", "--lose-writes");

            assertThat(fileWith("precious400")).exists();
            assertThat(backup(cluster, "--yes", "--lose-writes"))
                    .as(commands.said())
                    .isZero();
        }
    }

    @Test
    void theFilesOfABackupWithoutItsDescriptionAreProtectedToo() throws IOException {
        try (TestDeployment cluster = backedUpCluster()) {
            Files.delete(saved.resolve("nodes.json"));
            cluster.send(0, "FLUSHALL");

            refused(backup(cluster, "--yes"), "has 400 keys in slots");
            refused(backup(cluster), "--lose-writes");
        }
    }

    @Test
    void aMasterThatHidesItsKeysDoesNotReplaceABackup() throws IOException {
        try (TestDeployment cluster = backedUpCluster()) {
            cluster.send(0, "FLUSHALL");
            hideInfo(cluster, 0);

            refused(
                    backup(cluster, "--yes"),
                    address(cluster, 0) + " does not report its number of keys",
                    "--lose-writes");

            assertThat(fileWith("precious400")).exists();
        }
    }

    @Test
    void aTargetThatHidesItsMemoryGetsNoKeys() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RedisProcess source = RedisProcess.start()) {
            String seed = address(cluster, 0);
            cluster.send(0, "SET", TAG, "1");
            source.send("SET", "c", "1");
            hideInfo(cluster, 1);

            refused(
                    commands.execute(
                            "cluster", "reshard", seed, "--to", address(cluster, 1), "--slot-ranges", "0-9", "--yes"),
                    "+info");
            refused(
                    commands.execute(
                            "cluster",
                            "import",
                            seed,
                            "--from",
                            source.address().hostAndPort(),
                            "--yes"),
                    "+info");
            refused(commands.execute("cluster", "set-config", seed, "maxmemory=1gb", "--yes"), "is unknown", "--evict");

            assertThat(cluster.send(0, "DBSIZE")).isEqualTo(new NodeReply.Int(1));
            assertThat(cluster.send(1, "DBSIZE")).isEqualTo(new NodeReply.Int(0));
        }
    }

    @Test
    void aSourceThatHidesItsMemoryIsNotImportedIntoACache() {
        try (TestDeployment cluster =
                        TestDeployment.cluster(3, 0, "--maxmemory", "1gb", "--maxmemory-policy", "allkeys-lru");
                RedisProcess source = RedisProcess.start()) {
            source.send("SET", "a", "1");
            source.send("ACL", "SETUSER", "default", "-info");

            refused(
                    commands.execute(
                            "cluster",
                            "import",
                            address(cluster, 0),
                            "--from",
                            source.address().hostAndPort(),
                            "--yes"),
                    "does not report its details");
        }
    }

    @Test
    void aBackupThatCannotBeRestoredFails() throws Exception {
        try (TestDeployment cluster = TestDeployment.cluster(1, 0, "--rdbchecksum", "no");
                LyingProxy proxy = new LyingProxy("NOTHING")) {
            cluster.send(0, "SET", "key", "1");
            // as from a later release: a higher version, and an unknown type in front of the key
            String map = proxy.before(
                    cluster.addresses().getFirst(),
                    reply -> reply.replace("REDIS0010", "REDIS0099").replace("\0\3key", "\177\3key"));

            assertThat(commands.execute(
                            "cluster", "backup", map.substring(map.lastIndexOf('=') + 1), saved.toString(), map))
                    .as(commands.said())
                    .isOne();

            assertThat(commands.said()).contains("Done, but a check has failed").doesNotContain("[OK]");
        }
    }

    @Test
    void aSentinelThatHidesItsReplicasIsNotReset() {
        try (TestDeployment servers =
                TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 3)) {
            String seed = servers.sentinels().getFirst().address().hostAndPort();
            String plan = saved.toString();
            assertThat(commands.execute(
                            "sentinel", "reset", seed, TestDeployment.MASTER_NAME, "--dry-run", "--save", plan))
                    .as(commands.said())
                    .isZero();
            servers.sentinels().getLast().ask("ACL", "SETUSER", "default", "-sentinel|slaves");

            refused(
                    commands.execute("cluster", "apply", plan, seed, "--yes"),
                    "does not list its replicas",
                    "--forget-servers");

            servers.sentinels().forEach(sentinel -> sentinel.ask("ACL", "SETUSER", "default", "-sentinel|slaves"));
            assertThat(commands.execute("sentinel", "reset", seed, TestDeployment.MASTER_NAME, "--yes"))
                    .as(commands.said())
                    .isOne();
            assertThat(servers.sentinels())
                    .noneMatch(sentinel -> sentinel.ask("INFO", "commandstats").contains("sentinel|reset"));
        }
    }

    @Test
    void aHarmNeedsItsOptionBeforeTheQuestionIsAsked() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            refused(commands.execute("cluster", "set-config", address(cluster, 0), "maxmemory=100kb"), "--evict");
            refused(
                    commands.execute("cluster", "set-config", address(cluster, 0), "min-replicas-to-write=1"),
                    "--stop-writes");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "REDIS_7", "VALKEY_9"})
    void aServerWithoutPersistenceIsLeftWithoutADump(TestServer version) {
        try (TestDeployment single = TestDeployment.replicated(version, 0, "--repl-diskless-sync", "no")) {
            single.send(0, "SET", "precious", "1");

            refused(commands.execute("keys", "report", "--from", address(single, 0)), "repl-diskless-sync");
            assertThat(backup(single)).as(commands.said()).isZero();

            assertThat(single.server(0).folder().resolve("dump.rdb")).doesNotExist();
            assertThat(single.send(0, "CONFIG", "GET", "repl-diskless-sync").items())
                    .contains(NodeReply.Text.of("no"));
        }
    }
}
