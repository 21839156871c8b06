package org.clusterarium.model.deployment;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;

/** Controls a deployment into which faults can be injected: an embedded or a simulated lab. */
public interface Lab {
    /**
     * Injects a fault. Safe to call from any thread; never blocks.
     *
     * @return completes when the fault is in force; fails with {@link IllegalArgumentException} for an unknown host or node and with
     *     {@link IllegalStateException} when it does not apply (killing what is dead)
     */
    CompletionStage<Void> inject(Fault fault);

    /** All nodes that the lab has started, also those that are in no cluster or do not run. Safe to call from any thread; cheap. */
    List<LabNode> nodes();

    /**
     * Starts a further node, empty and in no cluster yet. Safe to call from any thread; never blocks.
     *
     * @param host by name; {@link #nextHost} adds a host
     * @return where clients reach it; fails with {@link IllegalArgumentException} for an unknown host and with
     *     {@link IllegalStateException} when no node can be started there
     */
    default CompletionStage<NodeAddress> startNode(String host) {
        return CompletableFuture.failedFuture(new IllegalStateException("This lab starts no further nodes"));
    }

    /** Starts a Sentinel that watches nothing yet, as {@link #startNode} starts a server. A cluster cannot do that. */
    default CompletionStage<NodeAddress> startSentinel(String host) {
        return CompletableFuture.failedFuture(new IllegalStateException("This lab starts no further Sentinels"));
    }

    /**
     * Removes a server or Sentinel permanently: no boot or repair starts it again. An added host is removed with its last node.
     * Safe to call from any thread; never blocks.
     *
     * @return fails with {@link IllegalArgumentException} if the lab has no node there
     */
    default CompletionStage<Void> removeNode(NodeAddress node) {
        return CompletableFuture.failedFuture(new IllegalStateException("This lab removes no nodes"));
    }

    /** The name of the host that a lab with these hosts adds next. */
    static String nextHost(List<Host> hosts) {
        List<String> taken = hosts.stream().map(Host::name).toList();
        for (int number = 1; ; number++) {
            String name = (number < 10 ? "host0" : "host") + number;
            if (!taken.contains(name)) {
                return name;
            }
        }
    }

    /** The number that decides all random choices of a simulation; empty for a lab on real sockets. */
    default OptionalLong seed() {
        return OptionalLong.empty();
    }

    /** The {@code cluster-node-timeout} that a simulation began with, in milliseconds. Its nodes cannot be asked while it is paused. */
    default OptionalLong timeoutMillis() {
        return OptionalLong.empty();
    }

    /** What is at an address, seen from a lab. */
    enum Reach {
        /** A running node of the lab, or any server while the lab is not isolated yet. */
        OPEN,
        /** A node of the lab that does not run. Another program may have taken its port. */
        DOWN,
        /** No node of the lab. */
        OUTSIDE
    }

    /**
     * Isolates the lab until it ends: its nodes and its probe then connect only to nodes of the lab.
     * Call it before you execute untrusted commands. Safe to call from any thread.
     */
    default void isolate() {
        // a simulated lab has no sockets
    }

    /** Whether a server may be connected to on behalf of the lab; in a simulated lab there are no others. Safe to call from any thread. */
    default Reach reach(NodeAddress server) {
        return Reach.OPEN;
    }
}
