package org.clusterarium.app.engine.connect;

import java.util.List;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** The connections over which a gateway sends permitted commands. */
interface Transport extends AutoCloseable {
    /**
     * Sends commands together. Never blocks.
     *
     * @param node the address at which the node is reachable
     * @return the replies in order; never fails
     */
    CompletionStage<List<NodeReply>> send(NodeAddress node, List<NodeCommand> commands);

    /** Ends the connection to a node; the next command makes a new one. */
    void hangUp(NodeAddress node);

    /** See {@link org.clusterarium.model.deployment.ClusterGateway#setOnConnectionLost}. */
    default void setOnConnectionLost(Runnable listener) {}

    /** Closes all connections. Pending commands get a reply that marks them as lost. */
    @Override
    void close();
}
