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

    private record Candidate(Database database, Entry entry, long worth) {}

    /**
     * Evicts one key.
     *
     * @param policy any but {@code noeviction}
     * @return the bytes freed; 0 if the policy finds no key to evict
     */
    public long evictOne(String policy) {
        Candidate least = null;
        for (int number = 0; number < keyspace.databases(); number++) {
            Database database = keyspace.existing(number);
            for (int sample = 0; database != null && sample < SAMPLES; sample++) {
                Candidate next = draw(database, policy);
                least = next != null && (least == null || next.worth() < least.worth()) ? next : least;
            }
        }
        if (least == null) {
            return 0;
        }
        long bytes = least.entry().memoryBytes();
        least.database().drop(least.entry());
        keyspace.evicted(least.database().number(), least.entry().key());
        return bytes;
    }

    private @Nullable Candidate draw(Database database, String policy) {
        Entry entry = policy.startsWith("allkeys") ? database.random(random) : database.randomVolatile(random);
        if (entry == null) {
            return null;
        }
        long worth = switch (policy.substring(policy.indexOf('-') + 1)) {
            case "lru" -> entry.accessSeconds();
            case "lfu" -> keyspace.frequency().of(entry);
            case "ttl" -> database.expireAt(entry);
            default -> random.applyAsInt(Integer.MAX_VALUE);
        };
        return new Candidate(database, entry, worth);
    }
}
