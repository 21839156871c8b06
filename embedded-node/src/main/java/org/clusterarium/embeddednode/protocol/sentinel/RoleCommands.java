package org.clusterarium.embeddednode.protocol.sentinel;

import org.jspecify.annotations.Nullable;

/** Sends the commands that change the role of a server: SLAVEOF and FAILOVER. */
final class RoleCommands {
    private final SentinelContext sentinel;
    private final InfoReading info;

    RoleCommands(SentinelContext sentinel, InfoReading info) {
        this.sentinel = sentinel;
        this.info = info;
    }

    /**
     * Makes a server a replica of that address, or a master for null. The result shows in its next INFO.
     * The same transaction saves the new role, so that it survives a restart, and disconnects the clients, so that they look up the master again.
     *
     * @return false if the server is not connected and nothing was sent
     */
    boolean follow(WatchedServer server, @Nullable InstanceAddress master) {
        ServerConnection connection = server.link.commands;
        if (connection == null || connection.localIp() == null) {
            return false;
        }
        MasterSettings settings = server.master().settings;
        String host = master == null ? "NO" : sentinel.state.settings.announcedHost(master);
        String port = master == null ? "ONE" : Integer.toString(master.port());
        send(connection, settings.command("MULTI"));
        send(connection, settings.command("SLAVEOF"), host, port);
        finish(server, connection);
        return true;
    }

    /** Ends the transaction with CONFIG REWRITE, CLIENT KILL and EXEC, then requests INFO. */
    private void finish(WatchedServer server, ServerConnection connection) {
        MasterSettings settings = server.master().settings;
        send(connection, settings.command("CONFIG"), "REWRITE");
        send(connection, settings.command("CLIENT"), "KILL", "TYPE", "normal");
        send(connection, settings.command("CLIENT"), "KILL", "TYPE", "pubsub");
        send(connection, settings.command("EXEC"));
        info.ask(server);
    }

    /**
     * Sends FAILOVER TO, so that a master hands over once the replica has caught up. The master gives up after {@code failover-timeout}.
     *
     * @return false if the master is not connected and nothing was sent
     */
    boolean handOver(MonitoredMaster master, InstanceAddress successor) {
        ServerConnection connection = master.link.commands;
        if (connection == null || connection.localIp() == null) {
            return false;
        }
        MasterSettings settings = master.settings;
        send(connection, settings.command("MULTI"));
        send(
                connection,
                settings.command("FAILOVER"),
                "TO",
                sentinel.state.settings.announcedHost(successor),
                Integer.toString(successor.port()),
                "TIMEOUT",
                Long.toString(settings.failoverTimeoutMillis));
        send(connection, settings.command("EXEC"));
        return true;
    }

    /** Makes a server whose role has changed rewrite its configuration and disconnect its clients. */
    void settle(WatchedServer server) {
        ServerConnection connection = server.link.commands;
        if (connection != null && connection.localIp() != null) {
            send(connection, server.master().settings.command("MULTI"));
            finish(server, connection);
        }
    }

    private static void send(ServerConnection connection, String... command) {
        connection.send(reply -> {}, command);
    }
}
