package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.embeddednode.driver.BusyFiles;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.recording.PastEventsText;
import org.clusterarium.model.text.EarlierFormats;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.PastEvents;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.slf4j.LoggerFactory;

/**
 * Stores the node events of a connection in a file that outlasts it, readable by this user only.
 * A failure to read or write is logged once, and nothing is written afterwards. Not thread-safe.
 */
public final class EventLog {
    /** Number of events that are kept when the file is trimmed at the next connect. */
    private static final int MAX_LINES = 5_000;
    /** Maximum delay with which servers report an event. */
    private static final long LATE_MICROS = 5_000_000;

    private final Path file;
    private final Map<NodeId, NodeAddress> writtenAddresses = new HashMap<>();
    private long writtenMicros;
    private boolean failed;

    /**
     * @param folder of all such files
     * @param connection its name
     */
    public EventLog(Path folder, String connection) {
        file = file(folder, connection);
    }

    /** The event file of a connection. A file that exists keeps its name. */
    private static Path file(Path folder, String connection) {
        String name = URLEncoder.encode(connection, StandardCharsets.UTF_8).replace("*", "%2A");
        Path earlier = folder.resolve(EarlierFormats.eventFileName(name));
        return Files.isRegularFile(earlier) ? earlier : folder.resolve(CaseTag.of(connection) + name + ".events");
    }

    /** Deletes what was kept of a connection. */
    public static void delete(Path folder, String connection) throws IOException {
        BusyFiles.delete(file(folder, connection));
    }

    /** Moves what was kept of a connection to its new name. */
    public static void rename(Path folder, String connection, String newName) throws IOException {
        if (Files.exists(file(folder, connection))) {
            BusyFiles.move(file(folder, connection), file(folder, newName));
        }
    }

    /**
     * Reads the events of earlier sessions.
     *
     * @param nowMicros later events are written by {@link #add}
     */
    public PastEvents read(long nowMicros) {
        writtenMicros = nowMicros;
        try {
            if (!Files.exists(file)) {
                return PastEvents.NONE;
            }
            List<String> lines = Files.readAllLines(file);
            if (lines.size() > 2 * MAX_LINES) {
                PastEvents all = PastEventsText.read(lines);
                List<TraceEvent> newest = all.events()
                        .subList(
                                Math.max(0, all.events().size() - MAX_LINES),
                                all.events().size());
                AtomicFile.write(
                        file, PastEventsText.write(newest, all.addresses()).getBytes(StandardCharsets.UTF_8));
                return new PastEvents(newest, all.addresses());
            }
            return PastEventsText.read(lines);
        } catch (IOException e) {
            logFailure(e);
            return PastEvents.NONE;
        }
    }

    /** Writes the events since the last call, except the latest seconds, for which reports may still arrive. */
    public void add(Timeline timeline, DeploymentSnapshot now) {
        addUntil(timeline, now, now.timeMicros() - LATE_MICROS);
    }

    /** Writes all remaining events when the session ends. */
    public void finish(Timeline timeline, DeploymentSnapshot last) {
        addUntil(timeline, last, last.timeMicros() + LATE_MICROS);
    }

    private void addUntil(Timeline timeline, DeploymentSnapshot now, long untilMicros) {
        if (failed || untilMicros <= writtenMicros) {
            return;
        }
        List<TraceEvent> events = timeline.events(writtenMicros, untilMicros).stream()
                .filter(event ->
                        !(event instanceof TraceEvent.BusTraffic) && !(event instanceof TraceEvent.CoverageChanged))
                .toList();
        writtenMicros = untilMicros;
        if (!events.isEmpty()) {
            write(PastEventsText.write(events, takeAddressChanges(now)));
        }
    }

    /** Returns the addresses that this session has not written yet, and remembers them as written. */
    private Map<NodeId, NodeAddress> takeAddressChanges(DeploymentSnapshot now) {
        Map<NodeId, NodeAddress> moved = new HashMap<>();
        for (ClusterNode node : now.topology().nodes()) {
            NodeAddress previous = writtenAddresses.put(node.id(), node.address());
            if (!node.address().equals(previous)) {
                moved.put(node.id(), node.address());
            }
        }
        return moved;
    }

    private void write(String lines) {
        try (FileChannel channel = OwnerOnly.appendLines(file)) {
            OwnerOnly.write(channel, lines.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            logFailure(e);
        }
    }

    private void logFailure(IOException failure) {
        failed = true;
        LoggerFactory.getLogger(EventLog.class).warn("Events are not kept in {}", file, failure);
    }
}
