package org.clusterarium.model.text;

import java.util.Properties;

/** The operating systems whose conventions the program follows: folders, keys, and quotes in commands. */
public enum OperatingSystem {
    /** Linux, and every other Unix except macOS. */
    LINUX,
    MACOS,
    WINDOWS;

    /** The system that the property {@code os.name} names. Linux if the property is missing. */
    public static OperatingSystem of(Properties properties) {
        String name = properties.getProperty("os.name", "");
        if (name.startsWith("Windows")) {
            return WINDOWS;
        }
        return name.startsWith("Mac") ? MACOS : LINUX;
    }
}
