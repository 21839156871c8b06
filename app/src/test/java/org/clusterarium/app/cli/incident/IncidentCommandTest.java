package org.clusterarium.app.cli.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.clusterarium.app.engine.history.HistoryStore;
import org.clusterarium.app.engine.storage.RecordingStore;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code incident read}, with logs of real servers as people have them. */
class IncidentCommandTest {
    private static final Path LOGS = Path.of("../model/src/test/resources/server-logs");
    private static final List<String> STORY = List.of(
            "127.0.0.1:27025 has replaced 127.0.0.1:27020",
            "Cause: The process of 127.0.0.1:27020 ended",
            "Failover election won");

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeEach
    void useOwnFolders() {
        commands = new Commands(folder.resolve("settings"));
    }

    @Test
    void aStoryThatRepeatsIsToldOnceAndJsonHasEachTime() throws IOException {
        String start =
                "1:C 04 Mar 2026 %1$02d:00:00.000 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo%n1:M 04 Mar 2026 %1$02d:00:00.100 * Ready to accept connections%n";
        String log = Files.write(
                        folder.resolve("redis.log"),
                        IntStream.rangeClosed(0, 20).mapToObj(start::formatted).toList())
                .toString();

        assertThat(commands.execute("incident", "read", log)).isZero();
        assertThat(commands.out())
                .containsOnlyOnce("This is incident")
                .contains("The logs have 20 such incidents, from 2026-03-04 01:00:00.000 to 2026-03-04 20:00:00.000.");
        assertThat(commands.execute("incident", "read", log, "--json")).isZero();
        assertThat(commands.out().split("\"headline\"", -1)).hasSize(21);
    }

    @Test
    void aLineThatIsTooLongIsLeftOutAndNamed() throws IOException {
        Path log = Files.writeString(
                folder.resolve("redis.log"),
                "x".repeat(InputLimit.LINE.count() + 1) + "\n" + Files.readString(LOGS.resolve("redis-8.0/27025.log")));

        assertThat(commands.execute("incident", "read", log.toString())).isZero();
        assertThat(commands.err()).contains("2,000,000 characters", log + ":1.");
        assertThat(commands.out()).contains("Failover election won");
    }

    @Test
    void aCertainLossLeadsTheHeadingAndHasItsFiguresInJson() throws IOException {
        long start = Time.REAL.nowMicros() - 60_000_000;
        long end = start + 1_000_000;
        NodeId master = new NodeId("a".repeat(NodeId.LENGTH));
        List<IncidentFact> facts = List.of(
                new IncidentFact.WritesRefused(start, 5461, OptionalLong.of(end)),
                new IncidentFact.WritesLost(end, master, 7820, OptionalLong.of(start - 7_000_000), start));
        try (HistoryStore store =
                new HistoryStore(folder.resolve("settings/state/history/history.sqlite"), Clock.systemUTC())) {
            store.put(
                    "shop",
                    new Incident(
                            start,
                            OptionalLong.of(end),
                            HealthState.OUTAGE,
                            facts,
                            Map.of(master, NodeAddress.of("db1", 7000))));
        }

        assertThat(commands.execute("incident", "show")).isZero();
        assertThat(commands.said())
                .contains(
                        "Outage, at least 7,820 writes lost; writes refused for 1.0 s",
                        "At least 7,820 writes to db1:7000 were lost, from ");
        assertThat(commands.execute("incident", "show", "--json")).isZero();
        assertThat(commands.said())
                .containsPattern("\"writes\" ?: ?7820")
                .contains("\"WritesLost\"", "\"after\"", "\"before\"");
    }

