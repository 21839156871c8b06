package org.clusterarium.model.text;

/** Takes from a line what editors, terminals, mail and chats put around it. */
public final class PastedLine {
    private static final String CODE_FENCE = "```";

    private PastedLine() {}

    /** The line without the marks of a quotation, indentation and blanks at its end. The fence of a code block becomes an empty line. */
    public static String bare(String line) {
        int from = 0;
        while (line.startsWith(">", from)) {
            from += line.startsWith("> ", from) ? 2 : 1;
        }
        int to = line.length();
        while (from < to && isBlank(line.charAt(from))) {
            from++;
        }
        while (from < to && isBlank(line.charAt(to - 1))) {
            to--;
        }
        String bare = line.substring(from, to);
        return bare.startsWith(CODE_FENCE) && bare.indexOf(' ') < 0 ? "" : bare;
    }

    /** Includes the no-break space of web pages, the wide space of Chinese keyboards, and the byte order mark of a file that was joined to another. */
    static boolean isBlank(char character) {
        return character <= ' ' || character == '\u00a0' || character == '\u3000' || character == '\ufeff';
    }
}
