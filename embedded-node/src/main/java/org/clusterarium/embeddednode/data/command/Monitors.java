package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.embeddednode.config.Quoting;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandFlag;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.ServerEnvironment;

/** MONITOR: sends every executed command, except admin commands, to the monitoring clients (replicationFeedMonitors, replication.c). */
public final class Monitors {
    private final ServerEnvironment node;
    private final Map<Long, Client> monitors = new LinkedHashMap<>();

    public Monitors(ServerEnvironment node) {
        this.node = node;
    }

    public List<CommandSpec> specs() {
        return List.of(command("monitor", this::monitor));
    }

    private void monitor(CommandCall call) {
        Client client = call.client();
        if (client.mayNotBlock) {
            throw new CommandError("ERR MONITOR isn't allowed for DENY BLOCKING client");
        }
        if (!client.isReplica) {
            client.isMonitor = true;
            monitors.put(client.id(), client);
            call.reply().ok();
        }
    }

    /** Stops monitoring for a client that sent RESET or disconnected. */
    public void forget(Client client) {
        client.isMonitor = false;
        monitors.remove(client.id());
    }

    public boolean isEmpty() {
        return monitors.isEmpty();
    }

    /** Sends an executed command to all monitors, with secrets redacted. */
    public void executed(Client client, int db, Command command, byte[][] args) {
        CommandSpec spec = command.spec();
        if ((spec.is(CommandFlag.SKIP_MONITOR) && !command.runsScript) || spec.is(CommandFlag.ADMIN)) {
            return;
        }
        String line = line(client, db, Redaction.of(args));
        for (Client monitor : monitors.values()) {
            monitor.reply().simple(line);
            node.clients().flushLater(monitor);
        }
    }

    private String line(Client client, int db, byte[][] args) {
        long micros = node.nowMicros();
        StringBuilder line = new StringBuilder();
        line.append(String.format(Locale.ROOT, "%d.%06d [%d ", micros / 1_000_000, micros % 1_000_000, db));
        line.append(client.remoteAddress()).append(']');
        for (byte[] argument : args) {
            line.append(" \"");
            for (byte letter : argument) {
                line.append(letter < 0 ? Quoting.hex(letter & 0xff) : Quoting.escaped((char) letter));
            }
            line.append('"');
        }
        return line.toString();
    }
}
