package org.clusterarium.model.migration;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.clusterarium.model.topology.HashSlot;

/** Names of the hashes in which the target stores how far each slot is. Each one is in the slot that it describes, in database 0. */
public final class PositionKeys {
    public static final String PREFIX = "clusterarium:migration:";

    private static final byte[] PREFIX_BYTES = PREFIX.getBytes(StandardCharsets.US_ASCII);
    private static final int[] TAGS = tags();

    private PositionKeys() {}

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

    /** How many there are. Without a cluster on either side, that of slot 0 stands for all keys. */
    public static int count(Layout one, Layout other) {
        return one.isCluster() || other.isCluster() ? HashSlot.COUNT : 1;
    }

    /** @param slot from 0 to 16383 */
    public static Key of(int slot) {
        return new Key(0, PREFIX + "{" + TAGS[slot] + "}");
    }

    /** These keys are never copied or compared. */
    public static boolean contains(byte[] name) {
        int length = PREFIX_BYTES.length;
        return name.length > length && Arrays.equals(name, 0, length, PREFIX_BYTES, 0, length);
    }
}
