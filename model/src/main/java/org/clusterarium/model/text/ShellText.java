package org.clusterarium.model.text;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Quotes words for commands that users paste into a shell, so that each stays one word and nothing in it is executed. */
public final class ShellText {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@%+,-][A-Za-z0-9_./:@%+,=-]*");
    private static final Pattern PLAIN_ON_WINDOWS = Pattern.compile("[A-Za-z0-9_./:\\\\][A-Za-z0-9_./:\\\\-]*");
    /** PowerShell also ends a string at typographic quotes. A backslash at the end would escape the closing quote. */
    private static final Pattern SPECIAL_ON_WINDOWS = Pattern.compile("[\"“”„$`%!]|\\\\$");

    private static final char LAST_PRINTABLE = '~';

    private ShellText() {}

    /** Returns the word unchanged if it is safe, otherwise in single quotes. In double quotes an interactive bash would replace {@code !!}. */
    public static String quoted(String word) {
        if (PLAIN.matcher(word).matches()) {
            return word;
        }
        return PlainText.line(word).equals(word) ? "'" + word.replace("'", "'\\''") + "'" : escaped(word);
    }

    /**
     * The word for the shells of a system. On Windows these are cmd and PowerShell, which only have double quotes in common. If one of them would
     * change the word even there, the result is a placeholder that both refuse.
     */
    public static String quoted(String word, OperatingSystem system) {
        if (system != OperatingSystem.WINDOWS) {
            return quoted(word);
        } else if (PLAIN_ON_WINDOWS.matcher(word).matches()) {
            return word;
        }
        boolean isSafe = PlainText.line(word).equals(word)
                && !SPECIAL_ON_WINDOWS.matcher(word).find();
        return isSafe ? "\"" + word + "\"" : "<<quote this word yourself>>";
    }

    /**
     * A placeholder for a value that was left out. The shell refuses the line until the variable is set. {@code <name>} would be a redirection.
     *
     * @param variable in capitals
     */
    public static String missing(String variable) {
        return "\"${" + variable + ":?}\"";
    }

    /** Quotes a word that has characters which cannot be seen. */
    private static String escaped(String word) {
        StringBuilder text = new StringBuilder("$'");
        for (byte b : word.getBytes(StandardCharsets.UTF_8)) {
            boolean isPlain = b >= ' ' && b <= LAST_PRINTABLE && "'\\!".indexOf(b) < 0;
            text.append(isPlain ? String.valueOf((char) b) : String.format("\\x%02x", b & 0xff));
        }
        return text.append('\'').toString();
    }
}
