package org.clusterarium.embeddednode.data.keyspace;

import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Evicts keys by {@code maxmemory-policy}, choosing the best candidate from a random sample (evict.c). */
public final class Eviction {
    /** How many keys are sampled in each database. Redis takes five, but also remembers the best of earlier samples. */
    private static final int SAMPLES = 10;

    private final Databases keyspace;
    private final IntUnaryOperator random;

    /**
     * Creates the evictor.
     *
     * @param random returns a random number from 0 to its argument, exclusive
     */
    public Eviction(Databases keyspace, IntUnaryOperator random) {
        this.keyspace = keyspace;
        this.random = random;
    }

    private record Candidate(Database database, Entry entry, long retentionScore) {}

    /**
     * Evicts one key.
     *
     * @param policy any but {@code noeviction}
     * @return the bytes freed; 0 if the policy finds no key to evict
     */
    public long evictOne(String policy) {
        Candidate victim = null;
        for (int number = 0; number < keyspace.databases(); number++) {
            Database database = keyspace.existing(number);
            for (int sample = 0; database != null && sample < SAMPLES; sample++) {
                Candidate next = draw(database, policy);
                victim = next != null && (victim == null || next.retentionScore() < victim.retentionScore())
                        ? next
                        : victim;
            }
        }
        if (victim == null) {
            return 0;
        }
        long bytes = victim.entry().memoryBytes();
        victim.database().drop(victim.entry());
        keyspace.evicted(victim.database().number(), victim.entry().key());
        return bytes;
    }

    private @Nullable Candidate draw(Database database, String policy) {
        Entry entry = policy.startsWith("allkeys") ? database.random(random) : database.randomVolatile(random);
        if (entry == null) {
            return null;
        }
        long retentionScore = switch (policy.substring(policy.indexOf('-') + 1)) {
            case "lru" -> entry.accessSeconds();
            case "lfu" -> keyspace.frequency().of(entry);
            case "ttl" -> database.expireAt(entry);
            default -> random.applyAsInt(Integer.MAX_VALUE);
        };
        return new Candidate(database, entry, retentionScore);
    }
}
