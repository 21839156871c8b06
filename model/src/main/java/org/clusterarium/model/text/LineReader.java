package org.clusterarium.model.text;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/** Reads the words of a text line by line, within size limits. Empty lines and the margins of a {@link PastedLine} do not count. Every error names the line. */
public final class LineReader {
    private static final int DECIMAL = 10;
    private static final int HEX = 16;
    private static final int HIGHEST_PORT = 65_535;

    private final String what;
    private final LineSplitter source;
    private final TextLimits limits;
    private final List<NodeId> nodes = new ArrayList<>();
    private String line = "";
    private int lineNumber;
    private int nesting;

    /** The index in {@code line} at which the next word begins. */
    private int next;

    private boolean truncated;
    private long lastTimestamp;
    private boolean hasNames;
    private int version = Integer.MAX_VALUE;

    /**
     * Creates a reader.
     *
     * @param what the kind of text for error messages, such as {@code Recording}
     */
    public LineReader(String what, Reader source, TextLimits limits) {
        this.what = what;
        this.source = new LineSplitter(source, limits.lineCharacters());
        this.limits = limits;
    }

    /** From now on, each field of a record stands behind its name. */
    LineReader withNames(boolean named) {
        hasNames = named;
        return this;
    }

    /** From now on, records lack the components that came after this version of their format. */
    LineReader ofVersion(int found) {
        version = found;
        return this;
    }

    /** The version of the format, once a {@link RecordFile} has read it. */
    public int version() {
        return version;
    }

    void name(String field) {
        if (hasNames) {
            expect(field + ":");
        }
    }

    public MalformedTextException malformed(String reason) {
        // earlier releases wrote this character as it is, so it cannot count as a space
        String cause = line.indexOf('\u00a0') < 0 ? "" : "; the line has no-break spaces, as text from a web page has";
        return new MalformedTextException(what, lineNumber, reason + cause);
    }

    /** Goes to the next line; false at the end of the source. Throws if the last line has no line end. */
    public boolean nextLine() throws IOException {
        boolean found = nextWholeLine();
        if (truncated && !line.isEmpty()) {
            throw malformed("the line does not end: the text is cut off");
        }
        return found;
    }

    /** Goes to the next line; false at the end of the source, or if only the beginning of a line is left. */
    public boolean nextWholeLine() throws IOException {
        LineSplitter.Found found;
        do {
            lineNumber++;
            found = source.next();
            if (found != LineSplitter.Found.END && lineNumber > limits.lines()) {
                throw malformed("more than " + limits.lines() + " lines");
            } else if (found == LineSplitter.Found.LONG_LINE) {
                throw malformed("longer than " + limits.lineCharacters() + " characters");
            }
            line = PastedLine.bare(source.line());
        } while (found == LineSplitter.Found.LINE && line.isEmpty());
        truncated = found == LineSplitter.Found.UNENDED_LINE;
        next = 0;
        return found == LineSplitter.Found.LINE;
    }

    /** Reads a value that may contain values of its own form. */
    Object nested(Form form) {
        if (++nesting > InputLimit.NESTING.count()) {
            throw malformed(InputLimit.NESTING.rule());
        }
        Object value = form.read(this);
        nesting--;
        return value;
    }

    /** Whether the text ended in the middle of a line. */
    public boolean isTruncated() {
        return truncated;
    }

    public String word() {
        if (!hasWord()) {
            throw malformed("a word is missing after '" + abbreviated(line.substring(line.lastIndexOf(' ') + 1)) + "'");
        }
        int space = line.indexOf(' ', next);
        String word = line.substring(next, space < 0 ? line.length() : space);
        next += word.length() + 1;
        while (line.startsWith(" ", next)) {
            next++;
        }
        return word;
    }

    boolean hasWord() {
        return next <= line.length();
    }

    /** Throws if words are left in the line. */
    public void finish() {
        if (hasWord()) {
            throw malformed("more words than expected: '" + abbreviated(word()) + "'");
        }
    }

    /** Reads the next word and throws if it is not the expected one. */
    public void expect(String expected) {
        if (!word().equals(expected)) {
            throw malformed("expected '" + expected + "'");
        }
    }

    /** Goes to a line that must be there. */
    void expectLine() throws IOException {
        if (!nextLine()) {
            throw malformed("the text is cut off");
        }
    }

    /** Reads a number. A timestamp may be written as its distance from the previous one, such as {@code ~250}. */
    public long number() {
        return number(word());
    }

