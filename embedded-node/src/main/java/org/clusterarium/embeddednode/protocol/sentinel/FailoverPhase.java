package org.clusterarium.embeddednode.protocol.sentinel;

import org.jspecify.annotations.Nullable;

/**
 * A step of a failover: {@link WaitForElection}, {@link SelectReplica}, {@link OrderPromotion}, {@link WaitForPromotion}, {@link ReconfigureReplicas} and
 * {@link AnnounceMaster}, in this order.
 */
interface FailoverPhase {
    /** The name of this phase in the {@code failover-state} field of SENTINEL MASTER. */
    String shownName();

    /**
     * Does what can be done now.
     *
     * @return the step that comes next; this one while it has to wait; null when the failover is over, by success or not
     */
    @Nullable
    FailoverPhase advance(Failover failover);
}
