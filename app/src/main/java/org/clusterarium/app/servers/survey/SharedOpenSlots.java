package org.clusterarium.app.servers.survey;

import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Whether a master passes SETSLOT on to its replicas (Valkey 8 and later), so that they know of open slots too and hear when one is closed. Such a
 * server takes a TIMEOUT for the answers of the replicas, and says so in the description of the command.
 */
final class SharedOpenSlots {
    private static final NodeCommand QUESTION = NodeCommand.of("COMMAND", "DOCS", "cluster|setslot");

    private SharedOpenSlots() {}

    /** Blocks. False too if the server does not tell. */
    static boolean at(NodeQueries questions, NodeAddress master) {
        return questions.ask(master, List.of(QUESTION)).stream().anyMatch(SharedOpenSlots::namesTimeout);
    }

    private static boolean namesTimeout(NodeReply reply) {
        return reply instanceof NodeReply.Sequence several
                ? several.items().stream().anyMatch(SharedOpenSlots::namesTimeout)
                : reply.text().filter("TIMEOUT"::equals).isPresent();
    }
}
