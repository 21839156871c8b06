package org.clusterarium.model.operation;

import java.util.Optional;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.NodeId;

/** How far a move of a slot has come, judged by what source and target say of themselves. A mark is the state MIGRATING at the source, or IMPORTING at the target. */
public enum SlotSituation {
    /** The source owns the slot, and nothing is marked. */
    FRESH,
    /** The source owns it and only the target is marked: a relay was interrupted, which copies keys before it deletes them. Unless the source has lost its mark, all keys that the target has are such copies. */
    COPYING,
    /** The source owns it and has a mark: keys may lie on both. */
    OPEN,
    /**
     * All keys have arrived, and the target got SETSLOT NODE but the source did not. Either both claim the slot, or the source has learned the owner by the bus.
     * Gossip does not clear the MIGRATING mark of the source; only SETSLOT does ({@code cluster.c}, clusterUpdateSlotsConfigWith).
     */
    TARGET_TOLD,
    /** The target owns it, the source knows, and nothing is marked. */
    MOVED,
    /** The target still needs SETSLOT NODE: either no known node claims the slot, or the target claims it and is still importing. */
    SOURCE_TOLD,
    /** A third node owns it. */
    ELSEWHERE;

    /**
     * @param source the source as it describes itself
     * @param target the target as it describes itself
     * @param other an owner that is neither of them, if any is known
     */
    public static SlotSituation of(int slot, ClusterNode source, ClusterNode target, Optional<NodeId> other) {
        boolean sourceOwns = source.slots().contains(slot);
        boolean targetOwns = target.slots().contains(slot);
        if (targetOwns) {
            if (isOpen(slot, target)) {
                return SOURCE_TOLD;
            }
            return sourceOwns || isOpen(slot, source) ? TARGET_TOLD : MOVED;
        }
        if (sourceOwns) {
            return isOpen(slot, source) ? OPEN : isOpen(slot, target) ? COPYING : FRESH;
        }
        return other.isPresent() ? ELSEWHERE : SOURCE_TOLD;
    }

    private static boolean isOpen(int slot, ClusterNode node) {
        for (OpenSlot open : node.openSlots()) {
            if (open.slot() == slot) {
                return true;
            }
        }
        return false;
    }
}
