package org.clusterarium.model.recording;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.text.LineReader;
import org.clusterarium.model.text.LineWriter;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.text.TextLimits;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.PastEvents;
import org.clusterarium.model.trace.TraceEvent;

/** Writes and reads events as self-contained text lines that can be appended to a file. */
public final class PastEventsText {
    private static final RecordCodec<TraceEvent> EVENTS = new RecordCodec<>(TraceEvent.class);
    private static final String NODE = "at";
    private static final String EVENT = "event";
    private static final TextLimits LIMITS = new TextLimits(100_000, 2, 0);

    private PastEventsText() {}

    /** Formats the events as lines, preceded by a line for each node whose address is new or has changed. */
    public static String write(List<TraceEvent> events, Map<NodeId, NodeAddress> moved) {
        StringBuilder text = new StringBuilder();
        LineWriter lines = new LineWriter(text, false);
        try {
            for (Map.Entry<NodeId, NodeAddress> node : moved.entrySet()) {
                lines.begin(NODE).node(node.getKey()).address(node.getValue()).end();
            }
            for (TraceEvent event : events) {
                EVENTS.write(event, lines.begin(EVENT));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** Parses lines made by {@link #write}. Unreadable lines, as from a later version or after a crash, are left out. */
    public static PastEvents read(List<String> lines) {
        List<TraceEvent> events = new ArrayList<>();
        Map<NodeId, NodeAddress> addresses = new HashMap<>();
        for (String line : lines) {
            try (Reader source = new StringReader(line + "\n")) {
                LineReader in = new LineReader("list of events", source, LIMITS);
                in.nextLine();
                String kind = in.word();
                if (kind.equals(NODE)) {
                    addresses.put(in.node(), in.address());
                } else if (kind.equals(EVENT)) {
                    events.add(EVENTS.read(in));
                }
            } catch (MalformedTextException unreadable) {
                // skip this line and read the rest
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return new PastEvents(events, addresses);
    }
}
