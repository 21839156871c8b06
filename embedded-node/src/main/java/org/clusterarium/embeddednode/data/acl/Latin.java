package org.clusterarium.embeddednode.data.acl;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Converts between bytes and Latin-1 strings. ACL rules are bytes, and one character per byte loses none of them. */
final class Latin {
    private Latin() {}

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Converts Unicode text, as read from a file, to one character per UTF-8 byte. */
    static String ofUnicode(String text) {
        return text(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Decodes the bytes of a text as UTF-8, to write it to a file or to show it. */
    static String toUnicode(String text) {
        return new String(bytes(text), StandardCharsets.UTF_8);
    }

    static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** Whether the text has whitespace or NUL bytes, which would make names and patterns ambiguous in files (ACLStringHasSpaces). */
    static boolean hasSpaces(String text) {
        return text.chars().anyMatch(letter -> letter == ' ' || letter == 0 || (letter >= '\t' && letter <= '\r'));
    }
}
