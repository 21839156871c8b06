package org.clusterarium.model.text;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.Locale;
import java.util.Optional;

/**
 * Writes and reads a record as a file: a header line with type and version, then a line for each component, which begins with its name. {@link RecordCodec} says how
 * they are written.
 *
 * @param <T> the record
 */
public final class RecordFile<T> {

    private final String name;
    private final String magic;
    private final Class<T> type;
    private final TextLimits limits;
    private final RecordForm form;
    private final int version;

    /** Empty if the fields have no names, and earlier versions are read as they are. */
    private final Optional<Conversion> conversion;

    /** Converts the lines behind the header line, from an earlier version to the present one. */
    public interface Conversion {
        String convert(LineReader earlier) throws IOException;
    }

    /**
     * Creates a file format of version 1, in which the fields of a line have no names.
     *
     * @param name the kind of file, such as {@code Recording}
     * @param limits for reading; if they permit nodes, each full node id is written only once
     */
    public RecordFile(String name, Class<T> type, TextLimits limits) {
        this(name, type, limits, 1);
    }

    /** Creates a file format without names, whose later versions have only added components that are marked with {@link RecordCodec.SinceFormat2}. */
    public RecordFile(String name, Class<T> type, TextLimits limits, int version) {
        this(name, type, limits, version, Optional.empty());
    }

    /** Creates a file format of a later version, in which each field stands behind its name. */
    public RecordFile(String name, Class<T> type, TextLimits limits, int version, Conversion conversion) {
        this(name, type, limits, version, Optional.of(conversion));
    }

    private RecordFile(String name, Class<T> type, TextLimits limits, int version, Optional<Conversion> conversion) {
        this.version = version;
        this.conversion = conversion;
        this.name = name;
        this.type = type;
        this.limits = limits;
        magic = "clusterarium-" + name.toLowerCase(Locale.ROOT);
        form = new RecordForm(type, false);
    }

    /** Writes the record, including a final line end. */
    public void write(T record, Appendable out) throws IOException {
        LineWriter lines = writer(out);
        lines.begin(magic).number(version).end();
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
        return readRest(open(source, customLimits, version));
    }

    /** Reads the record from the lines that {@link #open} has returned; nothing may follow it. */
    public T readRest(LineReader lines) throws IOException {
        T record = readPrefix(lines);
        if (lines.nextLine()) {
            throw lines.malformed("something follows after the end");
        }
        return record;
    }

    /** Reads the record from the lines that {@link #open} has returned; more lines may follow it. */
    public T readPrefix(LineReader lines) throws IOException {
        return type.cast(form.readNamed(lines));
    }

    /** Returns the whole text in the present version; empty unless it has the header line of an earlier one. */
    public Optional<String> converted(String text) throws IOException {
        if (!text.startsWith(magic + " ")) {
            return Optional.empty();
        }
        LineReader lines = new LineReader(name, new StringReader(text), limits);
        return readVersion(lines, version) == version || conversion.isEmpty()
                ? Optional.empty()
                : Optional.of(convert(lines));
    }

    private String convert(LineReader earlier) throws IOException {
        return magic + " " + version + "\n" + conversion.orElseThrow().convert(earlier);
    }

    private int readVersion(LineReader lines, int newest) throws IOException {
        String kind = name.toLowerCase(Locale.ROOT);
        if (!lines.nextLine() || !lines.word().equals(magic)) {
            throw lines.malformed("this is no " + kind + ": it must begin with '" + magic + "'");
        }
        int found = lines.count();
        if (found > newest) {
            throw lines.malformed("a later release of Clusterarium wrote this " + kind + " in format " + found
                    + ", and this release reads up to format " + newest + ". Update Clusterarium to open it");
        } else if (found == 0) {
            throw lines.malformed("there is no format 0");
        }
        lines.finish();
        return found;
    }

    /** Reads the header line, and returns the other lines in the present version. */
    public LineReader open(Reader source) throws IOException {
        return open(source, version);
    }

    /** As {@link #open(Reader)}, but also accepts later formats that have a {@linkplain #withPreface preface}. */
    public LineReader open(Reader source, int newest) throws IOException {
        return open(source, limits, newest);
    }

    /** The file of the record that stands before this one from a later format on. */
    public <P> RecordFile<P> withPreface(Class<P> preface, int format) {
        return new RecordFile<>(name, preface, limits, format, conversion);
    }

    /** Writes the record behind its preface, which has the header line. */
    public void append(T record, Appendable out) throws IOException {
        form.writeNamed(record, writer(out));
    }

    private LineReader open(Reader source, TextLimits within, int newest) throws IOException {
        LineReader lines = new LineReader(name, source, within);
        int found = readVersion(lines, newest);
        return found >= version || conversion.isEmpty()
                ? lines.ofVersion(found).withNames(conversion.isPresent())
                : open(new StringReader(convert(lines)), within, newest);
    }

    /** Returns a writer of lines, for a text that goes on after the record. */
    public LineWriter writer(Appendable out) {
        return new LineWriter(out, limits.nodes() > 0).withNames(conversion.isPresent());
    }
}
