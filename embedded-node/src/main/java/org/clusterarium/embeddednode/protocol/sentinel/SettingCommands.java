package org.clusterarium.embeddednode.protocol.sentinel;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.command.Glob;

/** The sub-commands of SENTINEL that change what is watched and how. Each is answered when the configuration file is written. */
final class SettingCommands {
    private static final int MAX_PORT = 65535;
    private static final String DENIED =
            "ERR Reconfiguration of scripts path is denied for security reasons. Check the "
                    + "deny-scripts-reconfig configuration directive in your Sentinel configuration";

    private final SentinelContext sentinel;
    private final InstanceRegister register;
    private final MasterOptions options;
    private final GlobalOptions globals;

    SettingCommands(SentinelContext sentinel, InstanceRegister register, MasterOptions options) {
        this.sentinel = sentinel;
        this.register = register;
        this.options = options;
        this.globals = new GlobalOptions(sentinel.state.settings);
    }

    List<CommandSpec> specs() {
        return List.of(
                command("sentinel|monitor", this::monitor),
                command("sentinel|remove", this::remove),
                command("sentinel|set", this::set),
                command("sentinel|config", this::config),
                command("sentinel|flushconfig", sentinel.configuration::saveFor),
                command("sentinel|debug", this::debug));
    }

    private void monitor(CommandCall call) {
        byte[][] args = call.args();
        int quorum = number(args[5], "ERR Invalid quorum");
        int port = number(args[4], "ERR Invalid port");
        if (quorum < 1) {
            throw new CommandError("ERR Quorum must be 1 or greater.");
        }
        InstanceAddress address = register.resolved(Arguments.text(args[3]), port);
        if (address == null) {
            throw new CommandError("ERR Invalid IP address or hostname specified");
        }
        String name = Arguments.text(args[2]);
        if (sentinel.state.masters.containsKey(name)) {
            throw new CommandError("ERR Duplicate master name.");
        }
        if (port < 0 || port > MAX_PORT) {
            throw new CommandError("ERR Invalid port number.");
        }
        MonitoredMaster master = register.addMaster(name, address, quorum);
        sentinel.events.warning("+monitor", master, "quorum " + quorum);
        sentinel.configuration.saveFor(call);
    }

    private static int number(byte[] argument, String error) {
        try {
            return Arguments.integer(argument, Integer.MIN_VALUE, Integer.MAX_VALUE);
        } catch (CommandError e) {
            throw new CommandError(error);
        }
    }

    private void remove(CommandCall call) {
        MonitoredMaster master = SentinelCommands.master(sentinel, call);
        sentinel.events.warning("-monitor", master);
        register.removeMaster(master);
        sentinel.configuration.saveFor(call);
    }

    /** SENTINEL SET. Applies the options in order; those before an invalid one stay set, as in redis-server. */
    private void set(CommandCall call) {
        MonitoredMaster master = SentinelCommands.master(sentinel, call);
        byte[][] args = call.args();
        int at = 3;
        while (at < args.length) {
            String option = Arguments.text(args[at]);
            int count = options.valueCount(option);
            if (count == 0 || at + count >= args.length) {
                throw new CommandError("ERR Unknown option or number of arguments for SENTINEL SET '" + option + "'");
            }
            List<String> values = new ArrayList<>();
            for (int i = 1; i <= count; i++) {
                values.add(Arguments.text(args[at + i]));
            }
            set(master, option, values);
            at += 1 + count;
        }
        sentinel.configuration.saveFor(call);
    }

    private void set(MonitoredMaster master, String option, List<String> values) {
        String name = option.toLowerCase(Locale.ROOT);
        if (name.endsWith("-script") && sentinel.state.settings.denyScriptsReconfig) {
            throw new CommandError(DENIED);
        }
        if (!options.set(master.settings, option, values)) {
            String wrong = values.stream().filter(String::isEmpty).findFirst().orElse(values.get(0));
            throw new CommandError("ERR Invalid argument '" + wrong + "' for SENTINEL SET '" + option + "'");
        }
        sentinel.configuration.changed();
        boolean secret = name.equals("auth-pass");
        sentinel.events.warning("+set", master, option, secret ? "******" : String.join(" ", values));
        if (name.startsWith("auth-")) {
            // reconnect, so that the new credentials are used
            sentinel.connections.closeBoth(master.link);
            master.replicas.values().forEach(replica -> sentinel.connections.closeBoth(replica.link));
        }
    }

    private void config(CommandCall call) {
        byte[][] args = call.args();
        if (args.length == 4 && Arguments.is(args[2], "get")) {
            Glob pattern = new Glob(Arguments.bytes(Arguments.lowerCase(args[3])));
            Map<String, String> chosen = new LinkedHashMap<>();
            globals.shown().forEach((name, value) -> {
                if (pattern.matches(Arguments.bytes(name))) {
                    chosen.put(name, value);
                }
            });
            InstanceReports.write(call.reply(), chosen);
        } else if (args.length == 5 && Arguments.is(args[2], "set")) {
            setGlobal(call, Arguments.text(args[3]), Arguments.text(args[4]));
        } else {
            throw new CommandError("ERR Only SENTINEL CONFIG GET <option> / SET <option> <value> are supported.");
        }
    }

    private void setGlobal(CommandCall call, String option, String value) {
        if (!globals.shown().containsKey(option.toLowerCase(Locale.ROOT))) {
            throw new CommandError("ERR Invalid argument '" + option + "' to SENTINEL CONFIG SET");
        }
        if (!globals.set(option, value)) {
            throw new CommandError("ERR Invalid value '" + value + "' to SENTINEL CONFIG SET '" + option + "'");
        }
        if (option.toLowerCase(Locale.ROOT).startsWith("sentinel-")) {
            for (MonitoredMaster master : sentinel.state.masters.values()) {
                master.sentinels.values().forEach(other -> sentinel.connections.closeBoth(other.link));
            }
        }
        sentinel.configuration.saveFor(call);
    }

    /** SENTINEL DEBUG. Without arguments lists the timing settings; otherwise sets pairs of name and milliseconds. */
    private void debug(CommandCall call) {
        byte[][] args = call.args();
        if (args.length == 2) {
            Map<String, String> all = new LinkedHashMap<>();
            for (Timing timing : Timing.values()) {
                all.put(timing.shownName(), Long.toString(sentinel.millis(timing)));
            }
            InstanceReports.write(call.reply(), all);
            return;
        }
        for (int at = 2; at < args.length; at += 2) {
            String name = Arguments.text(args[at]);
            Timing timing = Timing.named(name);
            if (timing == null || at + 1 == args.length) {
                throw new CommandError("ERR Unknown option or number of arguments for SENTINEL DEBUG '" + name + "'");
            }
            try {
                sentinel.state.timings.set(timing, Arguments.integer(args[at + 1], 1, Integer.MAX_VALUE));
            } catch (CommandError e) {
                throw new CommandError("ERR Invalid argument '" + Arguments.text(args[at + 1])
                        + "' for SENTINEL DEBUG '" + name + "'");
            }
        }
        call.reply().ok();
    }
}
