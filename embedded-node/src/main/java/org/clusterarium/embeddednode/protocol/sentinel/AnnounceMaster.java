package org.clusterarium.embeddednode.protocol.sentinel;

import org.jspecify.annotations.Nullable;

/** Failover phase {@code update_config}: this Sentinel switches the master to the promoted replica. The other Sentinels did so on its hello message. */
record AnnounceMaster(MasterSwitch masterSwitch) implements FailoverPhase {
    @Override
    public String shownName() {
        return "update_config";
    }

    @Override
    public @Nullable FailoverPhase advance(Failover failover) {
        KnownReplica promoted = failover.promoted();
        if (promoted != null) {
            masterSwitch.toAddress(failover.master(), promoted.address, true);
        }
        return null;
    }
}
