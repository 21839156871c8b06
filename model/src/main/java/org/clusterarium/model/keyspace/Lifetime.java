package org.clusterarium.model.keyspace;

/** Classes of keys by their remaining time to live. */
public enum Lifetime {
    /** No expiry. */
    FOREVER(Long.MAX_VALUE),
    EXPIRED(0),
    UP_TO_AN_HOUR(3_600_000L),
    UP_TO_A_DAY(24 * 3_600_000L),
    UP_TO_A_WEEK(7 * 24 * 3_600_000L),
    UP_TO_30_DAYS(30 * 24 * 3_600_000L),
    LONGER(Long.MAX_VALUE);

    private static final Lifetime[] ALL = values();

    private final long maxMillis;

    Lifetime(long maxMillis) {
        this.maxMillis = maxMillis;
    }

    static Lifetime of(long millis) {
        if (millis == KeyBatch.FOREVER) {
            return FOREVER;
        }
        int lifetime = EXPIRED.ordinal();
        while (millis > ALL[lifetime].maxMillis) {
            lifetime++;
        }
        return ALL[lifetime];
    }
}
