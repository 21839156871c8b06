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
 * A few commands on a connection that is there for them alone, as a command line has it. Only for servers of labs: there is no policy and no log.
 *
 * @param tunnel the way to the servers of the lab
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
