package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.clusterarium.embeddednode.core.HostFacts;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;

/** Sets the settings of a master by option name, for {@code sentinel <option> <master> …} lines and SENTINEL SET. */
final class MasterOptions {
    private static final String RENAME = "rename-command";

    private final HostFacts host;
    private final Map<String, BiConsumer<MasterSettings, String>> options = new TreeMap<>();

    MasterOptions(HostFacts host) {
        this.host = host;
        options.put("down-after-milliseconds", (settings, value) -> settings.downAfterMillis = number(value, 1));
        options.put("failover-timeout", (settings, value) -> settings.failoverTimeoutMillis = number(value, 1));
        options.put("parallel-syncs", (settings, value) -> settings.parallelSyncs = number(value, 1));
        options.put("quorum", (settings, value) -> settings.quorum = number(value, 1));
        options.put(
                "master-reboot-down-after-period",
                (settings, value) -> settings.rebootDownAfterMillis = number(value, 0));
        options.put("auth-pass", (settings, value) -> settings.authPass = value);
        options.put("auth-user", (settings, value) -> settings.authUser = value);
        options.put(
                "notification-script",
                (settings, value) -> settings.notificationScript = script("Notification", value));
        options.put(
                "client-reconfig-script",
                (settings, value) -> settings.clientReconfigScript = script("Client reconfiguration", value));
    }

    /** How many values an option has, 0 for one that does not exist. */
    int valueCount(String option) {
        String name = option.toLowerCase(Locale.ROOT);
        return name.equals(RENAME) ? 2 : options.containsKey(name) ? 1 : 0;
    }

    /**
     * Sets an option that exists; false, and nothing is changed, if it cannot have that value.
     *
     * @throws CommandError if it is a script that cannot be run
     */
    boolean set(MasterSettings settings, String option, List<String> values) {
        BiConsumer<MasterSettings, String> known = options.get(option.toLowerCase(Locale.ROOT));
        if (known == null) {
            return rename(settings, values.get(0), values.get(1));
        }
        try {
            known.accept(settings, values.get(0));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean rename(MasterSettings settings, String command, String renamed) {
        if (command.isEmpty() || renamed.isEmpty()) {
            return false;
        }
        if (renamed.equalsIgnoreCase(command)) {
            settings.renamedCommands.remove(command.toLowerCase(Locale.ROOT));
        } else {
            settings.renamedCommands.put(command.toLowerCase(Locale.ROOT), renamed);
        }
        return true;
    }

    private String script(String purpose, String path) {
        if (!path.isEmpty() && !host.isExecutable(path)) {
            throw new CommandError("ERR " + purpose + " script seems non existing or non executable");
        }
        return path;
    }

    private static int number(String value, int min) {
        try {
            return Arguments.integer(Arguments.bytes(value), min, Integer.MAX_VALUE);
        } catch (CommandError e) {
            throw new IllegalArgumentException(value, e);
        }
    }
}
