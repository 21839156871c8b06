package org.clusterarium.model.text;

/**
 * Makes untrusted text safe to show. Control characters, direction marks and other invisible characters become {@code \x1b} or {@code \}{@code u202e}. Raw, they could
 * clear a terminal, forge its lines, or break the layout of the window. Letters of all languages stay.
 */
public final class PlainText {
    private static final char FIRST_PRINTABLE = ' ';
    private static final char LAST_PRINTABLE = '~';
    private static final int BYTE = 0x100;
    /** Zero-width joiners and non-joiners. They are needed in some scripts and emoji; elsewhere they are just invisible. */
    private static final String JOINERS = "\u200c\u200d";
    /** Characters that render as blanks. */
    private static final String BLANKS = "\u034f\u115f\u1160\u2800\u3164\uffa0";

    private PlainText() {}

    /** Escapes a name, or anything else that must stay in its line. */
    public static String line(String text) {
        return escaped(text, false, "\\x%02x");
    }

    /** Escapes a text of several lines, so that no line can be written over. */
    public static String lines(String text) {
        String shown = escaped(text, true, "\\x%02x");
        // every INFO line ends with CR LF, so avoid the slow regex unless there is a lone CR
        for (int at = shown.indexOf('\r'); at >= 0; at = shown.indexOf('\r', at + 1)) {
            if (!shown.startsWith("\n", at + 1)) {
                return shown.replaceAll("\r(?!\n)", "\\\\x0d");
            }
        }
        return shown;
    }

    /** Escapes program output but keeps lone carriage returns, with which the program rewrites a line. */
    public static String printed(String text) {
        return escaped(text, true, "\\x%02x");
    }

    /** Escapes unprintable characters within JSON, whose readers get the exact text back. */
    public static String json(String text) {
        return escaped(text, true, "\\u%04x");
    }

    private static String escaped(String text, boolean hasLines, String format) {
        int plain = 0;
        while (plain < text.length() && isPlain(text, plain, hasLines)) {
            plain++;
        }
        if (plain == text.length()) {
            return text;
        }
        StringBuilder shown = new StringBuilder(text.length() + FIRST_PRINTABLE).append(text, 0, plain);
        for (int at = plain; at < text.length(); at++) {
            char character = text.charAt(at);
            if (isPlain(text, at, hasLines)) {
                shown.append(character);
            } else {
                shown.append(String.format(character < BYTE ? format : "\\u%04x", (int) character));
            }
        }
        return shown.toString();
    }

    private static boolean isPlain(String text, int at, boolean hasLines) {
        char character = text.charAt(at);
        if (character >= FIRST_PRINTABLE && character <= LAST_PRINTABLE) {
            return true;
        } else if (character == '\n' || character == '\r' || character == '\t') {
            return hasLines;
        }
        if (JOINERS.indexOf(character) >= 0) {
            return at > 0 && text.charAt(at - 1) > LAST_PRINTABLE;
        }
        return BLANKS.indexOf(character) < 0 && isVisible(codePoint(text, at));
    }

    /** The code point at a position, also at the second half of a surrogate pair. */
    private static int codePoint(String text, int at) {
        boolean isSecond =
                Character.isLowSurrogate(text.charAt(at)) && at > 0 && Character.isHighSurrogate(text.charAt(at - 1));
        return text.codePointAt(isSecond ? at - 1 : at);
    }

    private static boolean isVisible(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE,
                    Character.UNASSIGNED -> false;
            default -> true;
        };
    }
}
