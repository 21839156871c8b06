package org.clusterarium.model.serverlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Disruption;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.TraceEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogReadingTest {
    private static final List<String> CLUSTERS = RealLogs.CLUSTERS;
    private static final String SENTINELS = "sentinel-redis-8.0";
    private static final Pattern HOUR = Pattern.compile(" 17:(\\d\\d:\\d\\d\\.\\d{3}) ");

    @ParameterizedTest
    @FieldSource("CLUSTERS")
    void logsTellTheStoryOfAFailover(String cluster) {
        Recording recording = LogReading.read("logs", RealLogs.of(cluster)).recording();
        List<StoryStep> story = story(recording);

        assertThat(story.stream().map(StoryStep::kind).distinct())
                .containsSubsequence(
                        StoryKind.SILENT,
                        StoryKind.FAIL_AGREED,
                        StoryKind.CLUSTER_DOWN,
                        StoryKind.ELECTION_SCHEDULED,
                        StoryKind.ELECTION_STARTED,
                        StoryKind.VOTE,
                        StoryKind.PROMOTED,
                        StoryKind.CLUSTER_UP,
                        StoryKind.ANSWERS,
                        StoryKind.RETURNED_AS_REPLICA,
                        StoryKind.SYNCHRONISED_FULLY);
        assertThat(story)
                .as("logs cannot prove that all are back")
                .noneMatch(step -> step.kind() == StoryKind.ALL_RETURNED);
        assertThat(story.stream().filter(step -> step.kind() == StoryKind.VOTE)).hasSize(2);
        assertThat(recording.snapshots().getFirst().topology().assignedSlots().size())
                .isEqualTo(HashSlot.COUNT);
    }

    @ParameterizedTest
    @FieldSource("CLUSTERS")
    void aKilledMasterIsLostFromItsSilenceUntilThePromotion(String cluster) {
        for (List<LogFile> files : List.of(RealLogs.of(cluster), RealLogs.withoutSlots(cluster))) {
            Recording recording = LogReading.read("logs", files).recording();
            TraceEvent.Promoted promotion = recording.events().stream()
                    .filter(TraceEvent.Promoted.class::isInstance)
                    .map(TraceEvent.Promoted.class::cast)
                    .findFirst()
                    .orElseThrow();

            assertThat(Disruption.upTo(recording.timeline(), promotion.timeMicros()))
                    .filteredOn(outage -> outage.has(Cause.LOST))
                    .singleElement()
                    .matches(outage -> outage.toMicros() == promotion.timeMicros())
                    .matches(outage -> recording
                            .events()
                            .contains(new TraceEvent.Answering(outage.fromMicros(), promotion.formerMaster(), false)));
        }
    }

    @ParameterizedTest
    @FieldSource("CLUSTERS")
    void slotOwnersStayUnknownWithoutTheNodesFile(String cluster) {
        Recording with = LogReading.read("logs", RealLogs.of(cluster)).recording();
        Recording without =
                LogReading.read("logs", RealLogs.withoutSlots(cluster)).recording();
        assertThat(without.events()).isEqualTo(with.events());
        assertThat(without.snapshots())
                .allMatch(snapshot -> snapshot.topology().assignedSlots().isEmpty());
    }

    @ParameterizedTest
    @FieldSource("CLUSTERS")
    void logsWithoutTheirStartInventNoNodes(String cluster) {
        ClusterTopology whole = LogReading.read("logs", RealLogs.of(cluster))
                .recording()
                .snapshots()
                .getLast()
                .topology();
        Pattern ownName = Pattern.compile("port=|I'm [0-9a-f]{40}|[Rr]eplication ID|resync|SYNC|sync|laddr=");
        BiFunction<String, String, String> rotate =
                (file, line) -> file.endsWith(".log") && ownName.matcher(line).find() ? "" : line;
        List<LogFile> byPort = RealLogs.of(cluster, ZoneOffset.UTC, rotate);
        List<LogFile> unnamed =
                RealLogs.of(cluster, ZoneOffset.UTC, rotate, file -> file.replaceFirst("^\\d{4}", "node"));

        LogReport named = LogReading.read("logs", byPort);
        assertThat(named.gaps()).noneMatch(LogGap.NoLog.class::isInstance);
        for (LogReport report : List.of(named, LogReading.read("logs", unnamed))) {
            ClusterTopology last = report.recording().snapshots().getLast().topology();
            assertThat(last.byId().keySet()).isEqualTo(whole.byId().keySet());
            // only its own log tells that the killed master has returned as a replica
            assertThat(last.masters()).filteredOn(ClusterNode::linkConnected).hasSameSizeAs(whole.masters());
        }
    }

    @Test
    void aNodeIsNotShownBeforeItWasCreated() {
        NodeId later = new NodeId("7".repeat(40));
        LogFile log = new LogFile("7999.log", ZoneOffset.UTC, Instant.EPOCH);
        log.add("9:M 22 Dec 2026 23:00:00.000 * Running mode=cluster, port=7999.");
        log.add("9:M 22 Dec 2026 23:00:00.001 * No cluster configuration found, I'm " + later);
        log.add("9:M 22 Dec 2026 23:00:00.002 * Ready to accept connections tcp");
        log.add("9:M 22 Dec 2026 23:00:09.000 * Cluster state changed: ok");
        List<LogFile> files = new ArrayList<>(RealLogs.of("redis-8.0"));
        files.add(log);

        Recording recording = LogReading.read("logs", files).recording();

        assertThat(recording.snapshots().getFirst().topology().byId())
                .hasSize(6)
                .doesNotContainKey(later);
        assertThat(recording.snapshots().getLast().topology().byId()).containsKey(later);
    }

    @Test
    void aServerThatHasOnlyHungAnswersAgainWithItsNextLine() {
        Recording hung = LogReading.read(
                        "logs",
                        RealLogs.of(
                                "redis-8.0",
                                ZoneOffset.UTC,
                                (file, line) ->
                                        line.contains("Ready to accept") || line.contains("is starting") ? "" : line))
                .recording();

        assertThat(hung.events()).anyMatch(event -> event instanceof TraceEvent.Answering lost && !lost.answers());
        assertThat(hung.snapshots().getLast().nodes().values()).allMatch(NodeStatus::reachable);
    }

    @Test
    void aClockThatIsWrongIsCorrected() {
        Recording right = LogReading.read("logs", RealLogs.of("redis-8.0")).recording();
        LogReport report = LogReading.read(
                "logs",
                RealLogs.of(
                        "redis-8.0", ZoneOffset.UTC, (file, line) -> file.equals("27021.log") ? hour(line, 19) : line));
        assertThat(report.gaps())
                .filteredOn(LogGap.ClockAhead.class::isInstance)
                .singleElement()
                .satisfies(gap -> {
                    LogGap.ClockAhead ahead = (LogGap.ClockAhead) gap;
                    assertThat(ahead.server()).isEqualTo("127.0.0.1:27021");
                    assertThat(ahead.micros()).isBetween(7_199_900_000L, 7_200_100_000L);
                });
        assertThat(story(report.recording()).stream().map(StoryStep::kind).distinct())
                .containsExactlyInAnyOrderElementsOf(
                        story(right).stream().map(StoryStep::kind).distinct().toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"27081", "27082", "27084"})
    void clocksOfServersAreComparedWithThoseOfTheirSentinels(String port) {
        LogReport report = LogReading.read(
                "logs",
                RealLogs.of(SENTINELS, ZoneOffset.UTC, (file, line) -> file.startsWith(port) ? hour(line, 16) : line));

        assertThat(report.gaps())
                .filteredOn(LogGap.ClockAhead.class::isInstance)
                .map(LogGap.ClockAhead.class::cast)
                .singleElement()
                .satisfies(ahead -> {
                    assertThat(ahead.server()).contains(port);
                    assertThat(ahead.micros()).isBetween(-3_600_100_000L, -3_599_900_000L);
                });
    }

    @Test
    void aReplacedMasterReturnsAsAMasterUntilSentinelsDemoteIt() {
        Stream<Long> masters = LogReading.read("logs", RealLogs.of(SENTINELS)).recording().snapshots().stream()
                .map(then -> then.topology().masters().stream()
                        .filter(master -> then.answers(master.id()))
                        .count());

        assertThat(masters).containsSubsequence(1L, 0L, 1L, 2L, 1L);
    }

    @Test
    void aMasterThatNeverReturnsIsSilentSinceItsReplicasLostIt() {
        List<LogFile> others = RealLogs.of(SENTINELS).stream()
                .filter(file -> !file.name().startsWith("27080"))
                .toList();

        assertThat(story(LogReading.read("logs", others).recording()))
                .extracting(StoryStep::kind)
                .containsSubsequence(StoryKind.SILENT, StoryKind.PROMOTED);
    }

    @Test
    void theLogOfOneSentinelIsAStoryFromItsFirstSuspicionOn() {
        List<LogFile> one = RealLogs.of(SENTINELS).stream()
                .filter(file -> file.name().startsWith("27083"))
                .toList();
        Recording read = LogReading.read("logs", one).recording();

        assertThat(FailoverStory.latest(read.timeline(), read.toMicros()).map(FailoverStory::startMicros))
                .contains(Instant.parse("2026-12-22T17:08:39.729Z").toEpochMilli() * 1_000);
    }

    @Test
    void timesWithoutAZoneAreThoseOfTheZoneThatIsNamed() {
        Recording utc = LogReading.read("logs", RealLogs.of("valkey-8.1")).recording();
        Recording berlin = LogReading.read(
                        "logs", RealLogs.of("valkey-8.1", ZoneId.of("Europe/Berlin"), (file, line) -> line))
                .recording();
        assertThat(utc.fromMicros() - berlin.fromMicros()).isEqualTo(3_600_000_000L);
    }

    @Test
    void otherFilesAreRefused() {
        LogFile file = new LogFile("letter.txt", ZoneOffset.UTC, Instant.EPOCH);
        file.add("Dear Sir or Madam,");
        assertThat(file.isForeign()).isTrue();
        assertThatThrownBy(() -> LogReading.read("logs", List.of(file))).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @FieldSource("CLUSTERS")
    void aReplicaHasNoLinkToItsDeadMaster(String cluster) {
        List<DeploymentSnapshot> snapshots =
                LogReading.read("logs", RealLogs.of(cluster)).recording().snapshots();

        assertThat(snapshots.stream().flatMap(then -> links(then, false))).containsOnly(false);
        assertThat(links(snapshots.getLast(), true)).containsOnly(true);
    }

    /** For each replica of the masters that answer, or of those that do not, whether its link is up. */
    private static Stream<Boolean> links(DeploymentSnapshot then, boolean masterAnswers) {
        return then.topology().masters().stream()
                .filter(master -> then.answers(master.id()) == masterAnswers)
                .flatMap(master -> then.topology().replicasOf(master.id()).stream())
                .map(replica -> then.nodes().get(replica.id()).masterLinkUp());
    }

    private static List<StoryStep> story(Recording recording) {
        return FailoverStory.latest(recording.timeline(), recording.toMicros())
                .orElseThrow()
                .steps();
    }

    private static String hour(String line, int hour) {
        return HOUR.matcher(line).replaceFirst((MatchResult time) -> " " + hour + ":" + time.group(1) + " ");
    }
}
