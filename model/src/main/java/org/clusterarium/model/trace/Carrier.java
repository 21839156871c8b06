package org.clusterarium.model.trace;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.NodeId;

/** The message that has changed what a node believes. */
public sealed interface Carrier {
    NodeId from();

    /** A message of the cluster bus. */
    @WireName("Bus")
    record Bus(NodeId from, BusMessageType type, BusContent content) implements Carrier {}

    /**
     * The hello message of a Sentinel.
     *
     * @param via the server on whose channel it was published; empty if it was sent to the receiver itself
     * @param master the server that the sender names as master
     * @param configEpoch of the failover that has made that server the master
     */
    @WireName("Hello")
    record Hello(NodeId from, Optional<NodeId> via, NodeId master, long currentEpoch, long configEpoch)
            implements Carrier {}

    /** The reply of a master to the INFO of a Sentinel, with the replicas that it lists. */
    @WireName("Info")
    record Info(NodeId from, List<NodeId> replicas) implements Carrier {
        public Info {
            replicas = List.copyOf(replicas);
        }
    }
}
