package org.clusterarium.embeddednode.data.keyspace;

import org.jspecify.annotations.Nullable;

/**
 * Stores short values as private copies, as redis-server does, and overwrites a copy in place when the new value has the same length. This avoids garbage and GC
 * write barriers.
 */
final class OwnBytes {
    /** Longer contents are kept as they were given and never change. */
    static final int MAX = 128;

    private OwnBytes() {}

    static boolean isShort(byte[] content) {
        return content.length <= MAX;
    }

    /** The array to store for the content: the content itself if it is long, else {@code before} overwritten if its length fits, else a copy. */
    static byte[] keep(byte @Nullable [] before, byte[] content) {
        if (!isShort(content)) {
            return content;
        }
        if (before == null || before.length != content.length) {
            return content.clone();
        }
        System.arraycopy(content, 0, before, 0, content.length);
        return before;
    }

    /** A stored array in a form that is safe to hand out: a copy if it is short and may be overwritten. */
    static byte[] safeToShare(byte[] kept) {
        return isShort(kept) ? kept.clone() : kept;
    }
}
