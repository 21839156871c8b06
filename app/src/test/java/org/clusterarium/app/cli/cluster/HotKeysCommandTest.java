package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.support.BusyClient;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each way in which {@code cluster hotkeys} finds the key that a client of a real server uses all the time. */
@Tag("slow")
class HotKeysCommandTest {
    /** Of the first of two masters. */
    private static final String HOT = "{b}hot";

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeEach
    void useOwnFolders() {
        commands = new Commands(folder);
    }

    private void find(TestDeployment cluster, String... options) throws IOException {
        for (int i = 0; i < 1_000; i++) {
            cluster.send(0, "SET", "{b}" + i, "1");
        }
        cluster.send(0, "CONFIG", "RESETSTAT");
        String server = cluster.server(0).address().hostAndPort();
        List<String> line = new ArrayList<>(List.of("cluster", "hotkeys", server, "--yes", "--seconds", "2"));
        line.addAll(List.of(options));
        try (BusyClient ignored = new BusyClient(cluster.server(0).address(), "shop", "INCR " + HOT)) {
            assertThat(commands.execute(line.toArray(String[]::new)))
                    .as(commands.said())
                    .isZero();
        }
    }

    @Test
    void serversMeasureTheTimeOfKeys() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8_6, 2, 0)) {
            find(cluster);

            assertThat(commands.err()).contains("For 2 s, each server will measure");
            assertThat(commands.out()).startsWith(HOT + " is the hottest key. It takes ");
            assertThat(cluster.send(0, "HOTKEYS", "GET")).as("nothing is left").isEqualTo(new NodeReply.Nil());
        }
    }

    @Test
    void valkeyIsAskedForItsRatesOnlyIfItTracksKeys() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.VALKEY_9_2, 2, 0)) {
            find(cluster);
            assertThat(commands.out()).startsWith(HOT + " is the hottest key, with ");

            cluster.everywhere("CONFIG", "SET", "hotkeys-top-k", "8", "hotkeys-sampling-percentage", "100");
            try (BusyClient ignored = new BusyClient(cluster.server(0).address(), "shop", "INCR " + HOT)) {
                Await.until(
                        "the first second is counted",
                        () -> !cluster.send(0, "HOTKEYS", "GET").items().isEmpty());
                find(cluster);
            }
            assertThat(commands.out())
                    .contains(HOT + " on " + cluster.server(0).address().hostAndPort()
                            + " is the hottest key, with about ");
        }
    }

    @Test
    void aReplicaThatServesNoReadsIsNotListed() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8_8, 1, 1)) {
            find(cluster, "--csv");

            assertThat(commands.out().lines().filter(line -> line.startsWith(HOT + ",")))
                    .singleElement()
                    .asString()
                    .endsWith(cluster.server(0).address().hostAndPort());
        }
    }

    @Test
    void aMeasurementOfAnotherUserIsNotStopped() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8_6, 1, 0)) {
            cluster.everywhere("HOTKEYS", "START", "METRICS", "1", "CPU");

            find(cluster);

            assertThat(commands.out()).startsWith(HOT + " is the hottest key.");
            assertThat(cluster.send(0, "HOTKEYS", "STOP")).isEqualTo(NodeReply.Text.of("OK"));
        }
    }

    @Test
    void serversWithAnLfuPolicyKnowHowOftenKeysAreUsed() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0, "--maxmemory-policy", "allkeys-lfu")) {
            find(cluster);

            assertThat(commands.out())
                    .startsWith(HOT + " on " + cluster.server(0).address().hostAndPort() + " is used most.");
        }
    }

    @Test
    void othersShowASampleOfTheirCommands() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.VALKEY_9, 1, 1)) {
            find(cluster, "--csv");

            assertThat(commands.err()).contains("Each server will show its next 20,000 commands, for 2 s at most");
            assertThat(commands.out().lines().skip(1))
                    .as("what the replica hears from its master is left out")
                    .singleElement()
                    .asString()
                    .startsWith(HOT + ",")
                    .contains(",shop (127.0.0.1:", ",100,")
                    .endsWith(cluster.server(0).address().hostAndPort());
            assertThat(cluster.send(0, "CLIENT", "LIST").text().orElseThrow()).doesNotContain("cmd=monitor");
        }
    }

    @Test
    void nothingStartsWithoutConsent() {
        try (TestDeployment cluster = TestDeployment.cluster(1, 0)) {
            String server = cluster.server(0).address().hostAndPort();

            assertThat(commands.execute("cluster", "hotkeys", server)).isEqualTo(1);

            assertThat(commands.err()).contains("Nothing was started.");
            assertThat(cluster.send(0, "INFO", "commandstats").text().orElseThrow())
                    .doesNotContain("cmdstat_monitor");
        }
    }
}
