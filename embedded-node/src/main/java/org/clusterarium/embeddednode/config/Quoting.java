package org.clusterarium.embeddednode.config;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.resp.InlineSplitter;
import org.jspecify.annotations.Nullable;

/** Words of configuration lines, with redis' quotes (sdssplitargs and sdscatrepr of sds.c). */
public final class Quoting {
    private static final int FIRST_PRINTABLE = 0x20;
    private static final int DELETE = 0x7f;

    private Quoting() {}

    /** The words of a line, null when quotes are unbalanced. */
    public static @Nullable List<String> words(String line) {
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        List<byte[]> split = InlineSplitter.split(bytes, 0, bytes.length);
        if (split == null) {
            return null;
        }
        List<String> words = new ArrayList<>();
        split.forEach(word -> words.add(new String(word, StandardCharsets.UTF_8)));
        return words;
    }

    /** The text in double quotes, such that {@link #words} gives it back. */
    public static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            quoted.append(escaped(text.charAt(i)));
        }
        return quoted.append('"').toString();
    }

    /** A character as it stands between double quotes. */
    public static String escaped(char letter) {
        return switch (letter) {
            case '\\', '"' -> "\\" + letter;
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            case 7 -> "\\a";
            case '\b' -> "\\b";
            default -> letter < FIRST_PRINTABLE || letter == DELETE ? hex(letter) : String.valueOf(letter);
        };
    }

    /** The escape of a byte, from 0 to 255. */
    public static String hex(int value) {
        return String.format("\\x%02x", value);
    }
}
