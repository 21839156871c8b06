package org.clusterarium.model.topology;

import java.nio.charset.StandardCharsets;

/** A hash tag for each slot, for keys that must lie in a certain slot. */
public final class HashTags {
    private static final int[] TAGS = tags();

    private HashTags() {}

    private static int[] tags() {
        int[] tags = new int[HashSlot.COUNT];
        int missing = HashSlot.COUNT;
        for (int tag = 1; missing > 0; tag++) {
            int slot = HashSlot.of(Integer.toString(tag).getBytes(StandardCharsets.US_ASCII));
            if (tags[slot] == 0) {
                tags[slot] = tag;
                missing--;
            }
        }
        return tags;
    }

    /**
     * A hash tag for this slot: the smallest positive number that hashes to it, in braces, such as <code>{3560}</code> for slot 0.
     *
     * @param slot from 0 to 16383
     */
    public static String of(int slot) {
        return "{" + TAGS[slot] + "}";
    }
}
