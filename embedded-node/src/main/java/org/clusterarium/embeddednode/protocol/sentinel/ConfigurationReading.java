package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.embeddednode.config.SentinelLine;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;

/** Applies the {@code sentinel} lines of the configuration file. Line order does not matter: it reads global options, then masters, then per-master options. */
final class ConfigurationReading {
    private static final String MONITOR = "monitor";
    private static final int ID_LENGTH = 40;
    private static final int MAX_PORT = 65535;
    private static final Set<String> GLOBAL = Set.of(
            "myid",
            "current-epoch",
            "deny-scripts-reconfig",
            "announce-ip",
            "announce-port",
            "resolve-hostnames",
            "announce-hostnames",
            "sentinel-user",
            "sentinel-pass");

    private final SentinelState state;
    private final InstanceRegister register;
    private final MasterOptions options;
    private final GlobalOptions globals;

    ConfigurationReading(SentinelState state, InstanceRegister register, MasterOptions options) {
        this.state = state;
        this.register = register;
        this.options = options;
        this.globals = new GlobalOptions(state.settings);
    }

    /** @throws ConfigException with redis-server's report about the first wrong line */
    void read(List<SentinelLine> lines) throws ConfigException {
        List<SentinelLine> masters = new ArrayList<>();
        List<SentinelLine> masterOptions = new ArrayList<>();
        for (SentinelLine line : lines) {
            String option = option(line);
            if (option.equals(MONITOR)) {
                masters.add(line);
            } else if (GLOBAL.contains(option)) {
                read(line, this::global);
            } else {
                masterOptions.add(line);
            }
        }
        for (SentinelLine line : masters) {
            read(line, this::monitor);
        }
        for (SentinelLine line : masterOptions) {
            read(line, this::masterOption);
        }
    }

    private static String option(SentinelLine line) {
        return line.words().isEmpty() ? "" : line.words().get(0).toLowerCase(Locale.ROOT);
    }

    /** Applies the words of a line, or throws a {@link CommandError} with the problem. */
    private interface Reader {
        void read(List<String> words);
    }

    private static void read(SentinelLine line, Reader reader) throws ConfigException {
        try {
            reader.read(line.words());
        } catch (CommandError e) {
            throw line.error(e.text().replaceFirst("^ERR ", ""));
        }
    }

    private static CommandError unknown() {
        return new CommandError("Unrecognized sentinel configuration statement.");
    }

    private void global(List<String> words) {
        if (words.size() != 2) {
            throw unknown();
        }
        String value = words.get(1);
        switch (words.get(0).toLowerCase(Locale.ROOT)) {
            case "myid" -> {
                if (value.length() != ID_LENGTH) {
                    throw new CommandError("Malformed Sentinel id in myid option.");
                }
                state.myId = value;
            }
            case "current-epoch" -> state.currentEpoch = Math.max(state.currentEpoch, epoch(value));
            case "deny-scripts-reconfig" -> {
                if (!value.equalsIgnoreCase("yes") && !value.equalsIgnoreCase("no")) {
                    throw new CommandError("Please specify yes or no for the deny-scripts-reconfig options.");
                }
                state.settings.denyScriptsReconfig = GlobalOptions.isYes(value);
            }
            default -> {
                if (!globals.set(words.get(0), value)) {
                    throw new CommandError("Invalid value for " + words.get(0) + ".");
                }
            }
        }
    }

    private void monitor(List<String> words) {
        if (words.size() != 5) {
            throw unknown();
        }
        String name = words.get(1);
        int quorum = number(words.get(4), Integer.MAX_VALUE, "Quorum must be 1 or greater.");
        if (quorum < 1) {
            throw new CommandError("Quorum must be 1 or greater.");
        }
        int port = number(words.get(3), MAX_PORT, "Invalid port number.");
        InstanceAddress address = register.resolvedOrName(words.get(2), port);
        if (address == null) {
            throw new CommandError("Can't resolve instance hostname.");
        }
        if (state.masters.containsKey(name)) {
            throw new CommandError("Duplicate master name.");
        }
        register.addMaster(name, address, quorum);
    }

    private void masterOption(List<String> words) {
        String option = words.isEmpty() ? "" : words.get(0).toLowerCase(Locale.ROOT);
        int valueCount = options.valueCount(option);
        boolean known = (valueCount > 0 && !option.equals("quorum"))
                || Set.of("config-epoch", "leader-epoch", "known-replica", "known-slave", "known-sentinel")
                        .contains(option);
        if (!known || words.size() < 3 || (valueCount > 0 && words.size() != 2 + valueCount)) {
            throw unknown();
        }
        MonitoredMaster master = state.masters.get(words.get(1));
        if (master == null) {
            throw new CommandError("No such master with specified name.");
        }
        List<String> rest = words.subList(2, words.size());
        if (valueCount > 0) {
            if (!options.set(master.settings, option, rest)) {
                throw new CommandError("Invalid value for " + option + ".");
            }
        } else {
            restoreState(master, option, rest);
        }
    }

    /** Restores state that this Sentinel saved in an earlier run: epochs, known replicas and known Sentinels. */
    private void restoreState(MonitoredMaster master, String option, List<String> words) {
        switch (option) {
            case "config-epoch" -> {
                master.configEpoch = epoch(words.get(0));
                state.currentEpoch = Math.max(state.currentEpoch, master.configEpoch);
            }
            case "leader-epoch" -> master.leaderEpoch = epoch(words.get(0));
            case "known-sentinel" -> {
                // a line without id is from a Sentinel that never answered; it is found again by its messages
                if (words.size() == 3 && !master.sentinels.containsKey(words.get(2))) {
                    register.addSentinel(master, words.get(2), instanceAddress(words));
                }
            }
            default -> register.addReplica(master, instanceAddress(words));
        }
    }

    private InstanceAddress instanceAddress(List<String> words) {
        InstanceAddress address = words.size() < 2
                ? null
                : register.resolvedOrName(
                        words.get(0), number(words.get(1), MAX_PORT, "Wrong hostname or port for an instance."));
        if (address == null) {
            throw new CommandError("Wrong hostname or port for an instance.");
        }
        return address;
    }

    private static long epoch(String text) {
        try {
            return SentinelState.epoch(Arguments.bytes(text));
        } catch (CommandError e) {
            throw new CommandError("Wrong epoch.");
        }
    }

    private static int number(String text, int maxValue, String problem) {
        try {
            return Arguments.integer(Arguments.bytes(text), 0, maxValue);
        } catch (CommandError e) {
            throw new CommandError(problem);
        }
    }
}
