package org.clusterarium.views.scene;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.TraceEvent;

/**
 * What a scene shows: a deployment at one time.
 *
 * @param snapshot the one in force at that time
 * @param nowMicros on the deployment's clock
 * @param events of the last {@link #LOOK_BACK_MICROS} up to that time, in their order
 * @param faults of the network, disks and clocks that last at that time
 * @param firstMasters the masters that served when the deployment was first seen. They stand in the upper row, also after a failover
 * @param isLab whether the user can kill and add hosts
 * @param findings of the latest check; they tell which masters refuse writes
 * @param nodeTimeoutMillis {@code cluster-node-timeout}; empty if it is unknown
 * @param moving slots that an operation has still to move
 */
public record Moment(
        DeploymentSnapshot snapshot,
        long nowMicros,
        List<TraceEvent> events,
        LastingFaults faults,
        ShardNumbering shards,
        Set<NodeId> firstMasters,
        boolean isLab,
        List<Finding> findings,
        OptionalLong nodeTimeoutMillis,
        List<SlotMove> moving) {

    /** Older events change nothing in a scene. */
    public static final long LOOK_BACK_MICROS = 60_000_000;

    /** Whether the network carries no messages between the hosts of these two addresses, in one direction at least. */
    boolean isCut(NodeAddress one, NodeAddress other) {
        return isCutOff(one) != isCutOff(other);
    }

    boolean isCutOff(NodeAddress address) {
        Set<String> cut = faults.cutOff();
        return !cut.isEmpty()
                && snapshot.hostAt(address)
                        .filter(host -> cut.contains(host.name()))
                        .isPresent();
    }
}
