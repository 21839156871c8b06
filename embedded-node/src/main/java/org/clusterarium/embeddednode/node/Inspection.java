package org.clusterarium.embeddednode.node;

import java.util.Map;
import java.util.Optional;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.ClusterService;
import org.clusterarium.embeddednode.data.command.Command;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** Questions to a node between two steps, for the oracle of a simulation. They run no command and change no counter, so no client can notice them. */
public final class Inspection {
    /** The answer of {@link #refusal} for a command that would wait for the end of a pause. */
    public static final String PAUSED = "PAUSED";

    private final Kernel kernel;
    private final Client stranger = new Client(0, "", "");

    Inspection(Kernel kernel) {
        this.kernel = kernel;
    }

    /**
     * Why a new connection of the user {@code default} could not run a command, without evicting keys for it. An ASK comes only if nothing else is in the
     * way, so that an open slot does not hide how the keys that are still here would fare.
     *
     * @param nowMicros the node's clock; a pause may have run out since its last step
     * @return the error line without its dash, or {@link #PAUSED}; null if the command would run
     * @throws IllegalArgumentException if there is no such command
     */
    public @Nullable String refusal(byte[][] args, long nowMicros) {
        Command command = kernel.dispatcher().find(args);
        if (command == null) {
            throw new IllegalArgumentException("Not a command");
        }
        return kernel.asOf(nowMicros, () -> Optional.ofNullable(refusal(command, args)))
                .orElse(null);
    }

    private @Nullable String refusal(Command command, byte[][] args) {
        String caller = Gate.callerRefusal(kernel, stranger, command, args);
        if (caller != null) {
            return caller;
        }
        if (!kernel.access().mayRunByDefault(command, args)) {
            return "NOPERM";
        }
        Gate gate = kernel.dispatcher().gate();
        String redirection = gate.redirection(stranger, command, args);
        if (redirection != null && !redirection.startsWith("ASK ")) {
            return redirection;
        }
        String refusal = gate.stateRefusal(stranger, command);
        if (refusal != null) {
            return refusal;
        }
        return gate.mustWait(stranger, command) ? PAUSED : redirection;
    }

    /** Whether the node is a master that takes the slot for its own. Outside a cluster a master has every slot. */
    public boolean claims(int slot) {
        ClusterService cluster = kernel.cluster();
        return cluster == null
                ? !kernel.replication().isReplica()
                : cluster.myMasterId() == null && cluster.servesSlot(slot);
    }

    /** The master that the node follows, without a bus port; empty for a master. */
    public Optional<NodeAddress> master() {
        return Optional.ofNullable(kernel.replication().masterHost())
                .map(host -> new NodeAddress(host, kernel.replication().masterPort(), 0));
    }

    /** The slots of each master as this node knows them, by client address; empty outside a cluster. */
    public Map<NodeAddress, SlotSet> slotOwners() {
        ClusterService cluster = kernel.cluster();
        return cluster == null ? Map.of() : cluster.slotOwners();
    }

    /** Whether the key is in the first database. */
    public boolean holds(byte[] key) {
        return kernel.keyspace().db(0).containsLive(key);
    }
}
