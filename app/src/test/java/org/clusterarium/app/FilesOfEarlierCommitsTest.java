package org.clusterarium.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.clusterarium.app.engine.history.HistoryStore;
import org.clusterarium.app.engine.operation.backup.BackupFiles;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.clusterarium.app.engine.storage.RecordingStore;
import org.clusterarium.app.engine.storage.SettingsFile;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.PastReader;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationJournal;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.views.lesson.LessonReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Each folder has all that one commit stored for a cluster of six servers. Never change the files to make this test pass. */
@ParameterizedClass
@ValueSource(strings = {"ffe57a52", "6f1bef2b"})
class FilesOfEarlierCommitsTest {
    private static final Instant RECORDED = Instant.parse("2027-01-08T18:40:00Z");
    private static final long END = RECORDED.toEpochMilli() * 1_000;
    private static final long START = END - 600_000_000;

    private final Path files;

    @TempDir
    Path folder;

    FilesOfEarlierCommitsTest(String commit) {
        files = Path.of("src/test/resources/earlier", commit);
    }

    @Test
    void thePlanIsShownWithItsHundredSlots() {
        Commands commands = new Commands(folder);

        int exit = commands.execute(
                "cluster", "plan", files.resolve("move.clusterarium-plan").toString(), "--json");

        assertThat(exit).as(commands.said()).isZero();
        assertThat(commands.out()).containsPattern("\"slots\" *: *100\\b");
    }

    @Test
    void theInterruptedReshardGoesOnInItsJournal() throws IOException {
        Path path = copy("interrupted-reshard.journal");
        OperationJournal earlier = JournalFile.read(path);

        try (JournalFile journal = JournalFile.reopen(path)) {
            journal.append(new OperationEvent.Interrupted(), 1);
        }

        OperationJournal later = JournalFile.read(path);
        assertThat(earlier.operation().plan().movedSlots().size()).isEqualTo(4_000);
        assertThat(later.operation()).isEqualTo(earlier.operation());
        assertThat(later.entries()).startsWith(earlier.entries().toArray(OperationJournal.JournalEntry[]::new));
        assertThat(later.state().phase()).isEqualTo(OperationPhase.INTERRUPTED);
        assertThat(later.state().pace().keysPerSecond()).isEqualTo(10);
        assertThat(Files.readString(files.resolve("nodes-at-the-interruption.conf")))
                .contains(later.operation().before().nodes().stream()
                        .map(node -> node.id().value())
                        .toList());
    }

    @Test
    void theSettingsAreSavedAgainWithAllTheirValues() throws IOException {
        Path path = copy("settings.json");
        SettingsFile.Loaded loaded = new SettingsFile(path).load();
        Files.delete(path);

        new SettingsFile(path).save(loaded.settings());

        assertThat(loaded.problem()).isEmpty();
        assertContains(json(path), json(files.resolve("settings.json")));
    }

    @Test
    void theRecordingHasItsPromotion() throws IOException {
        assertThat(RecordingStore.load(files.resolve("failover.clusterarium")).events())
                .filteredOn(TraceEvent.Promoted.class::isInstance)
                .hasSize(1);
    }

    @Test
    void theRecordingGetsTheStretchesOfItsFailover() throws IOException {
        assertFailover(RecordingStore.load(files.resolve("failover.clusterarium")));
    }

    @Test
    void aReplayOfTheHistoryGetsTheStretchesOfItsFailover() throws IOException {
        try (HistoryStore history = new HistoryStore(copy("history.sqlite"), Clock.fixed(RECORDED, ZoneOffset.UTC))) {
            long moment = history.incidents("orders", START, END).getFirst().startMicros();
            Recording replay = PastReader.read(history, "orders", new Period(START, END), moment)
                    .orElseThrow();

            assertFailover(replay);
            history.put("copy", replay.snapshots().getLast());
            assertThat(history.snapshotAt("copy", END).orElseThrow().stretches())
                    .isEqualTo(replay.snapshots().getLast().stretches());
        }
    }

    private static void assertFailover(Recording recording) {
        assertThat(recording.snapshots())
                .allMatch(snapshot -> !snapshot.stretches().isEmpty());
        assertThat(recording.snapshots().stream().flatMap(snapshot -> snapshot.stretches().stream()))
                .map(Stretch::service)
                .noneMatch(Service.Contested.class::isInstance)
                .anyMatch(service -> service instanceof Service.Refused refused && refused.cause() == Cause.LOST);
        assertThat(recording.snapshots().getLast().stretches())
                .map(Stretch::service)
                .containsOnly(Service.SERVED);
    }

    @Test
    void theSimulationAndItsSharedLineHaveTheSeedAndTheFault() throws IOException {
        for (String name : List.of("simulation.clusterarium-simulation", "share.txt")) {
            Scenario scenario = ScenarioText.read(Files.readString(files.resolve(name)));

            assertThat(scenario.seed()).isEqualTo(42);
            assertThat(scenario.moments())
                    .containsExactly(
                            new Scenario.Moment(27_095_655, new Happening.Injected(new Fault.KillHost("host02"))));
        }
    }

    @Test
    void theLessonHasItsPages() throws IOException {
        assertThat(LessonReader.read(Files.readString(files.resolve("lesson.md")))
                        .pages())
                .hasSize(2);
    }

    @Test
    void theBackupHasAllSlotsAndTheKeysOfItsReport() throws IOException {
        Commands commands = new Commands(folder);

        int exit = commands.execute(
                "keys",
                "report",
                files.resolve("backup").toString(),
                "--since",
                files.resolve("keys-report.json").toString(),
                "--json");

        assertThat(new BackupFiles(files.resolve("backup")).shards())
                .extracting(shard -> shard.slots().size())
                .containsExactlyInAnyOrder(5461, 5462, 5461);
        assertThat(exit).as(commands.said()).isZero();
        assertThat(new ObjectMapper().readTree(commands.out()).path("keys"))
                .isEqualTo(json(files.resolve("keys-report.json")).path("keys"));
    }

    @Test
    void theHistoryHasItsIncidentNodesAndFigures() throws IOException {
        try (HistoryStore history = new HistoryStore(copy("history.sqlite"), Clock.fixed(RECORDED, ZoneOffset.UTC))) {
            assertThat(history.incidents("orders", START, END))
                    .extracting(Incident::worst)
                    .containsExactly(HealthState.OUTAGE);
            assertThat(history.changes("orders", START, END)).hasSizeGreaterThanOrEqualTo(6);
            for (long change : history.changes("orders", START, END)) {
                assertThat(history.snapshotAt("orders", change)
                                .orElseThrow()
                                .topology()
                                .nodes())
                        .hasSize(6);
            }
            assertThat(history.points("orders", Metric.MEMORY, START, END)).hasSize(6);
        }
    }

    /** A later release may add fields. */
    private static void assertContains(JsonNode later, JsonNode earlier) {
        if (earlier.isObject()) {
            earlier.properties().forEach(field -> assertContains(later.path(field.getKey()), field.getValue()));
        } else if (earlier.isArray()) {
            for (int i = 0; i < earlier.size(); i++) {
                assertContains(later.path(i), earlier.path(i));
            }
        } else {
            assertThat(later.toString()).isEqualTo(earlier.toString());
        }
    }

    private static JsonNode json(Path file) throws IOException {
        return new ObjectMapper().readTree(Files.readAllBytes(file));
    }

    /** Reading these files can write beside them. */
    private Path copy(String name) throws IOException {
        return Files.copy(files.resolve(name), folder.resolve(name));
    }
}
