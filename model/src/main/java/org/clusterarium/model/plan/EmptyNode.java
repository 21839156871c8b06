package org.clusterarium.model.plan;

import java.util.Optional;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * A node that is in no cluster yet and holds no keys; the caller has asked it (CLUSTER MYID, CLUSTER INFO, DBSIZE).
 *
 * @param host its machine
 * @param zone empty if it is unknown
 */
public record EmptyNode(NodeId id, NodeAddress address, String host, Optional<String> zone) {
    /** Creates a node whose zone is unknown. */
    public EmptyNode(NodeId id, NodeAddress address, String host) {
        this(id, address, host, Optional.empty());
    }

    Candidate candidate() {
        return new Candidate(address, host, zone);
    }
}
