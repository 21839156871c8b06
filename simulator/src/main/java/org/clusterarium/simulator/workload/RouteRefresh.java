package org.clusterarium.simulator.workload;

/**
 * Decides when a probe asks for the owners of the slots. The last slots of a move can be those that it has just written, so no redirect tells of them. Without
 * further lookups, it would write to their former owner a minute later, when that node may have left the cluster. Pure; not thread-safe.
 */
final class RouteRefresh {
    private static final long MIN_PAUSE_MICROS = 100_000;
    private static final long FOLLOW_UP_PAUSE_MICROS = 1_000_000;

    /** Lookups go on for this long after the routes were last known to be stale. */
    private static final long FOLLOW_UP_MICROS = 10_000_000;

    private long lookupMicros;
    private long followUpEndMicros;

    /**
     * Returns whether a lookup is due. If so, it counts as begun.
     *
     * @param isStale whether an owner is unknown, or a write was redirected or refused since the last lookup
     */
    boolean begin(long nowMicros, boolean isStale) {
        if (isStale) {
            followUpEndMicros = nowMicros + FOLLOW_UP_MICROS;
        }
        boolean isDue = nowMicros < followUpEndMicros
                && nowMicros - lookupMicros >= (isStale ? MIN_PAUSE_MICROS : FOLLOW_UP_PAUSE_MICROS);
        if (isDue) {
            lookupMicros = nowMicros;
        }
        return isDue;
    }
}
