package org.clusterarium.app.engine.connect;

import java.util.Set;
import java.util.function.Function;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.NodeAddress;

/** All that a session with remote servers needs to reach them. Its own commands go to nodes by their announced addresses. */
public interface SessionGateway extends ClusterGateway, WorkGateway {
    @Override
    ConnectionMode mode();

    /** Sets the mode for all commands that are sent from now on. */
    void switchTo(ConnectionMode newMode);

    AddressMap routes();

    /** Sets the address map for future commands. Existing connections stay open. */
    void routes(AddressMap newRoutes);

    /** Whether this reachable address has led to several servers, as that of a load balancer does. */
    boolean isBalanced(NodeAddress reachable);

    /** The endpoint by which the node at this reachable address was last reached, which may be its host name. */
    default NodeAddress lastEndpoint(NodeAddress reachable) {
        return reachable;
    }

    /** The gateway for viewing or changing single keys. */
    ClusterGateway onKeys();

    /**
     * The gateway for a command that a person typed.
     *
     * @param traits of a command, as the server's own table gives them
     * @return closing it ends the command, and nothing else
     */
    ClusterGateway typed(Function<NodeCommand, Set<String>> traits);
}
