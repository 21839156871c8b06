package org.clusterarium.model.text;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/** Builds lines of a text. */
public final class LineWriter {
    static final String NOTHING = "-";
    /** Numbers above this are treated as timestamps, in microseconds or milliseconds; most other numbers are smaller. */
    static final long TIMESTAMP_THRESHOLD = 1_000_000_000_000L;

    private static final long MAX_TIME_DELTA = 10_000_000_000L;
    private static final int HEX = 16;

    private final Appendable out;
    private final Map<NodeId, Integer> nodes = new HashMap<>();
    private final boolean refersBack;
    private final StringBuilder line = new StringBuilder();
    private long lastTimestamp;
    private boolean hasNames;

    /**
     * Creates a writer.
     *
     * @param refersBack whether lines may refer to earlier ones: a repeated node id becomes an index, and a time may be a distance
     */
    public LineWriter(Appendable out, boolean refersBack) {
        this.out = out;
        this.refersBack = refersBack;
    }

    /** From now on, each field of a record is written behind its name. */
    LineWriter withNames(boolean named) {
        hasNames = named;
        return this;
    }

    void name(String field) {
        if (hasNames) {
            word(field + ":");
        }
    }

    public LineWriter begin(String word) {
        line.setLength(0);
        line.append(word);
        lastTimestamp = refersBack ? lastTimestamp : 0;
        return this;
    }

    public void end() throws IOException {
        out.append(line).append('\n');
    }

    public LineWriter word(String word) {
        line.append(' ').append(word);
        return this;
    }

    /** Writes a number. A timestamp near the previous one is written as its distance, such as {@code ~250}. */
    public LineWriter number(long number) {
        long distance = number - lastTimestamp;
        boolean isNear = number > TIMESTAMP_THRESHOLD && lastTimestamp > 0 && Math.abs(distance) < MAX_TIME_DELTA;
        lastTimestamp = number > TIMESTAMP_THRESHOLD ? number : lastTimestamp;
        line.append(isNear ? " ~" : " ").append(isNear ? distance : number);
        return this;
    }

    public LineWriter decimal(double number) {
        line.append(' ').append(number);
        return this;
    }

    public LineWriter flag(boolean flag) {
        line.append(flag ? " 1" : " 0");
        return this;
    }

    public LineWriter optional(OptionalLong number) {
        return number.isPresent() ? number(number.getAsLong()) : word(NOTHING);
    }

    /** Writes the full node id, or its index if back references are on and the id was written before. */
    public LineWriter node(NodeId node) {
        Integer known = refersBack ? nodes.putIfAbsent(node, nodes.size()) : null;
        return known == null ? word(node.value()) : number(known);
    }

    public LineWriter address(NodeAddress address) {
        return text(address.host()).number(address.port()).number(address.busPort());
    }

    public LineWriter slots(SlotSet slots) {
        if (slots.isEmpty()) {
            return word(NOTHING);
        }
        char separator = ' ';
        for (SlotRange range : slots.ranges()) {
            line.append(separator).append(range);
            separator = ',';
        }
        return this;
    }

    public LineWriter text(String text) {
        if (text.isEmpty()) {
            return word(NOTHING);
        }
        line.append(' ');
        int written = 0;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            String escape =
                    character > '%' && character < 0x7f && (character != '-' || i > 0) ? "" : escape(character, i);
            if (!escape.isEmpty()) {
                line.append(text, written, i).append(escape);
                written = i + 1;
            }
        }
        line.append(text, written, text.length());
        return this;
    }

    /** The escape sequence of a character; empty if it needs none. */
    private static String escape(char character, int at) {
        if (character <= ' ' || character == '%' || character == 0x7f || (at == 0 && character == '-')) {
            return "%" + Character.forDigit(character / HEX, HEX) + Character.forDigit(character % HEX, HEX);
        }
        return Character.isSurrogate(character)
                        || Character.isISOControl(character)
                        || isLineEnd(character)
                        || PastedLine.isBlank(character)
                // the web page's String.format fails on "%%"
                ? "%u" + String.format("%04x", (int) character)
                : "";
    }

    private static boolean isLineEnd(char character) {
        return character == '\u2028' || character == '\u2029';
    }
}
