package org.clusterarium.test.bench;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.history.HistoryStore;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Writes inputs of any size, for benchmarks and for the tests of limits. Methods that write a file return it. */
public final class LargeInputs {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("dd MMM yyyy HH:mm:ss.SSS", Locale.ENGLISH);
    private static final LocalDateTime START = LocalDateTime.of(2025, 1, 1, 0, 0);

    private static final String SNAPSHOT = """
            1:M {time} * 10000 changes in 60 seconds. Saving...
            1:M {time} * Background saving started by pid 77
            77:C {time} * DB saved on disk
            77:C {time} * Fork CoW for RDB: current 12 MB, peak 12 MB, average 7 MB
            1:M {time} * Background saving terminated with success
            """;

    private static final String RETRY = """
            1:S {time} * Connecting to MASTER 10.0.0.1:6379
            1:S {time} * MASTER <-> REPLICA sync started
            1:S {time} # Error condition on socket for SYNC: Connection refused
            """;

    private static final String RESTART = """
            1:C {time} * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo
            1:C {time} * Redis version=8.0.6, bits=64, commit=00000000, modified=0, pid=1, just started
            1:M {time} * Running mode=standalone, port=6379.
            1:M {time} * Server initialized
            1:M {time} * Ready to accept connections tcp
            """;

    private LargeInputs() {}

    /** The log of a healthy master, which saves a snapshot every minute. */
    public static Path routineLog(Path file, int lines) throws IOException {
        return log(file, "", SNAPSHOT, lines / 5, Duration.ofMinutes(1));
    }

    /** The log of a replica that has lost its master, and tries to reach it every second. */
    public static Path outageLog(Path file, int lines) throws IOException {
        return log(file, "1:S {time} # Connection with master lost.\n", RETRY, lines / 3, Duration.ofSeconds(1));
    }

    /** The log of a container that is killed and started again. Restarts that are over a minute apart are separate incidents. */
    public static Path restartsLog(Path file, int restarts, Duration apart) throws IOException {
        return log(file, "", RESTART, restarts + 1, apart);
    }

    /** The log of a short outage, and then zeros without a line end, as a rotation that copies and truncates can leave them. */
    public static Path logWithHugeLine(Path file, long bytes) throws IOException {
        try (RandomAccessFile grown = new RandomAccessFile(outageLog(file, 3).toFile(), "rw")) {
            grown.setLength(bytes);
        }
        return file;
    }

    private static Path log(Path file, String first, String repeated, int times, Duration apart) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write(first.replace("{time}", TIME.format(START)));
            for (int i = 0; i < times; i++) {
                out.write(repeated.replace("{time}", TIME.format(START.plus(apart.multipliedBy(i)))));
            }
        }
        return file;
    }

    /** A lesson whose pages have about 1,000 characters each. */
    public static Path lesson(Path file, int pages) throws IOException {
        String page = "## A page\n\n" + "A *replica* takes over when its master fails.\n".repeat(21) + "\n";
        return Files.writeString(file, "# A long lesson\n\n" + page.repeat(pages));
    }

    /** A history in which the deployment {@code shop} had this many failovers in the last 360 days. */
    public static Path history(Path file, int incidents) throws IOException {
        NodeId master = new NodeId("a".repeat(NodeId.LENGTH));
        NodeId replica = new NodeId("b".repeat(NodeId.LENGTH));
        Map<NodeId, NodeAddress> addresses =
                Map.of(master, new NodeAddress("10.0.0.1", 6379, 0), replica, new NodeAddress("10.0.0.2", 6379, 0));
        long now = Clock.systemUTC().millis() * 1_000;
        try (HistoryStore store = new HistoryStore(file, Clock.systemUTC())) {
            for (int i = 1; i <= incidents; i++) {
                long start = now - 360 * Period.DAY / incidents * i;
                OptionalLong end = OptionalLong.of(start + 7_000_000);
                List<IncidentFact> facts = List.of(
                        new IncidentFact.MasterFailed(start, master),
                        new IncidentFact.WritesRefused(start, 5_461, end),
                        new IncidentFact.ClusterDown(start + 6_000_000, end),
                        new IncidentFact.TookOver(end.getAsLong(), replica, master));
                store.put("shop", new Incident(start, end, HealthState.OUTAGE, facts, addresses));
            }
        }
        return file;
    }

    /** The slots of one master, counted from 0, if the masters take turns: all of them together have 16,384 ranges. */
    public static SlotSet scatteredSlots(int master, int masters) {
        return SlotSet.ofSlots(IntStream.range(0, HashSlot.COUNT)
                .filter(slot -> slot % masters == master)
                .boxed()
                .toList());
    }
}
