package org.clusterarium.model.text;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Splits a command line as {@code redis-cli} does: words between blanks, in double quotes with escapes such as {@code \n} and {@code \x00}, or in single quotes
 * (sdssplitargs, sds.c).
 */
public final class QuotedWords {
    private static final Map<Character, Character> ESCAPES =
            Map.of('n', '\n', 'r', '\r', 't', '\t', 'b', '\b', 'a', '\7');
    private static final int HEX = 16;

    private final String line;
    private int at;
    private boolean hasBadQuote;

    private QuotedWords(String line) {
        // a character for each byte
        this.line = new String(line.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /**
     * Splits a line into words.
     *
     * @throws IllegalArgumentException if a quote is not closed, or something follows it without a blank
     */
    public static List<String> of(String line) {
        return bytes(line).stream()
                .map(word -> new String(word, StandardCharsets.UTF_8))
                .toList();
    }

    /**
     * Splits a line into binary words.
     *
     * @throws IllegalArgumentException if a quote is not closed, or something follows it without a blank
     */
    public static List<byte[]> bytes(String line) {
        QuotedWords parser = new QuotedWords(line);
        List<byte[]> words = new ArrayList<>();
        while (parser.skipBlanks()) {
            words.add(parser.word().getBytes(StandardCharsets.ISO_8859_1));
        }
        if (parser.hasBadQuote) {
            throw new IllegalArgumentException("A quote is not closed, or no blank follows it");
        }
        return words;
    }

    private boolean skipBlanks() {
        while (at < line.length() && isBlank(line.charAt(at))) {
            at++;
        }
        return at < line.length();
    }

    /** Whether the byte is a space or a control character below it. No byte of a non-ASCII character is. */
    private static boolean isBlank(char character) {
        return character <= ' ';
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        while (at < line.length() && !isBlank(line.charAt(at))) {
            char next = line.charAt(at++);
            if (next == '"' || next == '\'') {
                quoted(next, word);
                hasBadQuote |= at < line.length() && !isBlank(line.charAt(at));
            } else {
                word.append(next);
            }
        }
        return word.toString();
    }

    private void quoted(char quote, StringBuilder word) {
        while (at < line.length()) {
            char next = line.charAt(at++);
            if (next == quote) {
                return;
            } else if (next == '\\' && at < line.length() && (quote == '"' || line.charAt(at) == '\'')) {
                word.append(escaped(quote));
            } else {
                word.append(next);
            }
        }
        hasBadQuote = true;
    }

    private char escaped(char quote) {
        char next = line.charAt(at++);
        boolean isHex = quote == '"' && next == 'x' && line.substring(at).matches("(?s)[0-9a-fA-F]{2}.*");
        if (isHex) {
            at += 2;
            return (char) Integer.parseInt(line.substring(at - 2, at), HEX);
        }
        return quote == '"' ? ESCAPES.getOrDefault(next, next) : next;
    }
}
