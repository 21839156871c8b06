package org.clusterarium.app.engine.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Clock;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryStoreTest {
    private static final long MINUTE = Tier.MINUTE.micros(1);
    private static final long HOUR = Tier.HOUR.micros(1);
    private static final long DAY = 24 * HOUR;
    /** Midnight of 22 December 2026. */
    private static final long START = 1_797_897_600_000_000L;

    private static final NodeId ONE = new NodeId("07c37dfeb235213a872192d90877d0cd55635b91");
    private static final NodeId OTHER = new NodeId("67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1");

    @TempDir
    Path folder;

    private Path file;
    private HistoryStore store;

    @BeforeEach
    void open() {
        file = folder.resolve("history.db");
        store = new HistoryStore(file, Clock.systemUTC());
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void minutesAreKeptForAWeekAndHoursForAYear() throws IOException {
        // every minute of the first and the last day, and of each hour between them
        for (long minute = 0; minute < 9 * 1440; minute += minute < 1440 || minute >= 8 * 1440 ? 1 : 60) {
            store.add("shop", START + minute * MINUTE, Map.of(ONE, Map.of(Metric.MEMORY, minute, Metric.KEYS, 5L)));
        }
        long now = START + 9 * DAY;
        List<Point> lastDay = store.points("shop", ONE, Metric.MEMORY, now - DAY, now);
        assertThat(lastDay).hasSize(1440).startsWith(new Point(now - DAY, 8 * 1440, 8 * 1440));
        List<Point> firstDay = store.points("shop", ONE, Metric.MEMORY, START, START + DAY);
        assertThat(firstDay)
                .hasSize(24)
                .startsWith(new Point(START, 30, 59))
                .endsWith(new Point(START + 23 * HOUR, 23 * 60 + 30, 24 * 60 - 1));
        assertThat(store.points("shop", Metric.KEYS, START, now).get(ONE))
                .as("the last hour is not over")
                .hasSize(8 * 24 + 23 + 60)
                .allMatch(point -> point.average() == 5 && point.maximum() == 5);
        assertThat(store.points("shop", Metric.CLIENTS, START, now)).isEmpty();
        assertThat(store.points("other", ONE, Metric.KEYS, START, now)).isEmpty();
    }

    @Test
    void gapsAndAClockThatGoesBackLoseNothing() throws IOException {
        for (long minute : new long[] {0, 1, 61, 300, 299, 1, 2000, 62}) {
            store.add("shop", START + minute * MINUTE, Map.of(ONE, Map.of(Metric.KEYS, minute)));
        }
        assertThat(store.points("shop", ONE, Metric.KEYS, START, START + 2 * DAY))
                .extracting(Point::average)
                .containsExactly(0L, 1L, 61L, 62L, 299L, 300L, 2000L);
    }

    @Test
    void slotsAreKeptByTheHourForAYear() throws IOException {
        List<SlotSample> samples = LongStream.of(0, 1, 23, 24, 30)
                .mapToObj(hour -> SlotSample.of(START + hour * HOUR + MINUTE, slot -> slot == 300 ? -1 : slot * hour))
                .toList();
        store.put("shop", SlotSample.of(START + HOUR, slot -> 7));
        for (SlotSample sample : samples) {
            store.put("shop", sample);
        }

        assertThat(store.slots("shop", START + HOUR, START + 30 * HOUR)).isEqualTo(samples.subList(1, 4));
        assertThat(store.slots("other", START, START + DAY)).isEmpty();

        store.put("shop", SlotSample.of(START + 367 * DAY, slot -> 1));
        assertThat(store.slots("shop", START, START + 2 * DAY)).isEqualTo(samples.subList(3, 5));
    }

    @Test
    void incidentsAreFoundByTheirTime() throws IOException {
        Incident lasting = incident(START + 5 * HOUR, OptionalLong.empty());
        Incident over = incident(START, OptionalLong.of(START + HOUR));
        store.put("shop", over);
        store.put("shop", lasting);
        assertThat(store.incidents("shop", START, START + DAY)).containsExactly(lasting, over);
        assertThat(store.incidents("shop", START + 2 * HOUR, START + 3 * HOUR)).isEmpty();
        Incident ended = incident(START + 5 * HOUR, OptionalLong.of(START + 6 * HOUR));
        store.put("shop", ended);
        assertThat(store.incidents("shop", START + HOUR, START + DAY)).containsExactly(ended, over);
        assertThat(store.deployments()).containsExactly("shop");
    }

    @Test
    void aNewNameKeepsThePastOfBothNames() throws IOException {
        Incident night = incident(START, OptionalLong.of(START + HOUR));
        store.add("shop", START, Map.of(ONE, Map.of(Metric.KEYS, 1L), OTHER, Map.of(Metric.KEYS, 5L)));
        store.add("shop", START + MINUTE, Map.of(ONE, Map.of(Metric.KEYS, 9L)));
        store.put("shop", night);
        store.put("shop", snapshot(START, "0-100"));
        store.put("shop", SlotSample.of(START, slot -> 7));
        store.add("store", START + MINUTE, Map.of(ONE, Map.of(Metric.KEYS, 2L)));

        store.rename("shop", "store");

        assertThat(store.deployments()).containsExactly("store");
        assertThat(store.points("store", ONE, Metric.KEYS, START, START + HOUR))
                .extracting(Point::average)
                .containsExactly(1L, 2L);
        assertThat(store.points("store", OTHER, Metric.KEYS, START, START + HOUR))
                .hasSize(1);
        assertThat(store.incidents("store", START, START + DAY)).containsExactly(night);
        assertThat(store.changes("store", START, START + DAY)).containsExactly(START);
        assertThat(store.slots("store", START, START + DAY)).hasSize(1);
    }

    private static Incident incident(long start, OptionalLong end) {
        return new Incident(
                start,
                end,
                HealthState.OUTAGE,
                List.of(
                        new IncidentFact.MasterFailed(start, ONE),
                        new IncidentFact.WritesRefused(start, 5461, OptionalLong.of(start + 7_900_000)),
                        new IncidentFact.TookOver(start + 7_900_000, OTHER, ONE),
                        new IncidentFact.WithoutReplica(start, OTHER, end)),
                Map.of(ONE, new NodeAddress("10.0.0.1", 7000, 17000), OTHER, new NodeAddress("10.0.0.2", 7000, 17000)));
    }

    @Test
    void theClusterIsShownAsItWas() throws IOException {
        DeploymentSnapshot before = snapshot(START, "0-5460");
        DeploymentSnapshot after = snapshot(START + HOUR, "0-100");
        store.put("shop", before);
        store.put("shop", after);
        assertThat(store.snapshotAt("shop", START - 1)).isEmpty();
        assertThat(store.snapshotAt("shop", START + HOUR - 1)).contains(before);
        assertThat(store.snapshotAt("shop", START + DAY)).contains(after);
        assertThat(store.changes("shop", START, START + DAY)).containsExactly(START, START + HOUR);
    }

    private static DeploymentSnapshot snapshot(long time, String slots) {
        ClusterTopology topology = ClusterNodesParser.parse(
                ONE.value() + " 127.0.0.1:30001@31001 myself,master - 0 0 1 connected " + slots + "\n");
        return new DeploymentSnapshot(time, topology, List.of(), Map.of(), ClusterHealth.UNKNOWN, ProbeReport.NONE);
    }

    /** A process is killed in the midst of writing: what it had written is there, and the file is whole. */
    @Test
    void survivesKill9() throws Exception {
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        EndlessWriter.class.getName(),
                        file.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        long written = 0;
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (int i = 0; i < 300; i++) {
                written = Long.parseLong(lines.readLine());
            }
            process.toHandle().destroyForcibly();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                written = Long.parseLong(line);
            }
        }
        // the last one may have been written, but not printed
        assertThat(store.points("shop", ONE, Metric.MEMORY, START, written + 1))
                .hasSize((int) ((written - START) / MINUTE) + 1);
        store.add("shop", written + 5 * MINUTE, Map.of(ONE, Map.of(Metric.MEMORY, 1L)));
        assertThat(sql("pragma integrity_check")).isEqualTo("ok");
    }

    /** Prints the time of each minute that it has written. */
    static final class EndlessWriter {
        public static void main(String[] arguments) throws IOException {
            try (HistoryStore store = new HistoryStore(Path.of(arguments[0]), Clock.systemUTC())) {
                for (long time = START; true; time += MINUTE) {
                    store.add("shop", time, Map.of(ONE, Map.of(Metric.MEMORY, time)));
                    System.out.println(time);
                }
            }
        }
    }

    @Test
    void aFullDiskLosesNothingThatWasWritten() throws IOException {
        Database writer = new Database(file, Clock.systemUTC());
        try (HistoryStore small = new HistoryStore(writer, writer)) {
            small.add("shop", START, Map.of(ONE, Map.of(Metric.KEYS, 0L)));
            // of this connection alone: when it is opened again, there is room
            writer.use(connection -> connection.createStatement().execute("pragma max_page_count = 30"));
            long[] minute = {0};
            assertThatThrownBy(() -> {
                        while (minute[0] < 10_000) {
                            small.add("shop", START + (minute[0] + 1) * MINUTE, Map.of(ONE, scattered(minute[0])));
                            minute[0]++;
                        }
                    })
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("full");
            assertThat(small.points("shop", ONE, Metric.KEYS, START, START + 2 * DAY))
                    .hasSize((int) minute[0] + 1);
            small.add("shop", START + (minute[0] + 1) * MINUTE, Map.of(ONE, Map.of(Metric.KEYS, 1L)));
            assertThat(small.points("shop", ONE, Metric.KEYS, START, START + 2 * DAY))
                    .hasSize((int) minute[0] + 2);
        }
    }

    /** They can hardly be packed. */
    private static Map<Metric, Long> scattered(long seed) {
        Map<Metric, Long> figures = new EnumMap<>(Metric.class);
        SplittableRandom random = new SplittableRandom(seed);
        for (Metric metric : Metric.values()) {
            figures.put(metric, random.nextLong(Long.MAX_VALUE));
        }
        return figures;
    }

    @Test
    void aDamagedFileIsRenamed() throws IOException {
        store.add("shop", START, Map.of(ONE, Map.of(Metric.KEYS, 1L)));
        store.close();
        byte[] damaged = Files.readAllBytes(file);
        for (int i = 0; i < 100; i++) {
            damaged[i] ^= 0x55;
        }
        Files.write(file, damaged);
        store.add("shop", START + MINUTE, Map.of(ONE, Map.of(Metric.KEYS, 2L)));
        assertThat(store.points("shop", ONE, Metric.KEYS, START, START + HOUR))
                .containsExactly(new Point(START + MINUTE, 2, 2));
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.filter(one -> one.getFileName().toString().contains("damaged")))
                    .hasSize(1)
                    .allSatisfy(one -> assertThat(one).hasBinaryContent(damaged));
        }
    }

    @Test
    void aFileOfALaterVersionStaysAsItIs() throws Exception {
        store.deployments();
        sql("pragma user_version = 99");
        store.close();
        assertThatThrownBy(() -> store.deployments())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("later version");
        assertThat(sql("pragma user_version")).isEqualTo("99");
    }

    /** The window and {@code clusterarium watch} may both run. */
    @Test
    void twoProcessesWriteAndRead() throws Exception {
        try (HistoryStore other = new HistoryStore(file, Clock.systemUTC())) {
            for (int i = 0; i < 100; i++) {
                store.add("shop", START + i * MINUTE, Map.of(ONE, Map.of(Metric.KEYS, 1L)));
                other.add("bank", START + i * MINUTE, Map.of(ONE, Map.of(Metric.KEYS, 2L)));
            }
            assertThat(store.points("bank", ONE, Metric.KEYS, START, START + DAY))
                    .hasSize(100);
            assertThat(other.points("shop", ONE, Metric.KEYS, START, START + DAY))
                    .hasSize(100);
        }
    }

    private String sql(String statement) throws Exception {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement one = connection.createStatement()) {
            return one.execute(statement) ? one.getResultSet().getString(1) : "";
        }
    }

    @Test
    void aFileThatIsDamagedAtTheStartIsRenamed() throws IOException {
        Files.writeString(file, "no database ".repeat(1_000));

        store.put("shop", snapshot(START, "0-100"));

        assertThat(store.deployments()).containsExactly("shop");
    }
}
