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
    private static final int BUCKETS_PER_ID = 4;

    /** Maximum gossip variants per node that {@link #byVariant} can return. Usually there are two: as a master and as a replica. */
    public static final int MAX_VARIANTS = 3;

    private static final int RECENT_PER_NODE = 4;

    /** The hash table of ids, with linear probing. */
    private @Nullable NodeId[] ids = new @Nullable NodeId[64];

    private int[] numbers = new int[ids.length];
    private int size;
    private final BitSet scratch = new BitSet();
    /** The recent gossip entries, {@link #RECENT_PER_NODE} per node number. While a node fails, some report it as failed, some as suspected, and some as healthy. */
    private @Nullable GossipSubject[] recent = new @Nullable GossipSubject[RECENT_PER_NODE * ids.length];
    /** Which of a node's recent entries is overwritten next. */
    private int turn;

    /** The gossip variants, {@link #MAX_VARIANTS} + 1 entries per node number. */
    private @Nullable GossipSubject[] byVariant = new @Nullable GossipSubject[(MAX_VARIANTS + 1) * ids.length];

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
        int first = RECENT_PER_NODE * number;
        if (first >= recent.length) {
            recent = Arrays.copyOf(recent, RECENT_PER_NODE * ids.length);
        }
        for (int bucket = first; bucket < first + RECENT_PER_NODE; bucket++) {
            GossipSubject entry = recent[bucket];
            if (entry != null && entry.matches(id, address, flags)) {
                return entry;
            }
        }
        GossipSubject fresh = new GossipSubject(id, address, flags, number, this);
        recent[first + turn] = fresh;
        turn = (turn + 1) % RECENT_PER_NODE;
        return fresh;
    }

    /**
     * The variant number under which {@link #byVariant} finds this gossip entry; assigns one if it is new.
     *
     * @return 1 … {@link #MAX_VARIANTS}; 0 if the node has too many variants already
     */
    public int variant(GossipSubject entry) {
        int first = (MAX_VARIANTS + 1) * entry.number();
        if (first >= byVariant.length) {
            byVariant = Arrays.copyOf(byVariant, (MAX_VARIANTS + 1) * ids.length);
        }
        for (int variant = 1; variant <= MAX_VARIANTS; variant++) {
            GossipSubject known = byVariant[first + variant];
            if (known == null) {
                byVariant[first + variant] = entry;
                return variant;
            }
            if (known == entry || known.matches(entry.id(), entry.address(), entry.flags())) {
                return variant;
            }
        }
        return 0;
    }

    /** The gossip entry with this node number and the variant number from {@link #variant}. */
    public GossipSubject byVariant(int number, int variant) {
        return Objects.requireNonNull(byVariant[(MAX_VARIANTS + 1) * number + variant]);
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
    public int find(GossipSubject entry) {
        return entry.isNumberedBy(this) ? entry.number() : find(entry.id());
    }

    /** How many nodes have a number. */
    public int size() {
        return size;
    }

    /** The number of a node, -1 if it has none yet. */
    public int find(NodeId id) {
        int bucket = bucket(id);
        return ids[bucket] == null ? -1 : numbers[bucket];
    }

    /** The number of a node, which gets the next one if it has none yet. */
    public int of(NodeId id) {
        int bucket = bucket(id);
        if (ids[bucket] == null) {
            ids[bucket] = id;
            numbers[bucket] = size++;
            if (BUCKETS_PER_ID * size > ids.length) {
                grow();
                return size - 1;
            }
        }
        return numbers[bucket];
    }

    /** The interned id of a node that has a number. Thousands of nodes that know each other then share one object per id. */
    public NodeId shared(NodeId id) {
        return Objects.requireNonNull(ids[bucket(id)]);
    }

    private int bucket(NodeId id) {
        int bucket = id.hashCode() & ids.length - 1;
        for (NodeId there = ids[bucket]; there != null && !there.equals(id); there = ids[bucket]) {
            bucket = bucket + 1 & ids.length - 1;
        }
        return bucket;
    }

    private void grow() {
        @Nullable NodeId[] oldIds = ids;
        int[] oldNumbers = numbers;
        ids = new @Nullable NodeId[2 * oldIds.length];
        numbers = new int[ids.length];
        for (int i = 0; i < oldIds.length; i++) {
            NodeId id = oldIds[i];
            if (id != null) {
                int bucket = bucket(id);
                ids[bucket] = id;
                numbers[bucket] = oldNumbers[i];
            }
        }
    }
}
