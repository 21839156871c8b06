package org.clusterarium.embeddednode.data.keyspace;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.clusterarium.model.topology.HashSlot;
import org.jspecify.annotations.Nullable;

/** The keys of each hash slot, as linked lists whose links are in the entries (slotToKey* of cluster.c). */
final class SlotIndex {
    /** Shared by all empty indexes and never written to; this saves memory when thousands of simulated nodes have no keys. */
    private static final Entry.@Nullable Slotted[] NO_HEADS = new Entry.@Nullable Slotted[HashSlot.COUNT];

    private static final int[] NO_COUNTS = new int[HashSlot.COUNT];

    private Entry.@Nullable Slotted[] heads = NO_HEADS;
    private int[] counts = NO_COUNTS;

    int count(int slot) {
        return counts[slot];
    }

    void add(Entry.Slotted entry) {
        if (counts == NO_COUNTS) {
            heads = new Entry.@Nullable Slotted[HashSlot.COUNT];
            counts = new int[HashSlot.COUNT];
        }
        int slot = HashSlot.of(entry.key);
        Entry.Slotted head = heads[slot];
        entry.nextInSlot = head;
        if (head != null) {
            head.previousInSlot = entry;
        }
        heads[slot] = entry;
        counts[slot]++;
    }

    void remove(Entry.Slotted entry) {
        int slot = HashSlot.of(entry.key);
        Entry.Slotted previous = entry.previousInSlot;
        Entry.Slotted next = entry.nextInSlot;
        if (previous == null) {
            heads[slot] = next;
        } else {
            previous.nextInSlot = next;
        }
        if (next != null) {
            next.previousInSlot = previous;
        }
        entry.previousInSlot = null;
        entry.nextInSlot = null;
        counts[slot]--;
    }

    List<byte[]> keys(int slot, int max) {
        List<byte[]> keys = new ArrayList<>(Math.min(max, counts[slot]));
        for (Entry.Slotted at = heads[slot]; at != null && keys.size() < max; at = at.nextInSlot) {
            keys.add(at.key);
        }
        return keys;
    }

    void forEach(int slot, Consumer<Entry> visitor) {
        for (Entry.Slotted at = heads[slot]; at != null; at = at.nextInSlot) {
            visitor.accept(at);
        }
    }

    void clear() {
        heads = NO_HEADS;
        counts = NO_COUNTS;
    }
}
