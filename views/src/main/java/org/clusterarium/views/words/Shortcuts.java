package org.clusterarium.views.words;

import org.clusterarium.model.text.OperatingSystem;

/** Chooses keyboard shortcuts for the operating system. */
public final class Shortcuts {
    /** If this system property is {@code true}, windows are built as for a Mac on any system. For tests. */
    public static final String MAC_PROPERTY = "clusterarium.mac";

    private Shortcuts() {}

    public static boolean isMac() {
        return Boolean.getBoolean(MAC_PROPERTY) || OperatingSystem.of(System.getProperties()) == OperatingSystem.MACOS;
    }

    /** Returns the shortcut for this system. Use it where macOS reserves the usual one. */
    public static String choose(String usual, String onMac) {
        return isMac() ? onMac : usual;
    }
}
