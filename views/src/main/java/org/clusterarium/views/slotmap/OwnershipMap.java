package org.clusterarium.views.slotmap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.RivalOwners;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.scene.Refusal;

/** The owner and the state of each of the 16384 slots. Immutable; two are equal when they give the same map. */
public final class OwnershipMap {
    private static final byte NO_NODE = -1;

    /** An owner as far as the map is concerned. */
    record Owner(NodeId id, int shard, boolean down) {}

    /** Slots in a row with the same owner and state. */
    public record Run(int first, int last, Optional<NodeId> owner, SlotState state) {
        public int size() {
            return last - first + 1;
        }
    }

    private final List<Owner> owners;
    private final short[] ownerOf;
    private final byte[] stateOf;
    private final short[] peerOf;
    private final int served;
    private final boolean hasUnserved;

    private OwnershipMap(List<Owner> owners, short[] ownerOf, byte[] stateOf, short[] peerOf) {
        this.owners = List.copyOf(owners);
        this.ownerOf = ownerOf;
        this.stateOf = stateOf;
        this.peerOf = peerOf;
        served = countServed();
        hasUnserved = served
                        + IntStream.range(0, HashSlot.COUNT)
                                .filter(slot -> state(slot) == SlotState.UNKNOWN)
                                .count()
                < HashSlot.COUNT;
    }

    /** @param shards shard number of a node, -1 for none */
    public static OwnershipMap of(DeploymentSnapshot snapshot, List<Finding> findings, ToIntFunction<NodeId> shards) {
        Map<NodeId, Refusal> refusals = Refusal.at(snapshot, findings);
        List<ClusterNode> nodes =
                RivalOwners.of(snapshot).shown(snapshot.topology()).nodes();
        List<Owner> owners = new ArrayList<>();
        short[] ownerOf = new short[HashSlot.COUNT];
        byte[] stateOf = new byte[HashSlot.COUNT];
        short[] peerOf = new short[HashSlot.COUNT];
        Arrays.fill(ownerOf, NO_NODE);
        Arrays.fill(peerOf, NO_NODE);
        Arrays.fill(stateOf, (byte) SlotState.HOLE.ordinal());
        SlotSet unread = snapshot.unreadSlots();
        for (ClusterNode node : nodes) {
            boolean isDown = node.slots().and(unread).isEmpty() && isDown(snapshot, node);
            owners.add(new Owner(node.id(), shards.applyAsInt(node.id()), isDown));
        }
        for (int i = 0; i < nodes.size(); i++) {
            short index = (short) i;
            Refusal refusal = refusals.get(owners.get(i).id());
            SlotState ifUp = refusal != null && refusal.hitsAllSlots() ? SlotState.REFUSING : SlotState.SERVED;
            SlotState state = owners.get(i).down() ? SlotState.DOWN : ifUp;
            nodes.get(i).slots().stream().forEach(slot -> {
                boolean taken = ownerOf[slot] != NO_NODE;
                stateOf[slot] = (byte)
                        (taken ? SlotState.CONFLICT : unread.contains(slot) ? SlotState.UNKNOWN : state).ordinal();
                if (taken) {
                    peerOf[slot] = index;
                } else {
                    ownerOf[slot] = index;
                }
            });
        }
        markOpen(nodes, owners, ownerOf, stateOf, peerOf);
        return new OwnershipMap(owners, ownerOf, stateOf, peerOf);
    }

    private static void markOpen(
            List<ClusterNode> nodes, List<Owner> owners, short[] ownerOf, byte[] stateOf, short[] peerOf) {
        for (int i = 0; i < nodes.size(); i++) {
            for (OpenSlot open : nodes.get(i).openSlots()) {
                int slot = open.slot();
                if (stateOf[slot] != SlotState.CONFLICT.ordinal()) {
                    stateOf[slot] = (byte) SlotState.OPEN.ordinal();
                }
                boolean importing = open.direction() == OpenSlot.Direction.IMPORTING;
                int peer = importing ? i : indexOf(owners, open.peer());
                if (peer >= 0 && peer != ownerOf[slot]) {
                    peerOf[slot] = (short) peer;
                }
            }
        }
    }

