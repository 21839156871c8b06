package org.clusterarium.app.engine.connect;

import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Sends a few commands over a new connection and closes it, like redis-cli. Only for lab servers: there is no allow-list and no log.
 *
 * @param tunnel the route to the servers of the lab
 */
public record OneShotClient(Tunnel tunnel) {

    /**
     * Connects, sends the commands in order, and closes. Blocks.
     *
     * @return a reply to each
     */
    public List<NodeReply> send(NodeAddress node, Optional<NodeSecret> login, List<NodeCommand> commands) {
        GatewayOptions options = GatewayOptions.plain(ConnectionMode.LAB, any -> login, GatewayLimits.OPERATION)
                .through(tunnel);
        return new SingleUseTransport(options, options.limits().commandTimeout()).exchange(node, commands);
    }
}
