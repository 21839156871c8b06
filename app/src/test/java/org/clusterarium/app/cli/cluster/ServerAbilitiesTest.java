package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The table of {@code docs/servers.md} comes from real runs. A run writes the rows that it has found to {@code target/servers.md}. */
class ServerAbilitiesTest {
    private static final Path TABLE = Path.of("..", "docs", "servers.md");

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void allOfThemWorkOnRedis60() {
        assertThat(new AbilityTrial(TestServer.REDIS_6, folder).failures()).isEmpty();
    }

    @Test
    @Tag("slow")
    void allOfThemWorkWithNamesTlsAndABalancer() {
        requireAllInProduction(TestServer.REDIS_7_4);
    }

    @ParameterizedTest
    @Tag("nightly")
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"REDIS_6", "REDIS_6_2", "REDIS_7_4", "REDIS_8_10", "REDIS_8_12", "VALKEY_9_2"})
    void andSoTheyDoOnEachVersionThatAnnouncesNames(TestServer version) {
        requireAllInProduction(version);
    }

    private void requireAllInProduction(TestServer version) {
        assertThat(new AbilityTrial(version, folder, new TrialSite.Production(folder, version)).failures())
                .isEmpty();
    }

    @Test
    @Tag("slow")
    void aFailoverByTheSentinelsOfRedis60LosesNoAcknowledgedWrite() throws InterruptedException {
        Commands commands = new Commands(folder);
        try (TestDeployment group =
                TestDeployment.replicated(TestServer.REDIS_6, 1).withSentinels(TestServer.REDIS_6, 1)) {
            AtomicLong acknowledged = new AtomicLong();
            AtomicBoolean isDone = new AtomicBoolean();
            Thread writer = Thread.ofPlatform().start(() -> AbilityTrial.write(group.server(0), acknowledged, isDone));
            Await.until("the client writes", () -> acknowledged.get() > 0);

            int status = commands.execute(
                    "sentinel",
                    "failover",
                    group.sentinels().getFirst().address().hostAndPort(),
                    "--yes");
            isDone.set(true);
            writer.join();

            assertThat(status).as(commands.said()).isZero();
            // a migration would take a script of this program for one of the clients
            assertThat(commands.execute(
                            "sentinel",
                            "check",
                            group.sentinels().getFirst().address().hostAndPort()))
                    .isNotEqualTo(3);
            assertThat(group.server(1).ask("INFO", "commandstats")).doesNotContain("cmdstat_eval");
            assertThat(group.server(1).ask("INFO", "replication")).contains("role:master");
            assertThat(Long.parseLong(group.server(1).ask("GET", "count"))).isGreaterThanOrEqualTo(acknowledged.get());
        }
    }

    @Test
    @Tag("slow")
    void theFirstReplicaOfAnIdleMasterOfRedis60TakesOver() {
        Commands commands = new Commands(folder);
        // without a PING of the master, the replication offset stays 0
        try (TestDeployment cluster = TestDeployment.cluster(
                TestServer.REDIS_6, 3, 1, "--repl-ping-replica-period", "3600", "--repl-timeout", "7200")) {
            RedisProcess replica = cluster.server(3);
            Await.until(
                    "the replica is in sync",
                    () -> replica.ask("INFO", "replication").contains("master_link_status:up"));

            int status = commands.execute(
                    "cluster",
                    "failover",
                    cluster.server(0).address().hostAndPort(),
                    replica.address().hostAndPort(),
                    "--yes");

            assertThat(status).as(commands.said()).isZero();
            assertThat(replica.ask("INFO", "replication")).contains("role:master");
        }
    }

    @ParameterizedTest
    @Tag("nightly")
    @EnumSource(names = {"REDIS_8_10", "REDIS_8_12", "VALKEY_9_2"})
    void theTableSaysWhatWasFoundOnAServerThatWasBuiltByHand(TestServer server) throws IOException {
        String name = name(server) + ", built by hand";

        Map<String, String> failures = new AbilityTrial(server, folder).failures();

        assertThat(Files.readAllLines(TABLE)).as(failures.toString()).contains(row(name, failures));
    }

    @Test
    @Tag("nightly")
    void theTableSaysWhatWasFound() throws IOException {
        List<String> rows = new ArrayList<>(List.of(
                "| server | " + String.join(" | ", AbilityTrial.ABILITIES) + " |",
                "|---".repeat(AbilityTrial.ABILITIES.size() + 1) + "|"));
        Map<String, String> all = new LinkedHashMap<>();
        for (TestServer server : Stream.of(TestServer.values())
                .filter(one -> !one.isBuiltByHand())
                .toList()) {
            Map<String, String> failures =
                    new AbilityTrial(server, Files.createDirectory(folder.resolve(server.name()))).failures();
            failures.forEach((ability, output) -> all.put(server + " " + ability, output));
            rows.add(row(name(server), failures));
        }
        Files.write(Path.of("target", "servers.md"), rows);
        assertThat(Files.readAllLines(TABLE)).as(all.toString()).containsSequence(rows);
    }

    private static String row(String name, Map<String, String> failures) {
        return AbilityTrial.ABILITIES.stream()
                .map(ability -> failures.containsKey(ability) ? "no" : "yes")
                .collect(Collectors.joining(" | ", "| " + name + " | ", " |"));
    }

    private static String name(TestServer version) {
        try (RedisProcess server = RedisProcess.start(version)) {
            return ReportedVersion.of(InfoReply.of(server.send("INFO", "server")))
                    .orElseThrow()
                    .toString()
                    .replaceFirst("\\.\\d+$", "");
        }
    }
}
