package org.clusterarium.app.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.poll.ClusterSession;
import org.clusterarium.app.engine.monitor.poll.PollPlan;
import org.clusterarium.app.engine.monitor.poll.SentinelWatch;
import org.clusterarium.app.engine.monitor.survey.SentinelSurvey;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.ReplicationAssembler;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.serverlog.LogReading;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.clusterarium.views.chaos.StoryFormatter;
import org.clusterarium.views.chaos.StorySentence;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Real failovers by three Sentinels, once recorded by the program and once read from the logs of servers and Sentinels. */
@Tag("nightly")
class SentinelLogsTest {
    private static final int FAILOVERS = Integer.getInteger("failovers", 1);

    @TempDir
    Path folder;

    private final List<RedisProcess> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(RedisProcess::close);
        processes.clear();
    }

    @ParameterizedTest
    @MethodSource("org.clusterarium.app.logs.FailoverLogsTest#versions")
    void logsReportTheSameAsARecording(TestServer version) throws IOException {
        for (int i = 0; i < FAILOVERS; i++) {
            start(version);
            Sightings seen = failOver();
            Recording read = readLogs(Files.createTempDirectory(folder, "logs"));
            List<String> differences =
                    seen.compare(version == TestServer.REDIS_6 ? withAddressIds(read.events()) : read.events());
            System.out.println(version + ": recorded so many milliseconds after the logs: " + seen.delaysMillis());

            assertThat(differences).as("what the logs tell otherwise").isEmpty();
            assertThat(String.join("\n", story(read)))
                    .containsSubsequence(
                            "(SDOWN)",
                            "(ODOWN",
                            "leads the failover",
                            "as the master of",
                            "Answers again",
                            "is now a replica of");
            stop();
        }
    }

    /** A Sentinel before Redis 6.2 writes its id into its log, but has no command that tells it. A recording knows it by its address. */
    private List<TraceEvent> withAddressIds(List<TraceEvent> read) {
        return read.stream()
                .map(event -> event instanceof TraceEvent.SentinelPublished said
                        ? new TraceEvent.SentinelPublished(
                                said.timeMicros(), addressId(said.sentinel()), said.event(), said.text())
                        : event)
                .toList();
    }

    private NodeId addressId(NodeId sentinel) {
        return processes.stream()
                .filter(one -> one.log().contains("Sentinel ID is " + sentinel.value()))
                .map(one -> AddressId.of(one.address()))
                .findFirst()
                .orElseThrow();
    }

    private void start(TestServer version) throws IOException {
        RedisProcess master = RedisProcess.start(version);
        String port = Integer.toString(master.address().port());
        processes.add(master);
        for (int i = 0; i < 2; i++) {
            processes.add(RedisProcess.start(version, "--replicaof", "127.0.0.1", port));
        }
        // otherwise Sentinels would find the replicas only ten seconds later
        Await.until(
                "both replicas have the data",
                () -> master.ask("INFO", "replication").split("state=online", -1).length == 3);
        String watched = "sentinel monitor main 127.0.0.1 " + port
                + " 2\nsentinel down-after-milliseconds main 2000\nsentinel failover-timeout main 10000\n";
        for (int i = 0; i < 3; i++) {
            Path file = Files.writeString(Files.createTempFile(folder, "sentinel", ".conf"), watched);
            processes.add(RedisProcess.startSentinel(version, file));
        }
    }

    private Sightings failOver() {
        RedisProcess master = processes.getFirst();
        List<NodeAddress> addresses =
                processes.stream().map(one -> one.address().withoutBus()).toList();
        RecordedTimeline timeline = new RecordedTimeline();
        ServerGateway gateway = new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, FailoverLogsTest.LIMITS);
        ReplicationAssembler replication = new ReplicationAssembler();
        try (SentinelWatch sentinels = new SentinelWatch(
                        new SentinelWatch.Sources(addresses.subList(3, 6), Optional::empty),
                        gateway,
                        new SentinelSurvey(gateway, gateway::routes, Optional.empty(), Time.REAL),
                        gateway::routes,
                        Time.REAL,
                        timeline::append,
                        () -> {});
                ClusterSession session = new ClusterSession(
                        new ClusterSession.Identity("test", DeploymentKind.REMOTE, Optional.empty(), timeline),
                        gateway,
                        new PollPlan(
                                () -> addresses.subList(0, 3),
                                FailoverLogsTest.RHYTHM,
                                (id, announced) -> announced,
                                reachable -> reachable,
                                answers -> NodeObservation.inGroups(
                                        replication.assembleWithout(answers, List.of()), sentinels.latest())),
                        Time.REAL,
                        () -> Surroundings.REMOTE)) {
            session.watchedBy(sentinels::latest);
            sentinels.start();
            session.start();
            Await.until("all know each other", () -> isWhole(session.latest()));
            long start = Time.REAL.nowMicros();
            master.kill();
            Await.until("all Sentinels name the new master", () -> count(timeline, "+switch-master") == 3);
            master.startAgain();
            Await.until(
                    "it is back as a replica",
                    () -> count(timeline, "+convert-to-slave") > 0 && isWhole(session.latest()));
            return new Sightings(timeline, start);
        }
    }

    private static long count(Timeline timeline, String event) {
        return timeline.events(0, Long.MAX_VALUE).stream()
                .filter(one -> one instanceof TraceEvent.SentinelPublished said
                        && said.event().equals(event))
                .count();
    }

    /** The master must have answered too: a recording shows no death of a server that it has never heard. */
    private static boolean isWhole(DeploymentSnapshot now) {
        return now.topology().masters().stream().allMatch(master -> now.answers(master.id()))
                && now.topology().nodes().stream()
                                .filter(ClusterNode::isReplica)
                                .filter(node -> now.answers(node.id())
                                        && now.nodes().get(node.id()).masterLinkUp())
                                .count()
                        == 2
                && now.sentinels().all().stream()
                                .flatMap(sentinel -> sentinel.masters().stream())
                                .filter(master -> master.replicas().size() == 2
                                        && master.sentinels().size() == 2)
                                .count()
                        == 3;
    }

    private Recording readLogs(Path logs) throws IOException {
        for (RedisProcess one : processes) {
            Files.writeString(logs.resolve(one.address().port() + ".log"), one.log());
        }
        return LogReading.read(
                        "logs",
                        LogFiles.read(List.of(logs), ZoneId.systemDefault()).files())
                .recording();
    }

    private static List<String> story(Recording read) {
        Timeline timeline = read.timeline();
        long end = read.toMicros();
        return new StoryFormatter(Locale.ENGLISH)
                .sentences(FailoverStory.latest(timeline, end), timeline.snapshotAt(end), timeline).stream()
                        .map(StorySentence::text)
                        .toList();
    }
}
