package org.clusterarium.model.operation;

import java.util.List;
import org.clusterarium.model.topology.NodeId;

/** One command of a legacy slot move. The runner adds addresses and credentials. */
public sealed interface MoveAction {
    int slot();

    /** The node to which the command is sent. */
    NodeId node();

    /** CLUSTER SETSLOT IMPORTING, sent to the target. */
    record SetImporting(int slot, NodeId node, NodeId source) implements MoveAction {}

    /** CLUSTER SETSLOT MIGRATING, sent to the source. */
    record SetMigrating(int slot, NodeId node, NodeId target) implements MoveAction {}

    /** CLUSTER GETKEYSINSLOT in a database. */
    record ListKeys(int slot, NodeId node, int database, int count) implements MoveAction {}

    /** Actions by which keys travel. */
    sealed interface Travel extends MoveAction {
        NodeId target();

        List<byte[]> keys();
    }

    /**
     * MIGRATE of keys, sent to the source in a database; they get into the database of the same number.
     *
     * @param replace whether copies that the target has are overwritten
     * @param timeoutMillis of the source's conversation with the target
     */
    record MigrateKeys(
            int slot, NodeId node, NodeId target, int database, List<byte[]> keys, boolean replace, int timeoutMillis)
            implements Travel {
        public MigrateKeys {
            keys = List.copyOf(keys);
        }
    }

    /** All keys of a slot that the source has not marked yet change hands by {@link org.clusterarium.model.deployment.SlotRelay}. */
    record RelayKeys(int slot, NodeId node, NodeId target, List<byte[]> keys) implements Travel {
        public RelayKeys {
            keys = List.copyOf(keys);
        }
    }

    /** EXISTS, sent to the source, after a relay without an answer: if the slot was released, the answer is ASK. */
    record ProbeRelease(int slot, NodeId node, byte[] key) implements MoveAction {}

    /** Deletes copies at a target whose source has not released the slot. */
    record DropCopies(int slot, NodeId node, List<byte[]> keys) implements MoveAction {
        public DropCopies {
            keys = List.copyOf(keys);
        }
    }

    /** A question of no consequence to the target, after a MIGRATE that was not done in time: if it hangs, no other shall wait for it. */
    record Probe(int slot, NodeId node) implements MoveAction {}

    /**
     * CLUSTER SETSLOT NODE: first to the target, then to the source, then to the other masters.
     *
     * @param quietly whether the mark of the import is taken away in the same breath before: a target that is still importing raises its epoch
     *     if need be and tells every node ({@code cluster.c}, clusterCommand), and each of them looks through all slots; of a step only the first slot,
     *     and of a wave the last one, need that
     */
    record SetOwner(int slot, NodeId node, NodeId owner, boolean quietly) implements MoveAction {
        public SetOwner(int slot, NodeId node, NodeId owner) {
            this(slot, node, owner, false);
        }
    }
}
