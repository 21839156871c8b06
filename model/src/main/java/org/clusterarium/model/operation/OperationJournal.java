package org.clusterarium.model.operation;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.text.EarlierFormats;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.LineReader;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.text.RecordFile;
import org.clusterarium.model.text.TextLimits;
import org.clusterarium.model.topology.ClusterTopology;

/**
 * The journal of an operation: an append-only text. It has the plan and the cluster as it was, then one line per event. It names no keys and no secrets. A last line
 * that was cut off is ignored; any other damage is an error.
 *
 * @param torn whether the last line was cut off by a crash. Before more is written, the file is cut behind its last line feed.
 */
public record OperationJournal(Operation operation, List<JournalEntry> entries, boolean torn) {
    private static final RecordFile<Header> HEADER = new RecordFile<>(
            "Journal",
            Header.class,
            TextLimits.of(InputLimit.JOURNAL_LINES),
            EarlierFormats.PRESENT,
            EarlierFormats::journal);

    private static final RecordCodec<JournalEntry> ENTRIES = new RecordCodec<>(JournalEntry.class);

    public OperationJournal {
        entries = List.copyOf(entries);
    }

    /** Returns the state of the operation after the last entry. */
    public OperationState state() {
        OperationState state = OperationState.of(operation);
        for (JournalEntry entry : entries) {
            state = state.after(entry.event());
        }
        return state;
    }

    /** What an operation is prepared from. */
    public record Header(String id, int slotsPerStep, Plan plan, ClusterTopology before) {}

    /** Writes the header, which must be on disk before the first event. */
    public static void writeHeader(Operation operation, Appendable out) throws IOException {
        HEADER.write(new Header(operation.id(), operation.slotsPerStep(), operation.plan(), operation.before()), out);
    }

    /** Writes one event as one line with its end. */
    public static void write(JournalEntry entry, Appendable out) throws IOException {
        ENTRIES.write(entry, HEADER.writer(out).begin(""));
    }

    /**
     * Reads a journal.
     *
     * @throws MalformedTextException naming line and reason; also if the header is cut off, for then no step was begun
     * @throws IOException if the source fails
     */
    public static OperationJournal read(Reader source) throws IOException {
        LineReader lines = HEADER.open(source);
        Header header = HEADER.readPrefix(lines);
        try {
            Operation operation = Operation.prepare(header.id(), header.plan(), header.before(), header.slotsPerStep());
            List<JournalEntry> entries = new ArrayList<>();
            OperationState state = OperationState.of(operation);
            while (lines.nextWholeLine()) {
                JournalEntry entry = ENTRIES.read(lines);
                state = state.after(entry.event());
                entries.add(entry);
            }
            return new OperationJournal(operation, entries, lines.isTruncated());
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw lines.malformed(String.valueOf(e.getMessage()));
        }
    }

    /** Returns a journal of an earlier release in the present format, so that events can be appended; empty if it needs no conversion. */
    public static Optional<String> converted(String journal) throws IOException {
        return HEADER.converted(journal);
    }

    /**
     * One line of a journal.
     *
     * @param timeMillis Unix time
     */
    public record JournalEntry(long timeMillis, OperationEvent event) {}
}
