package org.clusterarium.model.topology;

import java.util.Optional;

/**
 * A Sentinel's report on a replica.
 *
 * @param master the master that the replica reports; empty if it has none, or has not reported yet
 * @param linkDownMillis for how long it has lost its master; 0 while it is linked, negative if it was not linked to this master yet
 * @param priority {@code replica-priority}: the lowest takes over, 0 never does
 * @param offset bytes of the replication stream that it has processed
 * @param infoMillis since the Sentinel last read its INFO
 * @param isMaster whether it reports its role as master
 */
public record ReplicaReport(
        InstanceReport instance,
        Optional<NodeAddress> master,
        long linkDownMillis,
        int priority,
        long offset,
        long infoMillis,
        boolean isMaster) {
    /**
     * Whether it has never synced since it started. Its negative link-down time passes every limit, so Sentinels still promote it ({@code sentinel.c},
     * sentinelSelectSlave). A replica that follows a new master keeps its offset.
     */
    boolean hasNoCopy() {
        return linkDownMillis < 0 && offset <= 1;
    }

    /** Whether it is lost and never followed the current master. It may then restart as a master, which only Sentinels that remember it will correct. */
    public boolean mayReturnAsMaster(NodeAddress present) {
        return instance.isLost()
                && master.filter(followed -> followed.hostAndPort().equals(present.hostAndPort()))
                        .isEmpty();
    }

    ReplicaReport with(InstanceReport other) {
        return new ReplicaReport(other, master, linkDownMillis, priority, offset, infoMillis, isMaster);
    }
}