    @Test
    void aRecordedIncidentIsSavedAsAReportOnceTheNamesAreDecided() throws IOException {
        long start = Time.REAL.nowMicros() - 60_000_000;
        NodeId master = new NodeId("a".repeat(NodeId.LENGTH));
        try (HistoryStore store =
                new HistoryStore(folder.resolve("settings/state/history/history.sqlite"), Clock.systemUTC())) {
            store.put(
                    "shop",
                    new Incident(
                            start,
                            OptionalLong.empty(),
                            HealthState.OUTAGE,
                            List.of(new IncidentFact.MasterFailed(start, master)),
                            Map.of(master, NodeAddress.of("billing-db", 7000))));
        }
        Path page = folder.resolve("night.html");
        Path text = folder.resolve("night.md");

        assertThat(commands.execute("incident", "show", "--out", page.toString()))
                .isOne();
        assertThat(commands.err()).contains("billing-db", "--replace-names");
        assertThat(page).doesNotExist();

        assertThat(commands.execute("incident", "show", "--out", page.toString(), "--replace-names"))
                .as(commands.said())
                .isZero();
        assertThat(page)
                .content()
                .contains("<td>Master host01:7000 failed.</td>", "The state before the incident was not recorded.")
                .doesNotContain("billing", "shop");
        assertThat(commands.execute("incident", "show", "--out", text.toString(), "--keep-names"))
                .isZero();
        assertThat(text).content().startsWith("# Report on shop").contains("| Master billing-db:7000 failed. |");
    }

    @Test
    void aFolderWithLogsBecomesAStoryAndARecording() throws IOException {
        Path recording = folder.resolve("night.clusterarium");
        int status = commands.execute(
                "incident",
                "read",
                LOGS.resolve("redis-8.0").toString(),
                "--time-zone",
                "UTC",
                "--out",
                recording.toString());
        assertThat(status).as(commands.said()).isZero();
        assertThat(commands.out())
                .contains("2026-12-22 17:06:35.922  127.0.0.1:27025  Failover election won", "27025.log:");
        assertThat(commands.out()).containsSubsequence(STORY);
        assertThat(RecordingStore.load(recording).events()).hasAtLeastOneElementOfType(TraceEvent.Promoted.class);
    }

    @Test
    void dockerKubectlJournaldAndRotationChangeNothing() throws IOException {
        Path logs = Files.createDirectory(folder.resolve("logs"));
        changed(
                "27020.log",
                logs,
                line -> "{\"log\":\"" + line + "\\n\",\"stream\":\"stdout\",\"time\":\"" + utc(line) + "\"}");
        changed("27021.log", logs, line -> utc(line) + " " + line);
        changed("27022.log", logs, line -> "Dec 22 " + line.split(" ")[4].substring(0, 8) + " db3 redis[7]: " + line);
        changed("27023.log", logs, line -> "[pod/redis-3/redis] " + utc(line) + " " + line);
        changed("27024.log", logs, line -> "redis-4-1  | " + line);
        rotated("27025.log", logs);
        assertThat(commands.execute("incident", "read", logs.toString(), "--time-zone", "UTC"))
                .as(commands.said())
                .isZero();
        assertThat(commands.out()).contains("of 6 servers").containsSubsequence(STORY);
        assertThat(commands.err()).isEmpty();
    }

    @Test
    void aFileThatIsNoLogIsNamed() throws IOException {
        Path letter = Files.writeString(folder.resolve("letter.txt"), "Dear Sir or Madam,\n");
        assertThat(commands.execute("incident", "read", letter.toString(), "missing.log"))
                .isEqualTo(1);
        assertThat(commands.err())
                .contains("letter.txt has no line that a Redis or Valkey server wrote")
                .contains("missing.log does not exist");
        assertThat(commands.execute("incident", "read", letter.toString(), "--time-zone", "Mars"))
                .isEqualTo(2);
    }

    private static List<String> lines(String name) throws IOException {
        return Files.readAllLines(LOGS.resolve("redis-8.0").resolve(name));
    }

    private static void changed(String name, Path to, UnaryOperator<String> change) throws IOException {
        Files.write(to.resolve(name), lines(name).stream().map(change).toList());
    }

    /** The older half is compressed, and the end of that file is missing. */
    private static void rotated(String name, Path to) throws IOException {
        List<String> lines = lines(name);
        int half = lines.size() / 2;
        Files.write(to.resolve(name), lines.subList(half, lines.size()));
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(to.resolve(name + ".1.gz")))) {
            out.write(String.join("\n", lines.subList(0, half)).getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String utc(String line) {
        return "2026-12-22T" + line.split(" ")[4] + "123456Z";
    }
}
