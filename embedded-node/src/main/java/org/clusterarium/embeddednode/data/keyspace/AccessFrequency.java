package org.clusterarium.embeddednode.data.keyspace;

import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;

/**
 * Maintains each key's logarithmic access counter under an LFU {@code maxmemory-policy} (evict.c). As in Redis, it reuses the field of the last access time: the low
 * 8 bits hold the counter, the bits above hold the minute.
 */
public final class AccessFrequency {
    private static final int INITIAL_COUNTER = 5;
    private static final int MAX = 255;
    private static final int MINUTES = 0xffff;

    private final NodeConfig config;
    private long randomState;
    private int minute;
    private boolean counted;

    AccessFrequency(NodeConfig config, long seed) {
        this.config = config;
        this.randomState = seed;
    }

    void now(long millis) {
        minute = (int) (millis / 60_000) & MINUTES;
        counted = config.get(Directives.MAXMEMORY_POLICY).endsWith("-lfu");
    }

    /** Whether an LFU policy is active, so that keys have a counter instead of a last access time. */
    public boolean isLfuActive() {
        return counted;
    }

    /** The key's counter, from 0 to 255. It decays by one every {@code lfu-decay-time} minutes. */
    public int of(Entry entry) {
        if (!hasCounter(entry)) {
            return 0;
        }
        long period = config.get(Directives.LFU_DECAY_TIME);
        int idle = (minute - (entry.accessSeconds >>> 8)) & MINUTES;
        return (int) Math.max(0, (entry.accessSeconds & MAX) - (period == 0 ? 0 : idle / period));
    }

    /** Whether the field holds a counter rather than a Unix time, which is always larger. */
    private static boolean hasCounter(Entry entry) {
        return entry.accessSeconds >>> 8 <= MINUTES;
    }

    /** Stores a counter from 0 to 255 together with the current minute. */
    public void set(Entry entry, int counter) {
        entry.accessSeconds = minute << 8 | counter;
    }

    void created(Entry entry) {
        set(entry, INITIAL_COUNTER);
    }

    /** A separate random generator (Knuth's MMIX), so that LFU counting does not affect the node's other random numbers. */
    private long nextRandom() {
        randomState = randomState * 6364136223846793005L + 1442695040888963407L;
        return randomState >>> 32;
    }

    void accessed(Entry entry) {
        int counter = of(entry);
        long odds = Math.max(0, counter - INITIAL_COUNTER) * config.get(Directives.LFU_LOG_FACTOR) + 1;
        set(entry, counter < MAX && nextRandom() % odds == 0 ? counter + 1 : counter);
    }
}
