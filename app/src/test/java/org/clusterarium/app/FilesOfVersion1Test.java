package org.clusterarium.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.clusterarium.app.engine.history.HistoryStore;
import org.clusterarium.app.engine.operation.backup.BackupFiles;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.clusterarium.app.engine.storage.PlanStore;
import org.clusterarium.app.engine.storage.RecordingStore;
import org.clusterarium.app.engine.storage.SettingsFile;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings.Verification;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.operation.OperationJournal;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every later version reads the files of 1.0.0. They come from a cluster of six servers, in which 100 slots moved and a master was killed. Never change
 * them to make this test pass.
 */
class FilesOfVersion1Test {
    private static final Path FILES = Path.of("src/test/resources/version-1.0.0");
    private static final Instant RECORDED = Instant.parse("2026-12-28T01:30:00Z");
    private static final long END = RECORDED.toEpochMilli() * 1_000;
    private static final long START = END - 600_000_000;

    @TempDir
    Path folder;

    @Test
    void settingsKeepTheirConnection() throws IOException {
        SettingsFile.Loaded loaded = new SettingsFile(copy("settings.json")).load();

        assertThat(loaded.problem()).isEmpty();
        assertThat(loaded.settings().connections()).singleElement().satisfies(orders -> {
            assertThat(orders.label()).isEqualTo(ConnectionLabel.PROD);
            assertThat(orders.user()).isEqualTo("ann");
            assertThat(orders.seeds()).extracting(NodeAddress::hostAndPort).containsExactly("127.0.0.1:8601");
            assertThat(orders.tls().verification()).isEqualTo(Verification.CHAIN);
        });
    }

    @Test
    void aRecordingHasItsPromotion() throws IOException {
        assertThat(RecordingStore.load(FILES.resolve("failover.clusterarium")).events())
                .filteredOn(TraceEvent.Promoted.class::isInstance)
                .hasSize(1);
    }

    @Test
    void aSimulationHasItsSeedAndFault() throws IOException {
        Scenario scenario = ScenarioText.read(Files.readString(FILES.resolve("simulation.txt")));

        assertThat(scenario.seed()).isEqualTo(42);
        assertThat(scenario.moments())
                .containsExactly(new Scenario.Moment(5_000_000, new Happening.Injected(new Fault.KillHost("host02"))));
    }

    @Test
    void aPlanAndItsJournalHaveTheSameMove() throws IOException {
        Plan plan = PlanStore.load(FILES.resolve("move.clusterarium-plan"));
        OperationJournal journal = JournalFile.read(FILES.resolve("reshard.journal"));

        assertThat(plan.movedSlots().size()).isEqualTo(100);
        assertThat(journal.operation().plan().moves()).isEqualTo(plan.moves());
        assertThat(journal.state().result().isVerified()).isTrue();
    }

    @Test
    void aLessonHasItsPages() throws IOException {
        Lesson lesson = LessonReader.read(Files.readString(FILES.resolve("lesson.txt")));

        assertThat(lesson.pages()).hasSize(5);
    }

    @Test
    void aBackupHasAllSlots() throws IOException {
        assertThat(new BackupFiles(FILES.resolve("backup")).shards())
                .extracting(shard -> shard.slots().size())
                .containsExactlyInAnyOrder(5461, 5462, 5461);
    }

    @Test
    void theHistoryHasItsIncidentNodesAndFigures() throws IOException {
        try (HistoryStore history = new HistoryStore(copy("history.sqlite"), Clock.fixed(RECORDED, ZoneOffset.UTC))) {
            assertThat(history.incidents("orders", START, END))
                    .extracting(Incident::worst)
                    .containsExactly(HealthState.OUTAGE);
            assertThat(history.snapshotAt("orders", END)
                            .orElseThrow()
                            .topology()
                            .nodes())
                    .hasSize(6);
            assertThat(history.points("orders", Metric.MEMORY, START, END)).hasSize(6);
        }
    }

    /** Reading these files can write beside them. */
    private Path copy(String name) throws IOException {
        return Files.copy(FILES.resolve(name), folder.resolve(name));
    }
}
