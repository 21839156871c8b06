package org.clusterarium.model.topology;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An immutable set of hash slots. */
public final class SlotSet {
    private static final int MAX_CHARACTERS = 200_000;

    public static final SlotSet EMPTY = new SlotSet(new BitSet());
    public static final SlotSet ALL = of(new SlotRange(0, HashSlot.COUNT - 1));

    private final BitSet bits;
    /** Computed lazily and cached, because the same set is reported again and again. */
    private @Nullable List<SlotRange> ranges;
    /** Cached like {@link #ranges}. */
    private @Nullable String words;

    /** Computed when first asked for; 0 until then. */
    private int hash;
    /** The number of slots. It is computed when first asked for, and 0 until then. */
    private int size;

    private SlotSet(BitSet bits) {
        this.bits = bits;
    }

    public static SlotSet of(SlotRange... ranges) {
        return ofRanges(List.of(ranges));
    }

    /** @throws IllegalArgumentException for a slot outside 0 … 16383 */
    public static SlotSet ofSlots(Collection<Integer> slots) {
        BitSet bits = new BitSet(slots.isEmpty() ? 0 : HashSlot.COUNT);
        slots.forEach(slot -> bits.set(new SlotRange(slot, slot).first()));
        return new SlotSet(bits);
    }

    public static SlotSet ofRanges(Collection<SlotRange> ranges) {
        // grow only to the highest slot: every node's view holds the slots of all other nodes
        BitSet bits = new BitSet(0);
        ranges.forEach(range -> bits.set(range.first(), range.last() + 1));
        return new SlotSet(bits);
    }

    /** @throws IllegalArgumentException if a bit at or above 16384 is set */
    public static SlotSet ofBits(BitSet slots) {
        if (slots.length() > HashSlot.COUNT) {
            throw new IllegalArgumentException("Slot out of range: " + (slots.length() - 1));
        }
        return new SlotSet((BitSet) slots.clone());
    }

    /** The union of many sets. Unlike a chain of {@link #plus}, it does not copy the slots once for each set. */
    public static SlotSet union(Stream<SlotSet> sets) {
        BitSet union = new BitSet(0);
        sets.forEach(set -> union.or(set.bits));
        return new SlotSet(union);
    }

    /** The slots that are in at least two of the sets. */
    public static SlotSet inSeveral(Collection<SlotSet> sets) {
        BitSet seen = new BitSet(HashSlot.COUNT);
        SlotSet repeated = EMPTY;
        for (SlotSet set : sets) {
            if (seen.intersects(set.bits)) {
                repeated = repeated.plus(set.and(ofBits(seen)));
            }
            seen.or(set.bits);
        }
        return repeated;
    }

    public boolean contains(int slot) {
        return bits.get(slot);
    }

    public int size() {
        if (size == 0) {
            size = bits.cardinality();
        }
        return size;
    }

    public boolean isEmpty() {
        return bits.isEmpty();
    }

    /** The lowest slot, {@link HashSlot#COUNT} if there is none. */
    public int lowest() {
        int lowest = bits.nextSetBit(0);
        return lowest < 0 ? HashSlot.COUNT : lowest;
    }

    /** The slots in ascending order. */
    public IntStream stream() {
        return bits.stream();
    }

    /** The union. Set operations copy nothing for empty sets, because many nodes of a large cluster have no slots. */
    public SlotSet plus(SlotSet other) {
        if (other.isEmpty() || isEmpty()) {
            return isEmpty() ? other : this;
        }
        BitSet union = toBits();
        union.or(other.bits);
        return new SlotSet(union);
    }

    public SlotSet minus(SlotSet other) {
        if (other.isEmpty() || isEmpty()) {
            return this;
        }
        BitSet difference = toBits();
        difference.andNot(other.bits);
        return new SlotSet(difference);
    }

    /** The slots in both sets. Equal and disjoint sets are not copied: the ledger meets the slots of each shard once for each node that reports them. */
    public SlotSet and(SlotSet other) {
        if (equals(other)) {
            return this;
        }
        if (!bits.intersects(other.bits)) {
            return EMPTY;
        }
        BitSet intersection = toBits();
        intersection.and(other.bits);
        return new SlotSet(intersection);
    }

    /** A mutable copy. */
    public BitSet toBits() {
        return (BitSet) bits.clone();
    }

    /** Maximal runs in ascending order. */
    public List<SlotRange> ranges() {
        List<SlotRange> known = ranges;
        if (known == null) {
            List<SlotRange> found = new ArrayList<>();
            for (int first = bits.nextSetBit(0); first >= 0; ) {
                int end = bits.nextClearBit(first);
                found.add(new SlotRange(first, end - 1));
                first = bits.nextSetBit(end);
            }
            known = List.copyOf(found);
            ranges = known;
        }
        return known;
    }

    /** The ranges as they end a line of CLUSTER NODES, each behind a blank. */
    public String words() {
        String known = words;
        if (known == null) {
            StringBuilder text = new StringBuilder();
            ranges().forEach(range -> text.append(' ').append(range));
            known = text.toString();
            words = known;
        }
        return known;
    }

    /** Whether one of the slots is in the range. */
    public boolean intersects(SlotRange range) {
        int next = bits.nextSetBit(range.first());
        return next >= 0 && next <= range.last();
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof SlotSet set && bits.equals(set.bits);
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            hash = bits.hashCode();
        }
        return hash;
    }

    @Override
    public String toString() {
        return ranges().toString();
    }

    /**
     * Parses slots as a user types them: numbers and ranges, separated by commas or blanks, such as {@code 5, 100-200}.
     *
     * @throws IllegalArgumentException whose message is the word that cannot be read
     */
    public static SlotSet parse(String text) {
        List<SlotRange> ranges = new ArrayList<>();
        String bounded = text.length() > MAX_CHARACTERS ? text.substring(0, MAX_CHARACTERS) : text;
        for (String word : bounded.replace('–', '-').strip().split("[\\s,;，；]+")) {
            if (!word.isEmpty()) {
                ranges.add(range(word));
            }
        }
        return ofRanges(ranges);
    }

    private static SlotRange range(String word) {
        int dash = word.indexOf('-');
        int first = slot(word, dash < 0 ? word : word.substring(0, dash));
        int last = slot(word, dash < 0 ? word : word.substring(dash + 1));
        if (first > last) {
            throw new IllegalArgumentException(word);
        }
        return new SlotRange(first, last);
    }

    private static int slot(String word, String digits) {
        if (!digits.matches("[0-9]{1,5}") || Integer.parseInt(digits) >= HashSlot.COUNT) {
            throw new IllegalArgumentException(word);
        }
        return Integer.parseInt(digits);
    }
}
