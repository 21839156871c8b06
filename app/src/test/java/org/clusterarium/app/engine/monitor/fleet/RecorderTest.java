package org.clusterarium.app.engine.monitor.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.history.HistoryStore;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Audits;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Figures;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.health.RecordedDay;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The window and the collector watch the same deployment, and either of them may end or be killed. */
class RecorderTest {
    private static final String NAME = "orders";
    private static final long MINUTE = 60_000_000;
    private static final ClusterTopology ONE_SERVER = ClusterNodesParser.parse(
            "07c37dfeb235213a872192d90877d0cd55635b91 127.0.0.1:1@10001 myself,master - 0 0 1 connected\n");

    @TempDir
    private Path folder;

    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private final long start = Time.REAL.nowMicros() - MINUTE;
    private RemoteSession session;

    @BeforeEach
    void connect() {
        ConnectionSettings settings = ConnectionSettings.to(NAME, List.of(NodeAddress.of("127.0.0.1", 1)));
        session = Sessions.watch(settings, SecretSupplier.NONE, Tunnel.NONE, Audits.inTemporaryFolder(settings));
    }

    @AfterEach
    void disconnect() {
        session.close();
    }

    private Path file() {
        return folder.resolve("history/history.sqlite");
    }

    private Recorder recorder(Incident... seen) {
        Recorder recorder = new Recorder(file(), complaints::add);
        recorder.follow(session);
        recorder.note(status(ONE_SERVER, seen));
        return recorder;
    }

    private DeploymentStatus status(ClusterTopology servers, Incident... seen) {
        return status(state(start + MINUTE, servers), seen);
    }

    private static DeploymentSnapshot state(long micros, ClusterTopology servers) {
        return new DeploymentSnapshot(micros, servers, List.of(), Map.of(), ClusterHealth.UNKNOWN, ProbeReport.NONE);
    }

    private DeploymentStatus status(DeploymentSnapshot now, Incident... seen) {
        HealthVerdict standing = new HealthVerdict(
                Health.of(List.of(), Health.Circumstances.DEFAULT), AlarmSuppression.NONE, false, OptionalLong.empty());
        return new DeploymentStatus(
                NAME,
                standing,
                start,
                now,
                Figures.of(now, Optional.empty()),
                List.of(),
                List.of(seen),
                RecordedDay.NONE);
    }

    private static Incident open(long since) {
        return new Incident(
                since,
                OptionalLong.empty(),
                HealthState.UNKNOWN,
                List.of(new IncidentFact.NoAnswer(since, OptionalLong.empty())),
                Map.of());
    }

    private static void awaitOnly(Recorder recorder, Incident expected) {
        Await.until("only this is recorded: " + expected, () -> {
            try {
                return recorder.history().incidents(NAME, 0, Long.MAX_VALUE).equals(List.of(expected));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void anIncidentThatBothSeeIsRecordedOnceAndGoesOnWhenTheFirstEnds() {
        Incident ofCollector = open(start + 400_000);
        Recorder window = recorder(open(start));
        awaitOnly(window, open(start));
        try (Recorder collector = recorder(ofCollector)) {
            window.close();

            awaitOnly(collector, ofCollector);
        }
        assertThat(complaints).isEmpty();
    }

    @Test
    void aSentinelThatAnswersLaterThanTheServersIsRecordedAtThatTime() throws IOException {
        NodeAddress address = NodeAddress.of("127.0.0.1", 2);
        SentinelReport back = new SentinelReport(address, Optional.empty(), "", true, start, false, "", List.of());
        List<SentinelReport> reports = List.of(back.asUnreachable(), back, back);
        try (Recorder recorder = new Recorder(file(), complaints::add)) {
            recorder.follow(session);
            for (int i = 0; i < reports.size(); i++) {
                recorder.note(status(state(start + i, ONE_SERVER).with(new SentinelReports(List.of(reports.get(i))))));
            }

            Await.until("the return is recorded", () -> changes(recorder).equals(List.of(start, start + 1)));
        }
    }

    private static List<Long> changes(Recorder recorder) {
        try {
            return recorder.history().changes(NAME, 0, Long.MAX_VALUE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void anIncidentOfAKilledProcessDoesNotLastForEver() throws IOException {
        try (HistoryStore store = new HistoryStore(file(), Clock.systemUTC())) {
            store.put(NAME, open(start));
        }
        try (Recorder next = recorder()) {
            awaitOnly(next, open(start).interrupted(start));
        }
    }

    @Test
    void aFailedWriteIsReportedOnceAndRepeatedLater() throws IOException {
        Path inTheWay = Files.createFile(folder.resolve("history"));
        try (Recorder recorder = recorder(open(start))) {
            Await.until("it complains", () -> !complaints.isEmpty());
            Files.delete(inTheWay);

            awaitOnly(recorder, open(start));
        }
        assertThat(complaints).hasSize(1);
    }

    @Test
    void aWindowThatSeesNothingLeavesTheRecordingToTheCollector() throws IOException {
        try (HistoryStore store = new HistoryStore(file(), Clock.systemUTC())) {
            DeploymentRecorder window = new DeploymentRecorder(session, store, file(), Runnable::run);
            window.note(status(ClusterTopology.EMPTY));
            window.write(start);

            try (Recorder collector = recorder(open(start))) {
                awaitOnly(collector, open(start));
            }
            window.close();
        }
    }

    @Test
    void anUnreadableIncidentDoesNotStopTheRecording() throws IOException, SQLException {
        try (HistoryStore store = new HistoryStore(file(), Clock.systemUTC())) {
            store.put(NAME, open(start - MINUTE));
        }
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + file());
                Statement damage = database.createStatement()) {
            damage.executeUpdate("update incident set data = 'x'");
        }
        try (Recorder next = recorder(open(start))) {
            awaitOnly(next, open(start));
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file cannot be deleted there")
    void aNewFileGetsThePresentState() throws IOException {
        try (HistoryStore store = new HistoryStore(file(), Clock.systemUTC())) {
            DeploymentRecorder recorder = new DeploymentRecorder(session, store, file(), Runnable::run);
            recorder.note(status(ONE_SERVER, open(start)));
            recorder.write(start);
            for (String part : List.of("", "-wal", "-shm")) {
                Files.deleteIfExists(Path.of(file() + part));
            }

            recorder.write(start + MINUTE);

            assertThat(store.snapshotAt(NAME, Long.MAX_VALUE)).isPresent();
            assertThat(store.incidents(NAME, 0, Long.MAX_VALUE)).containsExactly(open(start));
            recorder.close();
        }
    }
}
