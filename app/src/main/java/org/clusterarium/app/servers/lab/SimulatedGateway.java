package org.clusterarium.app.servers.lab;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import org.clusterarium.app.servers.NodeSecret;
import org.clusterarium.app.servers.WorkGateway;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.topology.NodeAddress;

/**
 * The ways to the nodes of a simulated lab, which ask for no password; other servers do not exist there.
 *
 * @param watcher for questions that change nothing
 */
record SimulatedGateway(ClusterGateway nodes, ClusterGateway watcher) implements WorkGateway {
    @Override
    public ConnectionMode mode() {
        return nodes.mode();
    }

    @Override
    public ClusterGateway carryingOut() {
        return nodes;
    }

    @Override
    public void logIn(NodeAddress server, Optional<NodeSecret> secret) {
        // servers outside the simulation cannot be reached from it
    }

    @Override
    public void logInAsUsual(NodeAddress server) {
        // no node has a login of its own
    }

    @Override
    public long download(NodeAddress node, OutputStream sink) throws IOException {
        throw new IOException("The data of a simulated node cannot be downloaded.");
    }
}
