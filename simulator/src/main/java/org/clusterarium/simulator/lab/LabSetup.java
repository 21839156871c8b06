package org.clusterarium.simulator.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Configures the servers of a lab and joins them into a deployment. */
interface LabSetup {
    /** A server at this address; those that are started later are empty and belong to no cluster yet. */
    LabCore server(NodeAddress address, Path folder);

    /** Sentinels, which are started with the servers. */
    default List<Candidate> sentinels() {
        return List.of();
    }

    /** A Sentinel at this address; those that are started later watch nothing yet. */
    default LabCore sentinel(NodeAddress address, Path folder) {
        throw new IllegalStateException("This lab has no Sentinels");
    }

    /** The id of a running Sentinel. */
    default NodeId identifySentinel(NodeAddress sentinel) throws IOException {
        throw new IllegalStateException("This lab has no Sentinels");
    }

    /** The id by which a running server is known. */
    NodeId identify(NodeAddress server) throws IOException;

    /**
     * Joins the running nodes, and returns when they have all found each other.
     *
     * @param identified receives every node's id as soon as it is known
     */
    void form(BiConsumer<NodeAddress, NodeId> identified) throws IOException, InterruptedException, LabStartException;
}
