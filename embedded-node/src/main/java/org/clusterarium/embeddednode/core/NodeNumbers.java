package org.clusterarium.embeddednode.core;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import org.clusterarium.embeddednode.protocol.bus.BusAddress;
import org.clusterarium.embeddednode.protocol.bus.GossipSubject;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * Assigns numbers to node ids, from 0 in order of first appearance, and interns data about the nodes. Tables indexed by number take little memory.
 * All nodes of a simulation share one instance, so that look-ups hit the CPU cache. Not thread-safe.
 */
public final class NodeNumbers {
    /** Minimum ratio of buckets to ids. With three quarters empty, nearly every look-up reads only one. */
    private static final int ROOM = 4;

    /** Maximum gossip variants per node that {@link #worded} can return. Usually there are two: as a master and as a replica. */
    public static final int WORDINGS = 3;

    private static final int OPINIONS = 4;

    /** The hash table of ids, with linear probing. */
    private @Nullable NodeId[] ids = new @Nullable NodeId[64];

    private int[] numbers = new int[ids.length];
    private int size;
    private final BitSet scratch = new BitSet();
    /** The recent gossip entries, {@link #OPINIONS} per node number. While a node fails, some report it as failed, some as suspected, and some as healthy. */
    private @Nullable GossipSubject[] lately = new @Nullable GossipSubject[OPINIONS * ids.length];
    /** Which of a node's recent entries is overwritten next. */
    private int turn;

    /** The gossip variants, {@link #WORDINGS} + 1 entries per node number. */
    private @Nullable GossipSubject[] worded = new @Nullable GossipSubject[(WORDINGS + 1) * ids.length];

    /** By node number: its {@link #reporter} number plus one, or 0 if it has none. */
    private int[] reporters = new int[ids.length];

    private int reporterCount;

    private @Nullable SlotSet[] slots = new @Nullable SlotSet[ids.length];

    /** A cleared set for temporary use. All nodes of a simulation share it, so that it stays in the CPU cache. */
    public BitSet scratch() {
        scratch.clear();
        return scratch;
    }

    /**
     * The interned gossip entry for a node: all senders with the same view share one object, which stays in the CPU cache.
     *
     * @param number the node's number
     * @param flags the node's flags in the sender's view
     */
    public GossipSubject subject(int number, NodeId id, BusAddress address, int flags) {
        int first = OPINIONS * number;
        if (first >= lately.length) {
            lately = Arrays.copyOf(lately, OPINIONS * ids.length);
        }
        for (int place = first; place < first + OPINIONS; place++) {
            GossipSubject said = lately[place];
            if (said != null && said.says(id, address, flags)) {
                return said;
            }
        }
        GossipSubject fresh = new GossipSubject(id, address, flags, number, this);
        lately[first + turn] = fresh;
        turn = (turn + 1) % OPINIONS;
        return fresh;
    }

    /**
     * The variant number under which {@link #worded} finds this gossip entry; assigns one if it is new.
     *
     * @return 1 … {@link #WORDINGS}; 0 if the node has too many variants already
     */
    public int wording(GossipSubject said) {
        int first = (WORDINGS + 1) * said.number();
        if (first >= worded.length) {
            worded = Arrays.copyOf(worded, (WORDINGS + 1) * ids.length);
        }
        for (int wording = 1; wording <= WORDINGS; wording++) {
            GossipSubject known = worded[first + wording];
            if (known == null) {
                worded[first + wording] = said;
                return wording;
            }
            if (known == said || known.says(said.id(), said.address(), said.flags())) {
                return wording;
            }
        }
        return 0;
    }

    /** The gossip entry with this node number and the variant number from {@link #wording}. */
    public GossipSubject worded(int number, int wording) {
        return Objects.requireNonNull(worded[(WORDINGS + 1) * number + wording]);
    }

    /**
     * Interns the slots of a master: all nodes with the same view share one object, because copies would fill the memory of a large simulation.
     *
     * @param number the master's number
     */
    public SlotSet slots(int number, SlotSet same) {
        if (number >= slots.length) {
            slots = Arrays.copyOf(slots, ids.length);
        }
        SlotSet known = slots[number];
        if (known == null || !known.equals(same)) {
            known = same;
            slots[number] = same;
        }
        return known;
    }

    /**
     * A second number, from 0 in order of first use, for nodes that report failures. Only masters do, so tables indexed by it are half the size.
     *
     * @param number a node's number; a negative one is returned unchanged
     */
    public int reporter(int number) {
        if (number < 0) {
            return number;
        }
        if (number >= reporters.length) {
            reporters = Arrays.copyOf(reporters, ids.length);
        }
        if (reporters[number] == 0) {
            reporters[number] = ++reporterCount;
        }
        return reporters[number] - 1;
    }

    /** The number of a node in gossip, -1 if it has none yet. */
    public int find(GossipSubject said) {
        return said.isNumberedBy(this) ? said.number() : find(said.id());
    }

    /** How many nodes have a number. */
    public int size() {
        return size;
    }

    /** The number of a node, -1 if it has none yet. */
    public int find(NodeId id) {
        int place = place(id);
        return ids[place] == null ? -1 : numbers[place];
    }

    /** The number of a node, which gets the next one if it has none yet. */
    public int of(NodeId id) {
        int place = place(id);
        if (ids[place] == null) {
            ids[place] = id;
            numbers[place] = size++;
            if (ROOM * size > ids.length) {
                grow();
                return size - 1;
            }
        }
        return numbers[place];
    }

    /** The interned id of a node that has a number. Thousands of nodes that know each other then share one object per id. */
    public NodeId shared(NodeId id) {
        return Objects.requireNonNull(ids[place(id)]);
    }

    private int place(NodeId id) {
        int place = id.hashCode() & ids.length - 1;
        for (NodeId there = ids[place]; there != null && !there.equals(id); there = ids[place]) {
            place = place + 1 & ids.length - 1;
        }
        return place;
    }

    private void grow() {
        @Nullable NodeId[] oldIds = ids;
        int[] oldNumbers = numbers;
        ids = new @Nullable NodeId[2 * oldIds.length];
        numbers = new int[ids.length];
        for (int i = 0; i < oldIds.length; i++) {
            NodeId id = oldIds[i];
            if (id != null) {
                int place = place(id);
                ids[place] = id;
                numbers[place] = oldNumbers[i];
            }
        }
    }
}
