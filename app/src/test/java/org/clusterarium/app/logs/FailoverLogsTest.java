package org.clusterarium.app.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.poll.ClusterSession;
import org.clusterarium.app.engine.monitor.poll.PollPlan;
import org.clusterarium.app.engine.monitor.poll.PollPlan.PollRhythm;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.serverlog.LogReading;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Real failovers, once recorded by the program and once read from the logs of the servers. */
@Tag("nightly")
class FailoverLogsTest {
    private static final int FAILOVERS = Integer.getInteger("failovers", 5);
    private static final Duration ROUND = Duration.ofMillis(20);
    static final PollRhythm RHYTHM = new PollRhythm(ROUND, ROUND, ROUND, ROUND);
    /** A node that comes back is asked at once. */
    static final GatewayLimits LIMITS = new GatewayLimits(Duration.ofSeconds(3), Duration.ofSeconds(3), ROUND, ROUND);

    @TempDir
    Path folder;

    /** {@code -Dfailovers.on=VALKEY_9} uses one server only. */
    @ParameterizedTest
    @MethodSource("versions")
    void logsReportTheSameAsARecording(TestServer version) throws IOException {
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < FAILOVERS; i++) {
            differences.addAll(compare(version, i));
        }
        assertThat(differences)
                .as("what the logs of " + version + " tell otherwise than the recording")
                .isEmpty();
    }

    static Stream<TestServer> versions() {
        return Stream.of(TestServer.values())
                .filter(one -> one.name().equals(System.getProperty("failovers.on", one.name())));
    }

    private List<String> compare(TestServer version, int number) throws IOException {
        Path logs = Files.createDirectories(folder.resolve(version + "-" + number));
        Sightings seen;
        try (TestDeployment cluster = TestDeployment.cluster(version, 3, 3);
                ClusterSession session = watch(cluster)) {
            Await.until("all are in sync", () -> isWhole(session.latest()));
            if (version == TestServer.VALKEY_8) {
                // Valkey 8.1.1 calls its own nodes.conf corrupted if a replica has another shard id there than its
                // master
                Await.until(
                        "it has stored one id for each shard", () -> storedShardIds(cluster.server(number % 3)) == 3);
            }
            long start = Time.REAL.nowMicros();
            // a silence is dated back to its unanswered question, which must not be older than the start
            Await.until(
                    "all were asked again",
                    () -> session.latest().nodes().values().stream().allMatch(node -> node.asOfMicros() > start));
            failOver(cluster, session, number % 3);
            seen = new Sightings(session.timeline(), start);
            Files.writeString(
                    logs.resolve("nodes"),
                    cluster.send(number % 3, "CLUSTER", "NODES").text().orElseThrow());
            for (int i = 0; i < 6; i++) {
                Files.writeString(logs.resolve(i + ".log"), cluster.server(i).log());
            }
        }
        Recording read = LogReading.read(
                        "logs",
                        LogFiles.read(List.of(logs), ZoneId.systemDefault()).files())
                .recording();
        List<String> differences = seen.compare(read.events());
        System.out.println(version + ": recorded so many milliseconds after the logs: " + seen.delaysMillis());
        if (!differences.isEmpty()) {
            // the folder is deleted after the test, and such a difference is rare
            for (int i = 0; i < 6; i++) {
                System.out.println(Files.readString(logs.resolve(i + ".log")));
            }
        }
        assertThat(seen.delaysMillis()).as("events in both").isNotEmpty();
        return differences;
    }

    private static long storedShardIds(RedisProcess server) {
        try {
            return Pattern.compile("shard-id=\\w+")
                    .matcher(Files.readString(server.folder().resolve("nodes.conf")))
                    .results()
                    .map(MatchResult::group)
                    .distinct()
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void failOver(TestDeployment cluster, ClusterSession session, int killed) {
        ClusterNode master = session.latest().topology().nodes().stream()
                .filter(node -> node.address().port()
                        == cluster.server(killed).address().port())
                .findFirst()
                .orElseThrow();
        cluster.server(killed).kill();
        Await.until(
                "a replica took over",
                () -> session.latest().health().ok()
                        && !session.latest().answers(master.id())
                        && session.latest().topology().slotsOf(master.id()).isEmpty());
        cluster.server(killed).startAgain();
        Await.until("it is back as a replica", () -> isWhole(session.latest()));
    }

    private static boolean isWhole(DeploymentSnapshot now) {
        return now.health().ok()
                && now.topology().nodes().size() == 6
                && now.views().values().stream()
                        .flatMap(view -> view.nodes().stream())
                        .allMatch(ClusterNode::isUsable)
                && now.topology().nodes().stream()
                                .filter(ClusterNode::isReplica)
                                .count()
                        == 3
                && now.nodes().values().stream()
                        .allMatch(node -> node.reachable()
                                && (node.masterLinkUp()
                                        || now.topology()
                                                .node(node.id())
                                                .orElseThrow()
                                                .isMaster()));
    }

    private static ClusterSession watch(TestDeployment cluster) {
        ClusterSession session = new ClusterSession(
                new ClusterSession.Identity("test", DeploymentKind.REMOTE, Optional.empty(), new RecordedTimeline()),
                new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, LIMITS),
                PollPlan.of(cluster.addresses(), RHYTHM),
                Time.REAL,
                () -> Surroundings.REMOTE);
        session.start();
        return session;
    }
}