    private long number(String word) {
        boolean isNear = !word.isEmpty() && word.charAt(0) == '~';
        try {
            long number =
                    isNear ? lastTimestamp + Long.parseLong(word, 1, word.length(), DECIMAL) : Long.parseLong(word);
            lastTimestamp = number > LineWriter.TIMESTAMP_THRESHOLD ? number : lastTimestamp;
            return number;
        } catch (NumberFormatException e) {
            throw malformed("not a number: '" + abbreviated(word) + "'");
        }
    }

    public int count() {
        long count = number();
        if (count < 0 || count > Integer.MAX_VALUE) {
            throw malformed("not a count: " + count);
        }
        return (int) count;
    }

    public double decimal() {
        String word = word();
        try {
            return Double.parseDouble(word);
        } catch (NumberFormatException e) {
            throw malformed("not a number: '" + abbreviated(word) + "'");
        }
    }

    public boolean flag() {
        String word = word();
        if (word.equals("1") || word.equals("0")) {
            return word.equals("1");
        }
        throw malformed("neither 0 nor 1: '" + abbreviated(word) + "'");
    }

    /** Reads a word and returns its value in the map; throws if it is unknown. */
    <M> M oneOf(Map<String, M> meanings, String type) {
        String word = word();
        M meaning = meanings.get(word);
        if (meaning == null) {
            throw malformed("no such " + type + ": '" + abbreviated(word) + "'");
        }
        return meaning;
    }

    public OptionalLong optional() {
        String word = word();
        return word.equals(LineWriter.NOTHING) ? OptionalLong.empty() : OptionalLong.of(number(word));
    }

    /** Reads a node id: either in full, or as an index into the ids read earlier. */
    public NodeId node() {
        String word = word();
        if (word.length() < NodeId.LENGTH) {
            long index = number(word);
            if (index < 0 || index >= nodes.size()) {
                throw malformed("node " + index + " was not introduced");
            }
            return nodes.get((int) index);
        }
        if (!NodeId.isValid(word)) {
            throw malformed("no node id of 40 hexadecimal characters: '" + abbreviated(word) + "'");
        }
        NodeId id = new NodeId(word);
        if (limits.nodes() > 0) {
            if (nodes.size() == limits.nodes()) {
                throw malformed("more than " + limits.nodes() + " nodes");
            }
            nodes.add(id);
        }
        return id;
    }

    public NodeAddress address() {
        return new NodeAddress(text(), port(), port());
    }

    private int port() {
        int port = count();
        if (port > HIGHEST_PORT) {
            throw malformed("not a port: " + port);
        }
        return port;
    }

    public SlotSet slots() {
        String word = word();
        if (word.equals(LineWriter.NOTHING)) {
            return SlotSet.EMPTY;
        }
        List<SlotRange> ranges = new ArrayList<>();
        for (String range : word.split(",", -1)) {
            ranges.add(range(range));
        }
        return SlotSet.ofRanges(ranges);
    }

    SlotSet nonEmptySlots() {
        SlotSet slots = slots();
        if (slots.isEmpty()) {
            throw malformed("a step about slots needs slots");
        }
        return slots;
    }

    SlotRange range() {
        return range(word());
    }

    private SlotRange range(String word) {
        int dash = word.indexOf('-');
        long first = number(dash < 0 ? word : word.substring(0, dash));
        long last = dash < 0 ? first : number(word.substring(dash + 1));
        if (first < 0 || last >= HashSlot.COUNT || first > last) {
            throw malformed("not a slot range: '" + abbreviated(word) + "'");
        }
        return new SlotRange((int) first, (int) last);
    }

    /** Reads a text and escapes it for display; see {@link PlainText}. */
    public String text() {
        return PlainText.lines(exactText());
    }

    /** Reads a text and keeps its control characters. */
    String exactText() {
        String word = word();
        if (word.equals(LineWriter.NOTHING)) {
            return "";
        }
        StringBuilder text = new StringBuilder(word.length());
        int at = 0;
        while (at < word.length()) {
            char character = word.charAt(at++);
            if (character != '%') {
                text.append(character);
                continue;
            }
            boolean wide = at < word.length() && word.charAt(at) == 'u';
            int from = wide ? at + 1 : at;
            int to = from + (wide ? 4 : 2);
            text.append(escaped(word, from, to));
            at = to;
        }
        return text.toString();
    }

    private char escaped(String word, int from, int to) {
        try {
            return (char) Integer.parseInt(word, from, to, HEX);
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw malformed("a broken escape in '" + abbreviated(word) + "'");
        }
    }

    static String abbreviated(String word) {
        return word.length() <= 60 ? word : word.substring(0, 60) + "…";
    }
}
