package org.clusterarium.model.watch;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.console.CommandTable;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** Port to the servers of a deployment for commands that a person types. Nodes are named by the addresses that they announce. Nothing blocks. */
public interface ServerConsole {
    /** Asks a node which commands it knows. Never fails; empty if the node does not list them. */
    CompletionStage<CommandTable> commands(NodeAddress node);

    /**
     * Sends a command to each node, over a connection of its own.
     *
     * @param table decides, by {@link org.clusterarium.model.deployment.Verdict}, whether the command may be sent
     */
    Sent send(List<NodeAddress> nodes, NodeCommand command, CommandTable table);

    /** A handle to a command in flight. */
    interface Sent {
        /** The replies, in the order of the nodes. Fails if the command may not be sent, or cannot be recorded. */
        CompletionStage<Map<NodeAddress, NodeReply>> replies();

        /** Ends the connections. A server that is busy with the command finishes it. */
        void cancel();
    }
}
