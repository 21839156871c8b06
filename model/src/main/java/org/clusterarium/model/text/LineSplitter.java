package org.clusterarium.model.text;

import java.io.IOException;
import java.io.Reader;

/** Splits a text at LF, CR LF or CR. It never holds more of a line than its limit, so the text may be of any size. Not thread-safe. */
public final class LineSplitter {
    private static final int FIRST_BUFFER = 512;
    private static final int LARGEST_BUFFER = 1 << 16;

    private final Reader source;
    private final int maxCharacters;

    /** Grows with the text: a history has many thousands of short ones. */
    private char[] buffer = new char[FIRST_BUFFER];

    private int buffered;
    private int position;
    private boolean isAfterCarriageReturn;
    private boolean isInLongLine;
    private String line = "";

    /** What {@link #next} has found. */
    public enum Found {
        LINE,
        /** The text ends without a line end. */
        UNENDED_LINE,
        /** The line is beyond the limit. It counts as empty, and the next call skips its rest. */
        LONG_LINE,
        END
    }

    public LineSplitter(Reader source, int maxCharacters) {
        this.source = source;
        this.maxCharacters = maxCharacters;
    }

    /** The line that {@link #next} has found, without its line end. */
    public String line() {
        return line;
    }

    /** Goes to the next line. */
    public Found next() throws IOException {
        line = "";
        while (isInLongLine && hasMore()) {
            isInLongLine = !skipLineEnd(findLineEnd());
        }
        if (isAfterCarriageReturn && hasMore() && buffer[position] == '\n') {
            position++;
        }
        isAfterCarriageReturn = false;
        while (hasMore()) {
            int end = findLineEnd();
            if (line.length() + end - position > maxCharacters) {
                line = "";
                isInLongLine = true;
                return Found.LONG_LINE;
            }
            String part = new String(buffer, position, end - position);
            line = line.isEmpty() ? part : line.concat(part);
            if (skipLineEnd(end)) {
                return Found.LINE;
            }
        }
        return line.isEmpty() ? Found.END : Found.UNENDED_LINE;
    }

    /** The index of the next line end in the buffer, or the end of the buffer. */
    private int findLineEnd() {
        char[] text = buffer;
        int length = buffered;
        int at = position;
        while (at < length && (text[at] > '\r' || (text[at] != '\n' && text[at] != '\r'))) {
            at++;
        }
        return at;
    }

    /** Goes behind what {@link #findLineEnd} has found. False if the line goes on in the next buffer. */
    private boolean skipLineEnd(int end) {
        boolean isLineEnd = end < buffered;
        isAfterCarriageReturn = isLineEnd && buffer[end] == '\r';
        position = isLineEnd ? end + 1 : end;
        return isLineEnd;
    }

    private boolean hasMore() throws IOException {
        if (position == buffered) {
            if (buffered == buffer.length && buffered < LARGEST_BUFFER) {
                buffer = new char[2 * buffered];
            }
            buffered = Math.max(0, source.read(buffer));
            position = 0;
        }
        return position < buffered;
    }
}
