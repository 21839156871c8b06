package org.clusterarium.embeddednode.data.keyspace;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A chained hash table with incremental rehashing and cursor scans (dict.c: dictRehash, dictScan). The cursor counts with reversed bits, so visited buckets map to
 * visited buckets when the table doubles or halves. An entry present during the whole scan is therefore returned at least once, even if the table changes between
 * calls.
 */
@SuppressWarnings("unchecked")
final class MemberTable<E extends Member> {
    private static final int FAIR_CHAIN = 6;
    private static final int SMALLEST = 4;
    private static final int LARGEST = 1 << 30;
    private static final int EMPTY_BUCKETS_PER_STEP = 10;
    /** Twice as many buckets as dict.c. A bucket costs only 4 bytes, while each extra entry in a chain costs a cache miss. */
    private static final int BUCKETS_PER_ENTRY = 2;

    private final SipHash hash;
    private @Nullable Member[] table = new @Nullable Member[SMALLEST];
    /** The table to which entries move during a rehash; otherwise null. */
    private @Nullable Member @Nullable [] target;

    private int rehashAt;
    /** True during {@link #forEach}. It pauses rehashing, so entries do not move even if the visitor looks one up. */
    private boolean walking;

    private int size;

    MemberTable(SipHash hash) {
        this.hash = hash;
    }

    int size() {
        return size;
    }

    int hashOf(byte[] key) {
        return hash.hash(key);
    }

    @Nullable
    E find(byte[] key) {
        if (target != null && !walking) {
            moveBuckets(1);
        }
        int hashed = hash.hash(key);
        Member found = findIn(table, key, hashed);
        return (E) (found == null && target != null ? findIn(target, key, hashed) : found);
    }

    private static @Nullable Member findIn(@Nullable Member[] buckets, byte[] key, int hashed) {
        for (Member at = buckets[hashed & (buckets.length - 1)]; at != null; at = at.next) {
            if (at.hash == hashed && Arrays.equals(at.key, key)) {
                return at;
            }
        }
        return null;
    }

    /** Loads the bucket heads of these hashes into the CPU cache. The result only keeps the compiler from removing the reads. */
    int touchBuckets(int[] hashes, int count) {
        int seen = 0;
        for (int at = 0; at < count; at++) {
            Member first = head(hashes[at]);
            seen += first == null ? 0 : first.hash;
        }
        return seen;
    }

    /** Loads the key and value of each bucket's first entry into the CPU cache. Call it after {@link #touchBuckets}. */
    int touchEntries(int[] hashes, int count) {
        int seen = 0;
        for (int at = 0; at < count; at++) {
            Member first = head(hashes[at]);
            seen += first == null ? 0 : first.prefetch();
        }
        return seen;
    }

    private @Nullable Member head(int hashed) {
        Member first = table[hashed & (table.length - 1)];
        return first == null && target != null ? target[hashed & (target.length - 1)] : first;
    }

    /** Adds an entry whose key is not in the table. */
    void add(E entry) {
        if (target == null && size >= table.length / BUCKETS_PER_ENTRY && table.length < LARGEST) {
            startRehash(table.length * 2);
        }
        link(target == null ? table : target, entry);
        size++;
    }

    private static void link(@Nullable Member[] buckets, Member entry) {
        int bucket = entry.hash & (buckets.length - 1);
        entry.next = buckets[bucket];
        buckets[bucket] = entry;
    }

    /** Removes an entry that is in the table. */
    void remove(E entry) {
        if (target != null) {
            moveBuckets(1);
        }
        if (unlink(table, entry) || (target != null && unlink(target, entry))) {
            size--;
        }
    }

    private static boolean unlink(@Nullable Member[] buckets, Member entry) {
        int bucket = entry.hash & (buckets.length - 1);
        Member previous = null;
        for (Member at = buckets[bucket]; at != null; previous = at, at = at.next) {
            if (at == entry) {
                if (previous == null) {
                    buckets[bucket] = at.next;
                } else {
                    previous.next = at.next;
                }
                at.next = null;
                return true;
            }
        }
        return false;
    }

    void clear() {
        table = new @Nullable Member[SMALLEST];
        target = null;
        size = 0;
    }

