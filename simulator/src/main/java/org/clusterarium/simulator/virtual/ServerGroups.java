package org.clusterarium.simulator.virtual;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Masters with replicas and the Sentinels that watch them, if there are any: where they are, and with which files they start. */
interface ServerGroups {
    List<Host> hosts();

    List<Candidate> servers();

    List<Candidate> sentinels();

    /** Names by which the Sentinels know the masters. */
    List<String> masterNames();

    /** The configuration file of a server; one that is added later has no master. */
    String server(NodeAddress address);

    /** The configuration file of a Sentinel. */
    String sentinel(NodeAddress address);

    /** Whether a process is dead from the beginning. */
    default boolean isDown(NodeAddress address) {
        return false;
    }

    /** The servers that are dead from the beginning. */
    default List<ClusterNode> dead() {
        return List.of();
    }

    /**
     * A condition on a node's INFO that must hold before the simulation begins.
     *
     * @param section of INFO
     * @param isMet tests the reply
     */
    record Condition(NodeAddress of, String section, Predicate<String> isMet) {}

    List<Condition> conditions();

    /** See {@link VirtualSetup#copiedNames}. */
    default Map<NodeId, String> copiedNames() {
        return Map.of();
    }
}
