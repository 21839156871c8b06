package org.clusterarium.embeddednode.data.keyspace;

import org.jspecify.annotations.Nullable;

/** An entry of a {@link MemberTable}, identified by its bytes and chained in a bucket: a key, a hash field or a set member. */
public class Member {
    final byte[] key;
    final int hash;

    @Nullable
    Member next;

    Member(byte[] key, int hash) {
        this.key = key;
        this.hash = hash;
    }

    /** Loads the data that a lookup needs into the CPU cache. The result only keeps the compiler from removing the reads. */
    int prefetch() {
        return key.length;
    }

    /** The key's bytes; do not modify them. */
    public final byte[] key() {
        return key;
    }
}
