package org.clusterarium.model.topology;

import java.util.Optional;

/** What a text calls the nodes. A lambda names them by id alone, and leaves addresses as they are. */
@FunctionalInterface
public interface NodeNaming {
    String of(NodeId node);

    /** The name of the server or Sentinel at this address; the whole address if it is unknown. */
    default String ofAddress(NodeAddress address) {
        return address.hostAndPort();
    }

    /** The address of a node, for lines that the user copies. */
    default Optional<NodeAddress> addressOf(NodeId node) {
        return Optional.empty();
    }
}
