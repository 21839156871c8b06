package org.clusterarium.model.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Converts between binary keys and readable text. */
public final class KeyName {
    private static final int MAX_LENGTH = 60;
    private static final char LAST_PRINTABLE = '~';

    private KeyName() {}

    /** The key for display: at most 60 characters, escaped as {@link PlainText}. */
    public static String of(byte[] key) {
        String text = PlainText.line(new String(key, StandardCharsets.UTF_8));
        String shown = text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "\u2026";
        return hasOuterSpace(shown) ? '"' + shown + '"' : shown;
    }

    /** A space at either end cannot be seen without quotes. */
    private static boolean hasOuterSpace(String text) {
        return !text.isEmpty()
                && (Character.isSpaceChar(text.charAt(0)) || Character.isSpaceChar(text.charAt(text.length() - 1)));
    }

    /** The whole key, so that {@link #bytes} finds it again: as it is, or in quotes as redis-cli writes it, such as {@code "\xac\xed"}. */
    public static String exact(byte[] key) {
        String text = new String(key, StandardCharsets.UTF_8);
        boolean isPlain = PlainText.line(text).equals(text)
                && !hasOuterSpace(text)
                && unquoted(text).isEmpty()
                && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), key);
        return isPlain ? text : quoted(key);
    }

    /** Bytes in quotes, as redis-cli writes them. */
    public static String quoted(byte[] key) {
        StringBuilder quoted = new StringBuilder("\"");
        for (byte b : key) {
            if (b == '"' || b == '\\') {
                quoted.append('\\').append((char) b);
            } else if (b >= ' ' && b <= LAST_PRINTABLE) {
                quoted.append((char) b);
            } else {
                quoted.append(String.format("\\x%02x", b & 0xff));
            }
        }
        return quoted.append('"').toString();
    }

    /** The bytes of a key that a user has typed, or {@link #exact} has written. */
    public static byte[] bytes(String name) {
        return unquoted(name).orElseGet(() -> name.getBytes(StandardCharsets.UTF_8));
    }

    /** Decodes a quoted key name; empty unless the name is a single word in double quotes. */
    private static Optional<byte[]> unquoted(String name) {
        if (name.length() < 2 || !name.startsWith("\"") || !name.endsWith("\"")) {
            return Optional.empty();
        }
        try {
            List<byte[]> words = QuotedWords.bytes(name);
            return words.size() == 1 ? Optional.of(words.get(0)) : Optional.empty();
        } catch (IllegalArgumentException plain) {
            return Optional.empty();
        }
    }
}
