package org.clusterarium.model.operation;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Detects a node that replies OK to commands that remove keys, but keeps the keys. A step that lists keys until none is left would loop forever there. */
public final class StuckKeysDetector {
    /** How often the same key may be confirmed in a row. Some repeats are normal, because other databases may have a key of the same name. */
    private static final int MAX_REPEATS = 1_000;

    private byte @Nullable [] gone;
    private int repeats;

    /** The node has answered OK for these keys; at least one. */
    public void confirmed(List<byte[]> keys) {
        repeats = Arrays.equals(gone, keys.getLast()) ? repeats + 1 : 0;
        gone = keys.getLast();
    }

    /** Whether the node has confirmed the same keys again and again. */
    public boolean isStuck() {
        return repeats >= MAX_REPEATS;
    }
}
