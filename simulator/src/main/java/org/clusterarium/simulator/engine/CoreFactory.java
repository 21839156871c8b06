package org.clusterarium.simulator.engine;

import org.clusterarium.embeddednode.core.NodeCore;
import org.clusterarium.embeddednode.core.NodeNumbers;

/** Starts the core of a node from its files, as a process does. */
@FunctionalInterface
public interface CoreFactory {
    /**
     * The parameters for starting a node.
     *
     * @param ip address the node announces
     * @param port client port; the bus port is 10000 higher
     * @param disk its files, read only
     * @param seed for all its randomness in this incarnation
     * @param numbers which the nodes of this simulation share
     */
    record BootRequest(String ip, int port, SimulatedDisk disk, long seed, long nowMicros, NodeNumbers numbers) {}

    NodeCore boot(BootRequest request);
}
