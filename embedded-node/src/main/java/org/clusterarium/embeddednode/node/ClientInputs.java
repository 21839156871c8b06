package org.clusterarium.embeddednode.node;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.NodeStats.Count;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.ClientListing;

/** Handles client events: connects, commands, disconnects and idle timeouts (networking.c: acceptCommonHandler, processInputBuffer, clientsCron). */
final class ClientInputs {
    private static final long MILLIS_PER_SECOND = 1000;
    private static final String PROTECTED =
            "DENIED Redis is running in protected mode because protected mode is enabled and no password is set "
                    + "for the default user. In this mode connections are only accepted from the loopback interface. If you want to connect from "
                    + "external computers to Redis you may adopt one of the following solutions: 1) Just disable protected mode sending the command "
                    + "'CONFIG SET protected-mode no' from the loopback interface by connecting to Redis from the same host the server is running, "
                    + "however MAKE SURE Redis is not publicly accessible from internet if you do so. Use CONFIG REWRITE to make this change "
                    + "permanent. 2) Alternatively you can just disable the protected mode by editing the Redis configuration file, and setting the "
                    + "protected mode option to 'no', and then restarting the server. 3) If you started the server manually just for testing, "
                    + "restart it with the '--protected-mode no' option. 4) Setup a an authentication password for the default user. NOTE: You only "
                    + "need to do one of the above things in order for the server to start accepting connections from the outside.";

    private final ServerFrame server;
    private final CommandRunner runner;
    private long idleCheckedMillis;

    ClientInputs(ServerFrame server, CommandRunner runner) {
        this.server = server;
        this.runner = runner;
    }

    /** Handles a client's connect, disconnect or protocol error. Returns false for any other input. */
    boolean handles(Input input) {
        if (input instanceof Input.ClientOpened opened) {
            opened(opened);
        } else if (input instanceof Input.ClientClosed closed) {
            closed(closed.client());
        } else if (input instanceof Input.ClientProtocolError protocolError) {
            protocolError(protocolError);
        } else {
            return false;
        }
        return true;
    }

    private void opened(Input.ClientOpened opened) {
        Client client = new Client(opened.client(), opened.remoteAddress(), opened.localAddress());
        client.connectedMillis = server.nowMillis();
        client.lastCommandMillis = server.nowMillis();
        client.reply().shortestDoubles(server.config().get(Directives.ANSWER_AS).isNewerThanRedis7());
        boolean needsNoPassword = server.access().isOpen();
        if (server.clients().size() >= server.config().get(Directives.MAXCLIENTS)) {
            rejectConnection(client, "ERR max number of clients reached");
        } else if (needsNoPassword
                && server.config().get(Directives.PROTECTED_MODE)
                && !Client.isLoopback(opened.remoteAddress())) {
            rejectConnection(client, PROTECTED);
        } else {
            server.stats().add(Count.TOTAL_CONNECTIONS_RECEIVED, 1);
            server.clients().add(client);
            server.access().begin(client);
        }
    }

    private void rejectConnection(Client client, String error) {
        server.stats().add(Count.REJECTED_CONNECTIONS, 1);
        byte[] line = Arguments.bytes("-" + error + "\r\n");
        server.emit(new Effect.Reply(client.id(), line, 0, line.length));
        server.emit(new Effect.CloseClient(client.id()));
    }

    private void closed(long id) {
        Client client = server.clients().byId(id);
        if (client != null) {
            server.clients().removed(client);
        }
    }

    private void protocolError(Input.ClientProtocolError protocolError) {
        Client client = server.clients().byId(protocolError.client());
        if (client == null) {
            return;
        }
        if (!protocolError.error().isEmpty() && client.waiting.isEmpty()) {
            client.reply().error(protocolError.error());
            server.stats().error("ERR");
        }
        server.clients().close(client);
    }

    void commands(Input.ClientCommands input) {
        Client client = server.clients().byId(input.client());
        if (client == null) {
            return;
        }
        List<byte[][]> commands = input.commands();
        server.stats().add(Count.TOTAL_READS_PROCESSED, 1);
        client.lastCommandMillis = server.nowMillis();
        int done = client.blocked || !client.waiting.isEmpty() ? 0 : run(client, commands);
        for (; done < commands.size() && !client.closing; done++) {
            client.waiting.add(commands.get(done));
        }
        afterCommands(client);
    }

    /** Runs commands until one has to wait; returns how many are done. */
    private int run(Client client, List<byte[][]> commands) {
        runner.prefetch(client, commands);
        int done = 0;
        while (done < commands.size() && !client.blocked && !client.closing) {
            byte[][] args = commands.get(done);
            server.stats().input.add(ClientListing.bytes(args));
            if (!runner.dispatch(client, args)) {
                break;
            }
            done++;
        }
        return done;
    }

    /** After commands have run, closes the client if requested. Otherwise flushes its replies and suspends reading while it has commands waiting. */
    private void afterCommands(Client client) {
        if (client.closing) {
            server.clients().close(client);
        } else {
            server.clients().flush(client);
            server.clients().suspend(client, !client.waiting.isEmpty());
        }
    }

    /** Goes on with commands that waited for the end of a block or pause. */
    void runReady() {
        Client client;
        while ((client = server.clients().nextReady()) != null) {
            while (!client.waiting.isEmpty() && !client.blocked && !client.closing) {
                if (!runner.dispatch(client, client.waiting.peek())) {
                    break;
                }
                client.waiting.poll();
            }
            afterCommands(client);
        }
    }

    /** Closes clients that have been idle for longer than {@code timeout} seconds. Checks once a second. */
    void closeIdle() {
        long timeout = server.config().get(Directives.TIMEOUT) * MILLIS_PER_SECOND;
        long now = server.nowMillis();
        if (timeout == 0 || now - idleCheckedMillis < MILLIS_PER_SECOND) {
            return;
        }
        idleCheckedMillis = now;
        List<Client> idle = new ArrayList<>();
        for (Client client : server.clients().all()) {
            if (now - client.lastCommandMillis > timeout
                    && !client.isReplica
                    && !client.isMasterLink
                    && !client.blocked
                    && !client.isSubscriber()) {
                idle.add(client);
            }
        }
        idle.forEach(server.clients()::close);
    }
}
