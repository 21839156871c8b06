package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.clusterarium.embeddednode.config.Quoting;

/** Builds the {@code sentinel} lines of the configuration file. Settings that have their default value are left out. */
final class ConfigurationLines {
    private final SentinelState state;

    ConfigurationLines(SentinelState state) {
        this.state = state;
    }

    /** The lines in their order, each beginning with {@code sentinel}. */
    List<String> all() {
        List<String> lines = new ArrayList<>();
        add(lines, "myid", state.myId);
        GlobalSettings settings = state.settings;
        if (!settings.denyScriptsReconfig) {
            add(lines, "deny-scripts-reconfig", "no");
        }
        if (settings.resolveHostnames) {
            add(lines, "resolve-hostnames", "yes");
        }
        if (settings.announceHostnames) {
            add(lines, "announce-hostnames", "yes");
        }
        state.masters.values().forEach(master -> addMaster(lines, master));
        add(lines, "current-epoch", Long.toString(state.currentEpoch));
        addText(lines, "announce-ip", settings.announceIp);
        if (settings.announcePort != 0) {
            add(lines, "announce-port", Integer.toString(settings.announcePort));
        }
        addText(lines, "sentinel-user", settings.sentinelUser);
        addText(lines, "sentinel-pass", settings.sentinelPass);
        return lines;
    }

    private void addMaster(List<String> lines, MonitoredMaster master) {
        MasterSettings settings = master.settings;
        String name = quotedIfNeeded(master.name);
        InstanceAddress current = master.currentAddress();
        add(lines, "monitor", name, at(current), Integer.toString(settings.quorum));
        addNumber(lines, "down-after-milliseconds", name, settings.downAfterMillis, Timing.DEFAULT_DOWN_AFTER);
        addNumber(lines, "failover-timeout", name, settings.failoverTimeoutMillis, Timing.DEFAULT_FAILOVER_TIMEOUT);
        if (settings.parallelSyncs != 1) {
            add(lines, "parallel-syncs", name, Integer.toString(settings.parallelSyncs));
        }
        addText(lines, "notification-script", name, settings.notificationScript);
        addText(lines, "client-reconfig-script", name, settings.clientReconfigScript);
        addText(lines, "auth-pass", name, settings.authPass);
        addText(lines, "auth-user", name, settings.authUser);
        if (settings.rebootDownAfterMillis != 0) {
            add(lines, "master-reboot-down-after-period", name, Long.toString(settings.rebootDownAfterMillis));
        }
        add(lines, "config-epoch", name, Long.toString(master.configEpoch));
        add(lines, "leader-epoch", name, Long.toString(master.leaderEpoch));
        for (KnownReplica replica : master.replicas.values()) {
            // the promoted replica is already written as the master, so list the old master in its place
            boolean promoted = replica.address.isSameAs(current);
            add(lines, "known-replica", name, at(promoted ? master.address : replica.address));
        }
        for (KnownSentinel sentinel : master.sentinels.values()) {
            add(lines, "known-sentinel", name, at(sentinel.address), sentinel.runId);
        }
        settings.renamedCommands.forEach((command, renamed) -> add(
                lines,
                "rename-command",
                name,
                quotedIfNeeded(command.toUpperCase(Locale.ROOT)),
                quotedIfNeeded(renamed)));
    }

    private String at(InstanceAddress address) {
        return state.settings.announcedHost(address) + " " + address.port();
    }

    private static void addNumber(List<String> lines, String option, String master, long value, Timing usual) {
        if (value != usual.defaultMillis()) {
            add(lines, option, master, Long.toString(value));
        }
    }

    /** Adds a line whose last word is user-supplied text, quoted if needed. Omits the line if that text is empty. */
    private static void addText(List<String> lines, String option, String... words) {
        int last = words.length - 1;
        if (!words[last].isEmpty()) {
            words[last] = quotedIfNeeded(words[last]);
            add(lines, option, words);
        }
    }

    private static void add(List<String> lines, String option, String... words) {
        lines.add("sentinel " + option + " " + String.join(" ", words));
    }

    /** Quotes a text if it would not be read back as one word. */
    private static String quotedIfNeeded(String text) {
        boolean plain = text.chars().allMatch(letter -> letter > ' ' && letter < 0x7f && "\"'\\#".indexOf(letter) < 0);
        return plain && !text.isEmpty() ? text : Quoting.quoted(text);
    }
}
