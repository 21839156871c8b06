package org.clusterarium.model.keyspace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The number and memory of keys that share a property, such as a type, prefix or slot.
 *
 * @param name of the shared property
 * @param bytes that the keys use on their servers
 */
public record KeyGroup(String name, long keys, long bytes) {
    /** The largest first. */
    public static final Comparator<KeyGroup> BY_MEMORY =
            Comparator.comparingLong(KeyGroup::bytes).reversed().thenComparing(KeyGroup::name);

    /** Returns the total of the groups as one group. */
    static KeyGroup sum(String name, Iterable<KeyGroup> groups) {
        long keys = 0;
        long bytes = 0;
        for (KeyGroup group : groups) {
            keys += group.keys;
            bytes += group.bytes;
        }
        return new KeyGroup(name, keys, bytes);
    }

    /**
     * Returns the growth of each group since an earlier list, matched by name; negative if it shrank. A missing group counts as empty.
     *
     * @return the groups that differ, the largest growth first
     */
    public static List<KeyGroup> growth(List<KeyGroup> before, List<KeyGroup> now) {
        Map<String, KeyGroup> left = new HashMap<>();
        before.forEach(group -> left.put(group.name(), group));
        List<KeyGroup> growth = new ArrayList<>();
        for (KeyGroup group : now) {
            growth.add(group.minus(left.remove(group.name())));
        }
        left.values().forEach(gone -> growth.add(new KeyGroup(gone.name, 0, 0).minus(gone)));
        growth.removeIf(group -> group.keys == 0 && group.bytes == 0);
        growth.sort(BY_MEMORY);
        return growth;
    }

    /**
     * Merges into its parent each group that the other report may have omitted as too small.
     *
     * @param others names of the groups of the other report
     * @param maxUnlistedBytes the largest size in bytes that the other report does not list
     */
    static List<KeyGroup> folded(List<KeyGroup> groups, Set<String> others, long maxUnlistedBytes) {
        Map<String, KeyGroup> folded = new LinkedHashMap<>();
        for (KeyGroup group : groups) {
            String name = group.name;
            while (!name.isEmpty() && !others.contains(name) && group.bytes <= maxUnlistedBytes) {
                name = NamePrefix.parent(name);
            }
            folded.merge(
                    name,
                    new KeyGroup(name, group.keys, group.bytes),
                    (one, other) -> new KeyGroup(one.name, one.keys + other.keys, one.bytes + other.bytes));
        }
        return List.copyOf(folded.values());
    }

    private KeyGroup minus(@Nullable KeyGroup other) {
        return other == null ? this : new KeyGroup(name, keys - other.keys, bytes - other.bytes);
    }
}