    private static int indexOf(List<Owner> owners, NodeId id) {
        for (int i = 0; i < owners.size(); i++) {
            if (owners.get(i).id().equals(id)) {
                return i;
            }
        }
        return NO_NODE;
    }

    private static boolean isDown(DeploymentSnapshot snapshot, ClusterNode node) {
        NodeStatus status = snapshot.nodes().get(node.id());
        boolean silent = status != null && (status.process() == ProcessState.KILLED || !status.reachable());
        // a living master refuses all commands while its cluster_state is fail
        boolean refuses = !snapshot.health().equals(ClusterHealth.UNKNOWN)
                && !node.slots().isEmpty()
                && snapshot.health().coveredSlots().and(node.slots()).isEmpty();
        return silent || refuses || node.has(NodeFlag.FAIL) || node.has(NodeFlag.PFAIL);
    }

    /** Whether any node is known: before that, slots without an owner mean nothing. */
    boolean isKnown() {
        return !owners.isEmpty();
    }

    public SlotState state(int slot) {
        return SlotState.values()[stateOf[slot]];
    }

    public Optional<NodeId> owner(int slot) {
        return ownerOf[slot] == NO_NODE
                ? Optional.empty()
                : Optional.of(owners.get(ownerOf[slot]).id());
    }

    /** The other end of an open (migrating or importing) slot, or the second owner of a slot that two nodes claim. */
    public Optional<NodeId> peer(int slot) {
        return peerOf[slot] == NO_NODE
                ? Optional.empty()
                : Optional.of(owners.get(peerOf[slot]).id());
    }

    /** Shard number of the owner, -1 for none. */
    int shard(int slot) {
        return ownerOf[slot] == NO_NODE ? NO_NODE : owners.get(ownerOf[slot]).shard();
    }

    /** Shard number of the other end, -1 for none. */
    int peerShard(int slot) {
        return peerOf[slot] == NO_NODE ? NO_NODE : owners.get(peerOf[slot]).shard();
    }

    /** The number of slots that a running node serves, including open slots and slots with two owners. */
    public int served() {
        return served;
    }

    /** Whether some slots are known not to be served. */
    boolean hasUnservedSlots() {
        return hasUnserved;
    }

    private int countServed() {
        int count = 0;
        for (int slot = 0; slot < stateOf.length; slot++) {
            // a move does not make a slot available
            boolean isServed = state(slot) == SlotState.OPEN
                    ? ownerOf[slot] != NO_NODE && !owners.get(ownerOf[slot]).down()
                    : state(slot) != SlotState.HOLE
                            && state(slot) != SlotState.DOWN
                            && state(slot) != SlotState.UNKNOWN;
            if (isServed) {
                count++;
            }
        }
        return count;
    }

    /** Maximal runs of the same owner and state, in slot order; together they are all 16384 slots. */
    public List<Run> runs() {
        List<Run> runs = new ArrayList<>();
        int first = 0;
        for (int slot = 1; slot <= HashSlot.COUNT; slot++) {
            if (slot == HashSlot.COUNT || ownerOf[slot] != ownerOf[first] || stateOf[slot] != stateOf[first]) {
                runs.add(new Run(first, slot - 1, owner(first), state(first)));
                first = slot;
            }
        }
        return runs;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OwnershipMap that
                && owners.equals(that.owners)
                && Arrays.equals(ownerOf, that.ownerOf)
                && Arrays.equals(stateOf, that.stateOf)
                && Arrays.equals(peerOf, that.peerOf);
    }

    @Override
    public int hashCode() {
        return 31 * owners.hashCode() + Arrays.hashCode(ownerOf);
    }
}
