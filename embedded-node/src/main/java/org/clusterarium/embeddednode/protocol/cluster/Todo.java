package org.clusterarium.embeddednode.protocol.cluster;

/** What must be done before the step ends ({@code CLUSTER_TODO_*} and {@code clusterBeforeSleep}). */
final class Todo {
    boolean failover;
    boolean manualFailover;
    boolean updateState;
    private boolean save;
    private boolean fsync;
    private boolean fsyncInRound;
    private long changes;

    /** nodes.conf changed. */
    void save() {
        save = true;
        changes++;
    }

    /** nodes.conf changed in a way that must survive a crash before other nodes hear of it. */
    void saveDurably() {
        save = true;
        changes++;
        fsync = true;
    }

    /**
     * Marks a change of nodes.conf that peers would send again, so losing it in a crash equals a delayed message.
     * It is synced in the next cron round, within 100 ms, because resharding makes hundreds of such changes per second. redis-server syncs each one, but receives
     * them in batches, because its bus links leave Nagle's algorithm on.
     */
    void saveDurablyInRound() {
        save = true;
        changes++;
        fsyncInRound = true;
    }

    /** Ends a round of {@link ClusterCron}: a deferred sync becomes due. */
    void endRound() {
        save |= fsyncInRound;
        fsync |= fsyncInRound;
    }

    /** Marks nodes.conf as changed and requests a new evaluation of the cluster state. */
    void saveAndUpdateState() {
        save = true;
        changes++;
        updateState = true;
    }

    /** The number of changes to the content of nodes.conf so far. */
    long changes() {
        return changes;
    }

    boolean mustSave() {
        return save;
    }

    boolean mustSync() {
        return fsync;
    }

    /** @param synced the file is on disk; otherwise a sync that waits for the round is still due */
    void saved(boolean synced) {
        save = false;
        fsync = false;
        fsyncInRound &= !synced;
    }
}
