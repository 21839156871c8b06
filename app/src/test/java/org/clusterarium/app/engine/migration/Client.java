package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.app.engine.connect.DirectSocket;
import org.clusterarium.app.engine.connect.GatewayOptions;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/** A client of a test, for one thread. It knows nothing of the migration's own way to the servers. */
final class Client implements AutoCloseable {
    private final ServerGateway gateway = gateway();
    private final Map<NodeAddress, DirectSocket> open = new HashMap<>();

    static ServerGateway gateway() {
        return ServerGateway.forCommandLine(
                GatewayOptions.plain(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.OPERATION));
    }

    /** Without an answer, all replies are {@link NodeReply.Unreachable}. */
    List<NodeReply> send(NodeAddress server, List<NodeCommand> commands) {
        try {
            DirectSocket connection = open.get(server);
            if (connection == null) {
                connection = gateway.forMigration(server, NodeCommand.of("PING"));
                open.put(server, connection);
                connection.timeout(30_000);
            }
            CommandBuffer buffer = new CommandBuffer();
            commands.forEach(buffer::add);
            connection.write(buffer);
            return connection.replies(commands.size());
        } catch (IOException e) {
            Optional.ofNullable(open.remove(server)).ifPresent(DirectSocket::close);
            return Collections.nCopies(commands.size(), new NodeReply.Unreachable(e.toString(), TroubleKind.LOST));
        }
    }

    /** Follows MOVED and ASK. The commands have keys of one slot, and the first one decides. */
    List<NodeReply> route(NodeAddress first, List<NodeCommand> commands) {
        List<NodeReply> replies = send(first, commands);
        for (int i = 0;
                i < 5
                        && replies.getFirst() instanceof NodeReply.Error error
                        && error.code().matches("MOVED|ASK");
                i++) {
            NodeAddress other = NodeAddress.of(
                            "127.0.0.1", Integer.parseInt(error.message().replaceAll(".*:", "")))
                    .withoutBus();
            List<NodeCommand> asking =
                    new ArrayList<>(List.of(NodeCommand.of(error.code().equals("ASK") ? "ASKING" : "PING")));
            asking.addAll(commands);
            replies = send(other, asking).subList(1, asking.size());
        }
        return replies;
    }

    /** Tries twice, for the server may have closed the connection. Only for what can be repeated. */
    NodeReply ask(NodeAddress server, Object... words) {
        NodeReply reply = route(server, List.of(NodeCommand.of(words))).getFirst();
        return reply.answered()
                ? reply
                : route(server, List.of(NodeCommand.of(words))).getFirst();
    }

    @Override
    public void close() {
        open.values().forEach(DirectSocket::close);
        gateway.close();
    }
}
