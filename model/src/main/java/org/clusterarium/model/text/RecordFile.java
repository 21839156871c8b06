package org.clusterarium.model.text;

import java.io.IOException;
import java.io.Reader;
import java.util.Locale;

/**
 * Writes and reads a record as a file: a header line with type and version, then a line for each component, which begins with its name. {@link RecordCodec} says how
 * they are written.
 *
 * @param <T> the record
 */
public final class RecordFile<T> {
    private static final long VERSION = 1;

    private final String name;
    private final String magic;
    private final Class<T> type;
    private final TextLimits limits;
    private final RecordForm form;

    /**
     * Creates a file format.
     *
     * @param name the kind of file, such as {@code Recording}
     * @param limits for reading; if they permit nodes, each full node id is written only once
     */
    public RecordFile(String name, Class<T> type, TextLimits limits) {
        this.name = name;
        this.type = type;
        this.limits = limits;
        magic = "clusterarium-" + name.toLowerCase(Locale.ROOT);
        form = new RecordForm(type, false);
    }

    /** Writes the record, including a final line end. */
    public void write(T record, Appendable out) throws IOException {
        LineWriter lines = new LineWriter(out, limits.nodes() > 0);
        lines.begin(magic).number(VERSION).end();
        form.writeNamed(record, lines);
    }

    /**
     * Reads a whole text.
     *
     * @throws MalformedTextException naming line and reason, also if the end is missing or something follows it
     * @throws IOException if the source fails
     */
    public T read(Reader source) throws IOException {
        return read(source, limits);
    }

    /** Reads a record within other limits than the default ones. */
    public T read(Reader source, TextLimits customLimits) throws IOException {
        LineReader lines = new LineReader(name, source, customLimits);
        T record = readPrefix(lines);
        if (lines.nextLine()) {
            throw lines.malformed("something follows after the end");
        }
        return record;
    }

    /** Reads the record from the start of a text; more lines may follow it. */
    public T readPrefix(LineReader lines) throws IOException {
        if (!lines.nextLine() || !lines.word().equals(magic)) {
            throw lines.malformed(
                    "this is no " + name.toLowerCase(Locale.ROOT) + ": it must begin with '" + magic + "'");
        }
        long version = lines.number();
        if (version != VERSION) {
            throw lines.malformed("version " + version + " is not known, only " + VERSION);
        }
        lines.finish();
        return type.cast(form.readNamed(lines));
    }

    /** Returns a reader of lines, for a text that goes on after the record. */
    public LineReader reader(Reader source) {
        return new LineReader(name, source, limits);
    }
}
