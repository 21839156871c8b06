package org.clusterarium.model.migration;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.HashTags;

/** Names of the hashes in which the target stores the progress of each slot. Each one is in the slot that it describes, in database 0. */
public final class PositionKeys {
    public static final String PREFIX = "clusterarium:migration:";

    private static final byte[] PREFIX_BYTES = PREFIX.getBytes(StandardCharsets.US_ASCII);

    private PositionKeys() {}

    /** Returns the number of position keys. If neither side is a cluster, the key of slot 0 covers all keys. */
    public static int count(Layout one, Layout other) {
        return one.isCluster() || other.isCluster() ? HashSlot.COUNT : 1;
    }

    /** @param slot from 0 to 16383 */
    public static Key of(int slot) {
        return new Key(0, PREFIX + HashTags.of(slot));
    }

    /** Whether the name is that of a position key. These keys are never copied or compared. */
    public static boolean contains(byte[] name) {
        int length = PREFIX_BYTES.length;
        return name.length > length && Arrays.equals(name, 0, length, PREFIX_BYTES, 0, length);
    }
}
