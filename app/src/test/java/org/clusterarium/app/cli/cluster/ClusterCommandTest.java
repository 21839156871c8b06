package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.clusterarium.app.cli.ClusterariumCommand;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.storage.Settings;
import org.clusterarium.app.engine.storage.SettingsFile;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Tag("slow")
class ClusterCommandTest {
    @TempDir
    private Path folder;

    private final Map<String, String> environment = new HashMap<>();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void useFoldersOfTheTest() {
        environment.put("CLUSTERARIUM_CONFIG_DIR", folder.toString());
        environment.put("CLUSTERARIUM_STATE_DIR", folder.resolve("state").toString());
    }

    @Test
    void aLongListOfRangesIsFoldedAndJsonHasAll() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            String seed = cluster.server(0).address().hostAndPort();
            for (int slot = 1; slot < 60; slot += 2) {
                cluster.send(0, "CLUSTER", "DELSLOTS", Integer.toString(slot));
            }

            execute("cluster", "info", seed);
            assertThat(out.toString()).contains("slots 0, 2, 4, ", ", 38 and 11 more ranges (--json lists all)");
            execute("cluster", "info", seed, "--json");
            assertThat(out.toString()).contains("\"ranges\":\"[0, 2, 4, ", ", 56, 58, 60-546");
        }
    }

    @Test
    void aDeadReplicaIsNotCounted() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1, "--cluster-node-timeout", "1000")) {
            String seed = cluster.server(0).address().hostAndPort();
            cluster.server(3).kill();
            Await.until(
                    "the replica is flagged",
                    () -> cluster.server(0).ask("CLUSTER", "NODES").contains("slave,fail "));

            assertThat(execute("cluster", "check", seed)).as(err + "" + out).isEqualTo(4);
            assertThat(out.toString()).doesNotContain("| 1 replica.").containsOnlyOnce("...) does not answer");
        }
    }

    @Test
    void aClusterIsCheckedAndItsDamageFound() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            String seed = cluster.server(1).address().hostAndPort();
            assertThat(execute("cluster", "check", seed)).as(err + "" + out).isEqualTo(4);
            assertThat(execute("cluster", "check", seed, "--accept", "MasterWithoutReplica"))
                    .as(err + "" + out)
                    .isZero();
            assertThat(out.toString()).contains("[OK] All nodes agree. All 16384 slots covered.");
            assertThat(execute("cluster", "info", "redis://" + seed)).isZero();
            assertThat(out.toString()).contains("[OK] 0 keys in 3 masters.", "5461 slots | 0 replicas.");

            cluster.send(0, "CLUSTER", "DELSLOTS", "7");
            cluster.send(
                    1,
                    "CLUSTER",
                    "SETSLOT",
                    "9000",
                    "MIGRATING",
                    cluster.send(2, "CLUSTER", "MYID").text().orElseThrow());
            assertThat(execute(
                            "cluster",
                            "check",
                            "-h",
                            "127.0.0.1",
                            "-p",
                            "" + cluster.server(2).address().port(),
                            "--json"))
                    .isEqualTo(1);
            JsonNode json = new ObjectMapper().readTree(out.toString());
            assertThat(json.path("ok").asBoolean()).isFalse();
            assertThat(json.path("findings").toString()).contains("SlotOpen", "9000");
            assertThat(json.path("nodes")).hasSize(3);

            String target = cluster.send(2, "CLUSTER", "MYID").text().orElseThrow();
            cluster.send(1, "CLUSTER", "SETSLOT", "9001", "MIGRATING", target);
            assertThat(execute("cluster", "check", seed)).isEqualTo(1);
            assertThat(out.toString()).as("the worst first").startsWith("[ERR] ");
            assertThat(out.toString().lines().filter(line -> line.contains("marked as migrating")))
                    .as("a killed reshard leaves hundreds")
                    .singleElement()
                    .asString()
                    .contains("2 slots (9000-9001) are still marked");
        }
    }

    /** Addresses, slots, keys and the verdicts, in the words that both use. */
    @Test
    void checkReportsTheSameAsRedisCli() throws IOException {
        Pattern facts = Pattern.compile(
                "127\\.0\\.0\\.1:\\d+|(?<=\\[)\\d+-\\d+(?=])|\\d+ keys \\| \\d+ slots|\\d+ keys in \\d+ masters"
                        + "|[\\d.]+ keys per slot on average|All nodes agree|All 16384 slots covered");
        try (TestDeployment cluster = TestDeployment.cluster(3, 3)) {
            cluster.send(0, "SET", "{06S}", "slot 0");
            String seed = cluster.server(1).address().hostAndPort();
            Process other = new ProcessBuilder("redis-cli", "--cluster", "check", seed)
                    .redirectErrorStream(true)
                    .start();
            List<String> told = facts.matcher(new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .map(MatchResult::group)
                    .distinct()
                    .toList();
            assertThat(told).hasSizeGreaterThan(15);

            assertThat(execute("cluster", "check", seed)).isZero();
            assertThat(out.toString()).contains(told);
        }
    }

    @Test
    void aCallIsHeldByItsModeAndChangesAreWrittenDown() throws IOException {
        try (RedisProcess server = RedisProcess.start("--requirepass", "sesame")) {
            environment.put("REDISCLI_AUTH", "sesame");
            String seed = server.address().hostAndPort();
            assertThat(execute("cluster", "call", seed, "CONFIG", "GET", "maxmemory"))
                    .isZero();
            assertThat(out.toString()).contains(seed + ": 1) \"maxmemory\"");
            assertThat(execute("cluster", "call", seed, "CONFIG", "SET", "maxmemory", "100mb"))
                    .isEqualTo(1);
            assertThat(err.toString()).contains("Nothing was sent. --operate permits it.");
            assertThat(execute("cluster", "call", seed, "--operate", "CONFIG", "SET", "maxmemory", "100mb"))
                    .isZero();
            assertThat(execute("cluster", "call", seed, "--operate", "FLUSHALL"))
                    .isEqualTo(1);
            try (var audits = Files.list(folder.resolve("state/audit"))) {
                assertThat(audits.map(ClusterCommandTest::read).toList())
                        .singleElement()
                        .asString()
                        .contains("CONFIG SET maxmemory 100mb")
                        .doesNotContain("sesame", "FLUSHALL");
            }
        }
    }

    @Test
    void productionNeedsItsNameAndTheSavedConnectionIsUsed() throws IOException {
        try (RedisProcess server = RedisProcess.start()) {
            NodeAddress dead = NodeAddress.of("127.0.0.1", FreePorts.next(1));
            saveProduction("shop", dead, server.address());
            String[] call = {"cluster", "call", "--connection", "shop", "--operate", "CONFIG", "SET", "maxmemory", "7mb"
            };
            assertThat(execute(call)).isEqualTo(1);
            assertThat(err.toString()).contains("PROD", "--confirm");
            String[] confirmed = {
                "cluster",
                "call",
                "--connection",
                "shop",
                "--operate",
                "--confirm",
                "shop",
                "CONFIG",
                "SET",
                "maxmemory",
                "7mb"
            };
            execute(confirmed);
            assertThat(out.toString()).contains(server.address().hostAndPort() + ": OK");
            assertThat(execute("cluster", "info", "--connection", "other")).isEqualTo(1);
        }
    }

    @Test
    void aSavedConnectionUsesItsOtherNodesIfTheTypedOneIsDown() throws IOException {
        try (RedisProcess server = RedisProcess.start()) {
            NodeAddress dead = NodeAddress.of("127.0.0.1", FreePorts.next(1));
            save(ConnectionSettings.to("shop", List.of(dead)).withLastKnown(List.of(dead, server.address())));

            assertThat(execute("cluster", "call", "--connection", "shop", "PING"))
                    .as(err.toString())
                    .isZero();
            assertThat(out.toString()).contains(server.address().hostAndPort() + ": PONG");
            assertThat(err.toString()).contains(dead.hostAndPort() + " cannot be reached");
            assertThat(execute("cluster", "info", "--connection", "shop", dead.hostAndPort()))
                    .as("an address on the command line is meant as it is")
                    .isEqualTo(1);
        }
    }

    @Test
    void productionNeedsItsNameAlsoWhereAnAddressLeadsThere() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            saveProduction("shop", cluster.server(0).address());
            String target = cluster.send(2, "CLUSTER", "MYID").text().orElseThrow();
            for (int server : new int[] {0, 1}) {
                String seed = cluster.server(server).address().hostAndPort();
                assertThat(execute("cluster", "reshard", seed, "--to", target, "--slots", "7", "--yes"))
                        .as("through server %d: %s", server, out)
                        .isEqualTo(1);
                assertThat(err.toString()).contains("saved as shop", "PROD", "--confirm");
            }
            String other = cluster.server(1).address().hostAndPort();
            assertThat(execute("cluster", "reshard", other, "--to", target, "--slots", "7", "--dry-run"))
                    .as(err.toString())
                    .isZero();
            assertThat(execute(
                            "cluster", "reshard", other, "--to", target, "--slots", "7", "--yes", "--confirm", "shop"))
                    .as(err.toString())
                    .isZero();
            assertThat(out.toString()).contains("[OK] 7 slots");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost"})
    @Tag("slow")
    void aSavedConnectionOutlivesTheRemovalOfItsOnlySeed(String host) throws IOException {
        try (TestDeployment servers = TestDeployment.cluster(1, 1)) {
            NodeAddress seed = servers.addresses().getLast();
            saveProduction("shop", NodeAddress.of(host, seed.port()));

            assertThat(execute(
                            "cluster",
                            "remove-node",
                            "--connection",
                            "shop",
                            seed.hostAndPort(),
                            "--yes",
                            "--confirm",
                            "shop"))
                    .as(err.toString())
                    .isZero();
            execute("cluster", "check", "--connection", "shop");
            assertThat(out.toString()).contains("16384 slots").doesNotContain("Outage");
        }
    }

    private void saveProduction(String name, NodeAddress... seeds) throws IOException {
        save(ConnectionSettings.to(name, List.of(seeds)).withLabel(ConnectionLabel.PROD));
    }

    private void save(ConnectionSettings connection) throws IOException {
        new SettingsFile(folder.resolve("settings.json"))
                .save(new Settings(Settings.DEFAULT.window(), Settings.DEFAULT.lastDeployment(), List.of(connection)));
    }

    @Test
    void aPastedAddressIsNoPassword() {
        for (String address : List.of("127.0.0.1:1@10001", "127.0.0.1:1@10001,node-1", "127.0.0.1：1")) {
            assertThat(execute("cluster", "check", address, address)).isEqualTo(3);
            assertThat(err.toString())
                    .contains("Nothing is listening on 127.0.0.1:1.")
                    .doesNotContain("REDISCLI_AUTH");
        }
        assertThat(execute("cluster", "check", "u：hunter2＠127.0.0.1:1")).isEqualTo(2);
        assertThat(err.toString()).contains("REDISCLI_AUTH").doesNotContain("hunter2");
    }

    @Test
    void passwordArgumentsAreRefusedAndMistakesAreExplained() {
        assertThat(execute("cluster", "check", "127.0.0.1:1", "-a", "hunter2")).isEqualTo(2);
        assertThat(err.toString()).contains("REDISCLI_AUTH");
        assertThat(execute("cluster", "check", "redis://u:hunter2@127.0.0.1:1")).isEqualTo(2);
        assertThat(err.toString()).contains("REDISCLI_AUTH").doesNotContain("hunter2");
        assertThat(execute("cluster", "check")).isEqualTo(2);
        assertThat(execute("cluster", "check", "127.0.0.1:1"))
                .as("the state is unknown")
                .isEqualTo(3);
        assertThat(err.toString()).contains("Nothing is listening on 127.0.0.1:1.");
        try (RedisProcess server = RedisProcess.start("--requirepass", "sesame")) {
            assertThat(execute("cluster", "info", server.address().hostAndPort()))
                    .isEqualTo(1);
            assertThat(err.toString()).contains("asks for a password").contains("--askpass");
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private int execute(String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return ClusterariumCommand.commandLine(
                        new Environment(new Properties(), environment, InputStream.nullInputStream()))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }
}
