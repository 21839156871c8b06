package org.clusterarium.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Arguments mean what they say: each is used, or the command is wrong usage. */
class ArgumentsTest {
    private final Path folder;
    private final Commands commands;

    ArgumentsTest(@TempDir Path folder) {
        this.folder = folder;
        commands = new Commands(folder);
    }

    private static String address(TestDeployment servers, int index) {
        return servers.addresses().get(index).hostAndPort();
    }

    private void succeeds(String... arguments) {
        int exit = commands.execute(arguments);
        assertThat(exit).as(commands.said()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster check @ deep",
                "cluster key @ cart:7 cart:8",
                "cluster edit-key @ a b --delete --yes",
                "cluster edit-key -p # cart:7 cart:8 --delete --yes",
                "cluster edit-key @ a --element b --expire 1 --yes",
                "cluster keys @ cart",
                "cluster backup @ one two",
                "cluster backup localhost one two",
                "cluster restore one @ two",
                "cluster set-timeout @ soon 5000",
                "cluster set-config @ save=3600 1",
                "cluster set-config @ save=3600 1 hz=20",
                "cluster set-config @ hz=20 HZ=30",
                "cluster set-config @ hz 20",
                "cluster resume @ leave",
                "sentinel remove @ shop cart --yes",
                "sentinel failover @ shop cart",
                "sentinel reset @ shop cart",
                "sentinel check @ shop",
                "incident show 1 2",
                "migrate @ @ @"
            })
    void aSurplusArgumentIsWrongUsage(String line) {
        try (RedisProcess server = RedisProcess.start()) {
            int exit = commands.execute(line.replace("@", server.address().hostAndPort())
                    .replace("#", "" + server.address().port())
                    .split(" "));
            assertThat(exit).as(commands.said()).isEqualTo(2);
        }
    }

    @Test
    void anAtSignDoesNotNameAFileOfArguments() throws IOException {
        String key = "@" + Files.writeString(folder.resolve("todo"), "cart:7");
        try (TestDeployment server = TestDeployment.replicated(TestServer.REDIS_7, 0)) {
            server.send(0, "MSET", key, "1", "cart:7", "1");
            succeeds("cluster", "edit-key", address(server, 0), key, "--delete", "--yes");
            assertThat(server.send(0, "KEYS", "*").items())
                    .extracting(NodeReply::exact)
                    .containsExactly("cart:7");
        }
    }

    @Test
    void aSpaceAtTheEndOfAKeyIsVisible() {
        try (TestDeployment server = TestDeployment.replicated(TestServer.REDIS_7, 0)) {
            server.send(0, "MSET", "cart:7", "plain", "cart:7 ", "spaced");
            succeeds("cluster", "keys", address(server, 0));
            assertThat(commands.out()).contains("\"cart:7 \"");
            for (String typed : List.of("cart:7 ", "\"cart:7 \"")) {
                succeeds("cluster", "key", address(server, 0), typed, "--show");
                assertThat(commands.out()).startsWith("\"cart:7 \"\n").contains("spaced");
            }
        }
    }

    @Test
    void aGuessedDecodingStandsBesideItsBytes() {
        try (TestDeployment server = TestDeployment.replicated(TestServer.REDIS_7, 0)) {
            server.send(0, "SETBIT", "seen", "0", "1");
            succeeds("cluster", "key", address(server, 0), "seen", "--show");
            assertThat(commands.out()).contains("{}", "Stored as \"\\x80\"");
            succeeds("cluster", "key", address(server, 0), "seen", "--show", "--json");
            assertThat(commands.out()).contains("x80");
        }
    }

    @Test
    @Tag("slow")
    void setConfigSetsSeveralOptions() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1)) {
            succeeds("cluster", "set-config", address(pair, 0), "hz=20", "timeout=300", "--yes");
            for (int server = 0; server < 2; server++) {
                assertThat(pair.send(server, "CONFIG", "GET", "hz", "timeout").items())
                        .extracting(NodeReply::exact)
                        .contains("20", "300");
            }
        }
    }

    /** @param leaving servers 0 to 3 are masters, and 4 to 7 their replicas */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"4 5", "1 5", "1 2"})
    void removeNodeRemovesEveryNamedNode(String leaving) {
        try (TestDeployment cluster = TestDeployment.cluster(4, 4, "--cluster-node-timeout", "15000")) {
            List<String> words = new ArrayList<>(List.of("cluster", "remove-node", "--yes", address(cluster, 0)));
            List<Integer> servers =
                    List.of(leaving.split(" ")).stream().map(Integer::valueOf).toList();
            servers.forEach(server -> words.add(address(cluster, server)));
            assertThat(commands.execute(
                            "cluster",
                            "failover",
                            address(cluster, 0),
                            address(cluster, 4),
                            address(cluster, 5),
                            "--yes"))
                    .isEqualTo(2);
            succeeds(words.toArray(String[]::new));
            for (int server = 0; server < 8; server++) {
                assertThat(cluster.send(server, "CLUSTER", "NODES").exact().lines())
                        .hasSize(servers.contains(server) ? 1 : 6);
            }
            assertThat(cluster.send(0, "CLUSTER", "INFO").exact()).contains("cluster_slots_ok:16384");
        }
    }

    @Test
    @Tag("slow")
    void removeNodeDetachesSeveralReplicasOutsideACluster() {
        try (TestDeployment servers = TestDeployment.replicated(TestServer.REDIS_7, 3)) {
            succeeds(
                    "cluster",
                    "remove-node",
                    "-p",
                    "" + servers.addresses().getFirst().port(),
                    address(servers, 1),
                    address(servers, 2),
                    "--yes");
            assertThat(servers.send(1, "INFO").exact()).contains("role:master");
            assertThat(servers.send(2, "INFO").exact()).contains("role:master");
            assertThat(servers.send(3, "INFO").exact()).contains("role:slave");
        }
    }

    @Test
    @Tag("slow")
    void sentinelsForgetSeveralRemovedReplicas() {
        try (TestDeployment servers =
                TestDeployment.replicated(TestServer.REDIS_7, 3).withSentinels(TestServer.REDIS_7, 1)) {
            RedisProcess sentinel = servers.sentinels().getFirst();
            succeeds(
                    "cluster",
                    "remove-node",
                    sentinel.address().hostAndPort(),
                    address(servers, 1),
                    address(servers, 2),
                    "--shutdown",
                    "--yes");
            assertThat(sentinel.ask("INFO", "sentinel")).contains("slaves=1");
        }
    }
}
