package org.clusterarium.views.words;

import java.util.regex.Pattern;

/** Keeps {@code host:port} addresses on one line in wrapped text. */
public final class WrappedAddresses {
    private static final Pattern BEFORE_PORT = Pattern.compile("(?<=\\w:)(?=\\d)");
    /** A zero-width no-break space. The word joiner (U+2060) does not work, because Java breaks lines at it. */
    private static final String NO_BREAK = "\uFEFF";

    private WrappedAddresses() {}

    /** Returns the text with a no-break character between each host and its port. */
    public static String unbroken(String text) {
        return BEFORE_PORT.matcher(text).replaceAll(NO_BREAK);
    }
}
