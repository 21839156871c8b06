package org.clusterarium.embeddednode.data.keyspace;

import java.util.List;

/**
 * Prefetches hash table entries for several keys. A lookup causes three or four cache misses in a row. Reading for many keys in short loops first lets the CPU
 * overlap them (redis-server 8 uses prefetch instructions, memory_prefetch.c). It affects only speed.
 */
final class Lookahead {
    private static final int MAX = 64;

    private final int[] hashes = new int[MAX];
    /** Depends on all that was read: otherwise the compiler would remove it as unused. */
    @SuppressWarnings("UnusedVariable")
    private int seen;

    /** Prefetches the first argument of each command as a key; this is harmless if it is not one. */
    void commands(MemberTable<Entry> table, List<byte[][]> commands) {
        int count = 0;
        int known = commands.size() == 1 ? 0 : Math.min(commands.size(), MAX);
        for (int at = 0; at < known; at++) {
            byte[][] args = commands.get(at);
            if (args.length > 1) {
                hashes[count++] = table.hashOf(args[1]);
            }
        }
        read(table, count);
    }

    void keys(MemberTable<Entry> table, byte[][] args, int first, int step) {
        int count = 0;
        for (int at = first; at < args.length && count < MAX; at += step) {
            hashes[count++] = table.hashOf(args[at]);
        }
        read(table, count);
    }

    private void read(MemberTable<Entry> table, int count) {
        if (count > 1) {
            seen += table.touchBuckets(hashes, count);
            seen += table.touchEntries(hashes, count);
        }
    }
}
