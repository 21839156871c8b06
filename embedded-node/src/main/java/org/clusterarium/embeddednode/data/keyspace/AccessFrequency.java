package org.clusterarium.embeddednode.data.keyspace;

import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;

/**
 * The logarithmic counter of accesses that a key has while {@code maxmemory-policy} is an LFU policy (evict.c). As in Redis, it shares a field with
 * the time of the last access: the minute stands above the 8 bits of the counter.
 */
public final class AccessFrequency {
    private static final int FIRST = 5;
    private static final int MAX = 255;
    private static final int MINUTES = 0xffff;

    private final NodeConfig config;
    private long chance;
    private int minute;
    private boolean counted;

    AccessFrequency(NodeConfig config, long seed) {
        this.config = config;
        this.chance = seed;
    }

    void now(long millis) {
        minute = (int) (millis / 60_000) & MINUTES;
        counted = config.get(Directives.MAXMEMORY_POLICY).endsWith("-lfu");
    }

    /** Whether keys have a counter, and no time of their last access. */
    public boolean isCounted() {
        return counted;
    }

    /** From 0 to 255; it falls by one every {@code lfu-decay-time} minutes. */
    public int of(Entry entry) {
        if (!hasCounter(entry)) {
            return 0;
        }
        long period = config.get(Directives.LFU_DECAY_TIME);
        int idle = (minute - (entry.accessSeconds >>> 8)) & MINUTES;
        return (int) Math.max(0, (entry.accessSeconds & MAX) - (period == 0 ? 0 : idle / period));
    }

    /** A Unix time is larger than any minute with its counter. */
    private static boolean hasCounter(Entry entry) {
        return entry.accessSeconds >>> 8 <= MINUTES;
    }

    /** @param counter from 0 to 255 */
    public void set(Entry entry, int counter) {
        entry.accessSeconds = minute << 8 | counter;
    }

    void created(Entry entry) {
        set(entry, FIRST);
    }

    /** A generator of its own (Knuth's MMIX), so that counting does not change the other chances of a node. */
    private long draw() {
        chance = chance * 6364136223846793005L + 1442695040888963407L;
        return chance >>> 32;
    }

    void accessed(Entry entry) {
        int counter = of(entry);
        long odds = Math.max(0, counter - FIRST) * config.get(Directives.LFU_LOG_FACTOR) + 1;
        set(entry, counter < MAX && draw() % odds == 0 ? counter + 1 : counter);
    }
}
