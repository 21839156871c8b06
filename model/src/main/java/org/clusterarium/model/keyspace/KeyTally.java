package org.clusterarium.model.keyspace;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.topology.HashSlot;

/** Sums up keys in bounded memory. Each thread has its own tally, and they are merged at the end. Not thread-safe. */
public final class KeyTally {
    /** How many of the largest keys of each type are kept. */
    private static final int LARGEST = 10;

    private static final int TYPES = KeyType.values().length;
    private static final int LIFETIMES = Lifetime.values().length;
    private static final int SIZES = Long.SIZE;

    /** The sums by type, lifetime and the number of bits of the size. */
    private final Sums kinds = new Sums(TYPES * LIFETIMES * SIZES);

    private final Sums slots = new Sums(HashSlot.COUNT);
    private final PrefixTable prefixes = new PrefixTable();
    private final List<List<LargeKey>> largest = IntStream.range(0, TYPES)
            .<List<LargeKey>>mapToObj(type -> new ArrayList<>())
            .toList();
    /** The size, per type, that a key must exceed to be among the largest. */
    private final long[] limits = new long[TYPES];

    /** Key counts and bytes, interleaved so that both values of a group share a cache line. */
    private record Sums(long[] both) {
        Sums(int groups) {
            this(new long[2 * groups]);
        }

        void add(int group, long bytes) {
            both[2 * group]++;
            both[2 * group + 1] += bytes;
        }

        void add(Sums other) {
            for (int i = 0; i < both.length; i++) {
                both[i] += other.both[i];
            }
        }

        KeyGroup group(int group, String name) {
            return new KeyGroup(name, both[2 * group], both[2 * group + 1]);
        }
    }

    /** Adds keys. */
    public void add(KeyBatch batch) {
        int from = KeyBatch.FIRST;
        for (int key = 0; key < batch.keys; key++) {
            int to = batch.ends[key];
            long bytes = batch.bytes[key];
            int type = batch.type(key);
            int slot = HashSlot.of(batch.names, from, to);
            int lifetime = Lifetime.of(batch.lifetimes[key]).ordinal();
            kinds.add((type * LIFETIMES + lifetime) * SIZES + bits(bytes), bytes);
            slots.add(slot, bytes);
            prefixes.add(batch.names, from, to, bytes);
            if (bytes > limits[type]) {
                String name = new String(batch.names, from, to - from, StandardCharsets.UTF_8);
                addLarge(new LargeKey(KeyType.of(type), name, batch.database(key), slot, bytes, batch.elements[key]));
            }
            from = to;
        }
    }

    private void addLarge(LargeKey key) {
        int type = key.type().ordinal();
        List<LargeKey> keys = largest.get(type);
        keys.add(key);
        keys.sort(Comparator.comparingLong(LargeKey::bytes).reversed());
        if (keys.size() > LARGEST) {
            keys.removeLast();
        }
        limits[type] = keys.size() == LARGEST ? keys.getLast().bytes() : 0;
    }

    /** Merges another tally into this one. */
    public void add(KeyTally other) {
        kinds.add(other.kinds);
        slots.add(other.slots);
        prefixes.add(other.prefixes);
        other.largest.forEach(keys -> keys.forEach(this::addLarge));
    }

    /** The result. Nothing can be added afterwards. */
    public KeyReport report() {
        KeyGroup all = kinds("", kind -> true);
        List<KeyGroup> byType = groups(KeyType.values(), type -> kind -> kind / SIZES / LIFETIMES == type.ordinal());
        List<KeyGroup> bySize = groups(SizeClass.values(), size -> kind -> size.has(kind % SIZES));
        List<KeyGroup> byLifetime =
                groups(Lifetime.values(), lifetime -> kind -> kind / SIZES % LIFETIMES == lifetime.ordinal());
        List<KeyGroup> bySlot = IntStream.range(0, HashSlot.COUNT)
                .mapToObj(slot -> slots.group(slot, Integer.toString(slot)))
                .filter(slot -> slot.keys() > 0)
                .toList();
        return new KeyReport(
                all,
                byType,
                prefixes.groups(all.bytes() / KeyReport.SMALLEST_PREFIX),
                bySize,
                byLifetime,
                bySlot,
                largest.stream().flatMap(List::stream).toList());
    }

    private static int bits(long bytes) {
        return Long.SIZE - Long.numberOfLeadingZeros(bytes);
    }

    private <E extends Enum<E>> List<KeyGroup> groups(E[] names, Function<E, IntPredicate> isOf) {
        return Stream.of(names)
                .map(name -> kinds(name.name(), isOf.apply(name)))
                .filter(group -> group.keys() > 0)
                .toList();
    }

    private KeyGroup kinds(String name, IntPredicate wanted) {
        return KeyGroup.sum(
                name,
                IntStream.range(0, TYPES * LIFETIMES * SIZES)
                        .filter(wanted)
                        .mapToObj(kind -> kinds.group(kind, ""))
                        .toList());
    }
}