    private void startRehash(int buckets) {
        target = new @Nullable Member[buckets];
        rehashAt = 0;
    }

    /** Moves up to that many buckets of a table that grows or shrinks, and starts to shrink one that is nearly empty. */
    void maintain(int buckets) {
        if (target != null) {
            moveBuckets(buckets);
        } else if (table.length > SMALLEST && size < table.length / 10) {
            startRehash(Math.max(SMALLEST, Integer.highestOneBit(Math.max(1, size)) * 2 * BUCKETS_PER_ENTRY));
        }
    }

    private void moveBuckets(int buckets) {
        @Nullable Member[] to = target;
        if (to == null) {
            return;
        }
        int emptyVisitsLeft = buckets * EMPTY_BUCKETS_PER_STEP;
        for (int moved = 0; moved < buckets && rehashAt < table.length; rehashAt++) {
            Member at = table[rehashAt];
            if (at == null) {
                if (--emptyVisitsLeft == 0) {
                    return;
                }
                continue;
            }
            table[rehashAt] = null;
            while (at != null) {
                Member following = at.next;
                link(to, at);
                at = following;
            }
            moved++;
        }
        if (rehashAt >= table.length) {
            table = to;
            target = null;
        }
    }

    /**
     * One step of a scan: visits the entries at the cursor, possibly none. The visitor must not change the table.
     *
     * @param cursor 0 to begin, then the result of the previous call
     * @return the next cursor; 0 when the scan is complete
     */
    long scan(long cursor, Consumer<? super E> visitor) {
        @Nullable Member[] to = target;
        if (to == null) {
            visit(table, cursor, visitor);
            return advance(cursor, table.length - 1);
        }
        @Nullable Member[] small = to.length < table.length ? to : table;
        @Nullable Member[] large = to.length < table.length ? table : to;
        long smallMask = small.length - 1;
        long largeMask = large.length - 1;
        visit(small, cursor, visitor);
        long at = cursor;
        do {
            visit(large, at, visitor);
            at = advance(at, largeMask);
        } while ((at & (smallMask ^ largeMask)) != 0);
        return at;
    }

    private static long advance(long cursor, long mask) {
        return Long.reverse(Long.reverse(cursor | ~mask) + 1);
    }

    private void visit(@Nullable Member[] buckets, long cursor, Consumer<? super E> visitor) {
        for (Member at = buckets[(int) cursor & (buckets.length - 1)]; at != null; at = at.next) {
            visitor.accept((E) at);
        }
    }

    /** Visits all entries in table order. The table must not be changed meanwhile. */
    void forEach(Consumer<? super E> visitor) {
        boolean wasWalking = walking;
        walking = true;
        try {
            visitAll(visitor);
        } finally {
            walking = wasWalking;
        }
    }

    private void visitAll(Consumer<? super E> visitor) {
        for (int bucket = 0; bucket < table.length; bucket++) {
            visit(table, bucket, visitor);
        }
        @Nullable Member[] to = target;
        if (to != null) {
            for (int bucket = 0; bucket < to.length; bucket++) {
                visit(to, bucket, visitor);
            }
        }
    }

    /**
     * A random entry; null if the table is empty. The operator returns a number from 0 to its argument, exclusive. Only entries in very long chains are less likely
     * than others.
     */
    @Nullable
    E random(IntUnaryOperator random) {
        if (size == 0) {
            return null;
        }
        @Nullable Member[] to = target;
        int buckets = table.length + (to == null ? 0 : to.length);
        while (true) {
            int bucket = random.applyAsInt(buckets);
            Member first = bucket < table.length || to == null ? table[bucket] : to[bucket - table.length];
            Member chosen = first == null ? null : ofChain(first, random);
            if (chosen != null) {
                return (E) chosen;
            }
        }
    }

    /** A random entry of the chain, or null to draw again. Short chains give null more often, so that their entries are not favoured. */
    private static @Nullable Member ofChain(Member first, IntUnaryOperator random) {
        int length = 0;
        for (Member at = first; at != null; at = at.next) {
            length++;
        }
        Member chosen = first;
        for (int steps = random.applyAsInt(Math.max(length, FAIR_CHAIN)); steps > 0 && chosen != null; steps--) {
            chosen = chosen.next;
        }
        return chosen;
    }
}
