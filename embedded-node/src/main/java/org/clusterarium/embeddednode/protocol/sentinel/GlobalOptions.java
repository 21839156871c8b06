package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;

/** Gets and sets the global settings by option name, for {@code sentinel <option> <value>} lines and SENTINEL CONFIG. */
final class GlobalOptions {
    private static final int MAX_PORT = 65535;

    private final GlobalSettings settings;

    GlobalOptions(GlobalSettings settings) {
        this.settings = settings;
    }

    /** Names and values in the order of SENTINEL CONFIG GET. */
    Map<String, String> shown() {
        Map<String, String> shown = new LinkedHashMap<>();
        shown.put("resolve-hostnames", yesNo(settings.resolveHostnames));
        shown.put("announce-hostnames", yesNo(settings.announceHostnames));
        shown.put("announce-ip", settings.announceIp);
        shown.put("announce-port", Integer.toString(settings.announcePort));
        shown.put("sentinel-user", settings.sentinelUser);
        shown.put("sentinel-pass", settings.sentinelPass);
        return shown;
    }

    /**
     * Sets an option of {@link #shown}.
     *
     * @return false, and nothing is changed, if it cannot have that value
     * @throws IllegalArgumentException if there is no such option
     */
    boolean set(String option, String value) {
        try {
            switch (option.toLowerCase(Locale.ROOT)) {
                case "resolve-hostnames" -> settings.resolveHostnames = isYes(value);
                case "announce-hostnames" -> settings.announceHostnames = isYes(value);
                case "announce-ip" -> settings.announceIp = value;
                case "announce-port" -> settings.announcePort = Arguments.integer(Arguments.bytes(value), 0, MAX_PORT);
                case "sentinel-user" -> settings.sentinelUser = value;
                case "sentinel-pass" -> settings.sentinelPass = value;
                default -> throw new IllegalArgumentException(option);
            }
            return true;
        } catch (CommandError e) {
            return false;
        }
    }

    static boolean isYes(String value) {
        if (!value.equalsIgnoreCase("yes") && !value.equalsIgnoreCase("no")) {
            throw CommandError.syntax();
        }
        return value.equalsIgnoreCase("yes");
    }

    private static String yesNo(boolean value) {
        return value ? "yes" : "no";
    }
}
