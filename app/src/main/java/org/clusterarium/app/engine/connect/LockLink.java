package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.List;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.LockRival;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/** The connection that bears the name of a {@link ClusterLock} at one server. One thread at a time uses it. A failure closes it. */
final class LockLink {
    /** A server that is busy keeps the name, so a late reply is no reason to hang up. */
    private static final long HEARTBEAT_TIMEOUT_MILLIS = 60_000;

    private final GatewayOptions options;
    private final ExchangeLog log;
    private final NodeAddress server;
    private volatile @Nullable DirectSocket socket;
    private boolean knowsHello = true;

    private LockLink(GatewayOptions options, ExchangeLog log, NodeAddress server) {
        this.options = options;
        this.log = log;
        this.server = server;
    }

    /** One link for each of these reachable addresses; none is connected yet. */
    static List<LockLink> to(List<NodeAddress> servers, GatewayOptions options, ExchangeLog log) {
        return servers.stream()
                .map(NodeAddress::withoutBus)
                .distinct()
                .map(server -> new LockLink(options, log, server))
                .toList();
    }

    NodeAddress server() {
        return server;
    }

    boolean isOpen() {
        return socket != null;
    }

    /** Connects if needed, names the connection, and only then lists all connections. Of two programs that do so, at least one sees the other. */
    NodeReply nameAndList(String name) {
        try {
            // servers without HELLO may also lack the filter
            NodeCommand question = knowsHello ? LockRival.QUESTION : NodeCommand.of("CLIENT", "LIST");
            DirectSocket open = send(
                    List.of(naming(name), question),
                    options.limits().connectTimeout().toMillis());
            NodeReply named = open.reply();
            NodeReply list = open.reply(CommandPolicy.bound(question));
            if (knowsHello && named.isUnknownCommand()) {
                knowsHello = false;
                return nameAndList(name);
            }
            return list;
        } catch (IOException e) {
            close();
            return FailureText.reply(e);
        }
    }

    /** Names the open connection again, which needs no ACL right and shows that this program is alive. Returns whether the server has answered. */
    boolean beat(String name) {
        try {
            send(List.of(naming(name)), HEARTBEAT_TIMEOUT_MILLIS).reply();
            return true;
        } catch (IOException e) {
            close();
            return false;
        }
    }

    /** Waits for this long, but only until the server ends the connection. */
    void rest(long millis) throws InterruptedException {
        DirectSocket open = socket;
        if (open == null) {
            Thread.sleep(millis);
        } else if (open.endsWithin(millis)) {
            close();
        }
    }

    /** Ends the connection of another program, and returns the reply. */
    NodeReply kill(String id) {
        NodeCommand kill = NodeCommand.of("CLIENT", "KILL", "ID", id);
        try {
            return log.run(
                    server,
                    kill,
                    reply -> reply,
                    () -> send(List.of(), options.limits().connectTimeout().toMillis())
                            .ask(kill));
        } catch (IOException e) {
            close();
            return FailureText.reply(e);
        }
    }

    private NodeCommand naming(String name) {
        return knowsHello ? NodeCommand.of("HELLO", "2", "SETNAME", name) : NodeCommand.of("CLIENT", "SETNAME", name);
    }

    /** @param commands that do no harm at another server */
    private DirectSocket send(List<NodeCommand> commands, long timeoutMillis) throws IOException {
        DirectSocket open = socket;
        if (open == null) {
            open = DirectSocket.open(options, server, List.of(), commands, timeoutMillis);
            socket = open;
        } else {
            open.timeout(timeoutMillis);
            open.write(commands);
        }
        return open;
    }

    void close() {
        DirectSocket open = socket;
        socket = null;
        if (open != null) {
            open.close();
        }
    }
}
