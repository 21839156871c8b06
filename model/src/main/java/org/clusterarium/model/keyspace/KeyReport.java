package org.clusterarium.model.keyspace;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Key counts and memory of some servers, grouped by type, prefix, size, lifetime and slot. All sums are exact; sizes are estimates of MEMORY USAGE. Each key is in
 * one group of each list, and groups without keys are left out.
 *
 * @param all keys together
 * @param types named as {@link KeyType}
 * @param prefixes the largest first. A star stands for an id. Prefixes with less than 0.1% of the memory are merged into their parent, and finally into the group
 *     with the empty name
 * @param sizes named as {@link SizeClass}
 * @param lifetimes named as {@link Lifetime}
 * @param slots by number
 * @param largest some keys of each type, the largest first
 */
public record KeyReport(
        KeyGroup all,
        List<KeyGroup> types,
        List<KeyGroup> prefixes,
        List<KeyGroup> sizes,
        List<KeyGroup> lifetimes,
        List<KeyGroup> slots,
        List<LargeKey> largest) {
    /** A prefix gets its own group if it has at least 1/1,000 of the memory. */
    static final int SMALLEST_PREFIX = 1_000;

    /** A slot is worth moving if it has at least 1/20 of the memory. */
    private static final int HEAVY_SLOT = 20;

    /** Returns the growth of each prefix since an earlier report. A prefix that only one report lists is added to its parent, unless it has grown. */
    public List<KeyGroup> prefixGrowth(KeyReport before) {
        return KeyGroup.growth(
                KeyGroup.folded(before.prefixes, names(prefixes), minListedBytes()),
                KeyGroup.folded(prefixes, names(before.prefixes), before.minListedBytes()));
    }

    /** Returns those of the largest keys that are in this slot. */
    public List<LargeKey> largestIn(String slot) {
        return largest.stream()
                .filter(key -> Integer.toString(key.slot()).equals(slot))
                .toList();
    }

    /** The slot with most data, if that is much more than others have. */
    public Optional<KeyGroup> heavySlot() {
        return slots.stream()
                .max(Comparator.comparingLong(KeyGroup::bytes))
                .filter(slot -> HEAVY_SLOT * slot.bytes() >= all.bytes() && slots.size() > HEAVY_SLOT);
    }

    private long minListedBytes() {
        return all.bytes() / SMALLEST_PREFIX + 1;
    }

    private static Set<String> names(List<KeyGroup> groups) {
        return groups.stream().map(KeyGroup::name).collect(Collectors.toSet());
    }
}
