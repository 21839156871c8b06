package org.clusterarium.simulator.fault;

import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A process of a lab, on real sockets or simulated, as faults see it.
 *
 * @param <E> thrown when it cannot be started
 */
public interface FaultTarget<E extends Exception> {
    Host host();

    NodeAddress address();

    /** The node's id; null until it has been read from the node. */
    @Nullable
    NodeId id();

    ProcessState state();

    /** Ends it as SIGKILL does. */
    void kill();

    /** Starts it again from its files. */
    void start() throws E;

    /** Deletes its data, but keeps its configuration. Call it only while the process does not run. */
    void empty() throws E;

    /** Updates its address after its host has moved. Call it only while the process does not run. */
    void moved();

    /** Stops it as SIGSTOP does. */
    void pause();

    /** Resumes it as SIGCONT does. */
    void resume();
}
