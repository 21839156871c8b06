package org.clusterarium.embeddednode.protocol.cluster;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A manual fail-over under way, on the side of the master or of the replica ({@code mf_*}). */
final class ManualFailoverState {
    /** The deadline in Unix milliseconds; 0 if no manual failover is running. */
    long endMillis;
    /** Master's side: the replica that asked. */
    @Nullable
    KnownNode replica;
    /** Replica's side: offset of the paused master. */
    OptionalLong masterOffset = OptionalLong.empty();
    /** Replica's side: the election may start, because the replica has caught up with the master or FORCE was given. */
    boolean mayStart;

    boolean active() {
        return endMillis != 0;
    }

    void clear() {
        endMillis = 0;
        replica = null;
        masterOffset = OptionalLong.empty();
        mayStart = false;
    }
}
