package org.clusterarium.embeddednode.core;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** The cluster part of a node (package cluster), as the node's other parts use it. */
public interface ClusterService {
    /**
     * Decides who serves a command (fact sheet section 12; {@code getNodeByQuery} in cluster.c).
     *
     * @param keys the command's keys, possibly none
     * @return null to serve it here, otherwise the error line without leading dash, e.g. {@code MOVED 866 127.0.0.1:7000}
     */
    @Nullable
    String redirect(Client client, CommandSpec command, List<byte[]> keys);

    /** Handles Tick, BusAccepted, BusConnected, BusReceived and BusClosed, and the peer links that it opened. */
    void handle(Input input);

    /** The cluster node id of this node. */
    String myId();

    /** Id of the master this node replicates, null when it is a master. */
    @Nullable
    String myMasterId();

    /** Publishes a message to the subscribers on other nodes: on all of them, or only in this shard if {@code sharded}. */
    void publish(byte[] channel, byte[] message, boolean sharded);

    /** Whether this node or its master owns the slot. */
    boolean servesSlot(int slot);

    /** The slots of each master, by its client address: what CLUSTER SLOTS tells, without a line for each range. */
    Map<NodeAddress, SlotSet> slotOwners();

    /** Whether {@code cluster_state} is ok in this node's opinion. */
    boolean stateOk();

    /** The text of nodes.conf, as {@link Effect.SaveClusterConfig} describes it. */
    Supplier<String> configText();

    /** The number of cluster bus links, inbound and outbound. */
    int linkCount();

    /** CLUSTER with its sub-commands, ASKING, READONLY and READWRITE; the core adds them to the command table. */
    List<CommandSpec> commands();

    /** Called after every write command, so that it can be forwarded if its slot is migrating. Its keys are looked up only when that matters. */
    default void written(byte[][] command) {}

    /** The per-slot command statistics; null for a server version without CLUSTER SLOT-STATS. */
    default @Nullable SlotUsage usage() {
        return null;
    }

    /** A client is gone. */
    default void clientClosed(Client client) {}

    /** After the keyspace was loaded: claims or imports slots of keys found there ({@code verifyClusterConfigWithData}). */
    void keyspaceLoaded();
}
