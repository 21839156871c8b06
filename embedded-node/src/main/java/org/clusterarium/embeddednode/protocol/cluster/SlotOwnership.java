package org.clusterarium.embeddednode.protocol.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** Applies slot claims to the owner table: the claim with the larger epoch wins ({@code clusterUpdateSlotsConfigWith}). */
final class SlotOwnership {
    private final ClusterState state;
    private final Roles roles;
    private final BusSender sender;

    SlotOwnership(ClusterState state, Roles roles, BusSender sender) {
        this.state = state;
        this.roles = roles;
        this.sender = sender;
    }

    /** Assigns the slots that a master claims with a sufficient epoch. If we lose slots, deletes their keys or becomes a replica of the claimant. */
    void apply(KnownNode claimant, long epoch, SlotSet claimed) {
        KnownNode myself = state.myself;
        if (claimant.equals(myself)) {
            return;
        }
        @Nullable KnownNode shardMaster = myself.isMaster() ? myself : myself.master;
        List<Integer> lostWithKeys = new ArrayList<>();
        int lostByShard = 0;
        BitSet claims = claimed.toBits();
        BitSet newlyClaimed = newClaims(claimant, claimed);
        BitSet taken = new BitSet();
        for (int slot = newlyClaimed.nextSetBit(0); slot >= 0; slot = newlyClaimed.nextSetBit(slot + 1)) {
            if (!mayTake(claimant, epoch, slot)) {
                continue;
            }
            KnownNode former = state.owner(slot);
            if (myself.equals(former) && state.env.keyspace().countKeysInSlot(slot) > 0) {
                lostWithKeys.add(slot);
            }
            lostByShard += former != null && former.equals(shardMaster) ? 1 : 0;
            taken.set(slot);
        }
        if (!taken.isEmpty()) {
            state.assign(taken, claimant);
            state.todo.saveDurablyInRound();
            state.todo.updateState = true;
        }
        if (!lostWithKeys.isEmpty()) {
            state.todo.saveDurably();
        }
        markUnclaimed(claimant, claims);
        boolean lostEverything = lostByShard > 0 && shardMaster != null && shardMaster.slotCount() == 0;
        boolean mayFollow =
                state.config(Directives.CLUSTER_ALLOW_REPLICA_MIGRATION) || claims.cardinality() == lostByShard;
        if (lostEverything && mayFollow) {
            roles.reconfigure(claimant);
        } else if (!followMasterOfMaster()) {
            lostWithKeys.forEach(slot -> LostSlotKeys.delete(state, slot));
        }
    }

    /** The claimed slots that the claimant does not own yet. During resharding a message claims thousands of slots, but only a few are new. */
    private static BitSet newClaims(KnownNode claimant, SlotSet claimed) {
        return claimed.minus(claimant.slots()).toBits();
    }

    private boolean mayTake(KnownNode claimant, long epoch, int slot) {
        KnownNode owner = state.owner(slot);
        if (claimant.equals(owner) || !state.importing.isEmpty() && state.importing.containsKey(slot)) {
            return false;
        }
        return owner == null || state.isUnclaimed(slot) || owner.configEpoch < epoch;
    }

    /** Marks the slots that their owner no longer claims, so that any master may take them. They keep their owner meanwhile, so clients are not refused. */
    private void markUnclaimed(KnownNode claimant, BitSet claims) {
        BitSet givenUp = claimant.slots().toBits();
        givenUp.andNot(claims);
        givenUp.stream().forEach(state::ownerStoppedClaiming);
    }

    /** If our master has become a replica of another node, follows that node and returns true. */
    private boolean followMasterOfMaster() {
        KnownNode master = state.myself.master;
        KnownNode above = master == null ? null : master.master;
        if (above == null || above.equals(state.myself)) {
            return false;
        }
        roles.reconfigure(above);
        return true;
    }

    /** Sends an UPDATE to a node that claims slots whose owner has a larger epoch; at most one per message. */
    void correct(KnownNode claimant, long epoch, SlotSet claimed) {
        BitSet claims = newClaims(claimant, claimed);
        for (int slot = claims.nextSetBit(0); slot >= 0; slot = claims.nextSetBit(slot + 1)) {
            KnownNode owner = state.owner(slot);
            if (owner != null && !owner.equals(claimant) && !state.isUnclaimed(slot) && owner.configEpoch > epoch) {
                sender.update(claimant, owner);
                return;
            }
        }
    }
}
