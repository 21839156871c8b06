package org.clusterarium.model.migration;

import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;

/** How a switch stops the applications' writes to the side that they leave. */
public enum WriteStop {
    /** Writers wait in CLIENT PAUSE WRITE. Then their users lose the right to write. */
    PAUSE,
    /** Redis 6.0: the users lose the right to write at once. */
    ACL,
    /** Before 6.0: {@code min-slaves-to-write}. It would not stop a script, but the masters have run none. */
    MIN_REPLICAS,
    /** The same although the masters run scripts. Sentinels would answer {@link #DETACH} with a failover. */
    MIN_REPLICAS_DESPITE_SCRIPTS,
    /** Before 6.0, with scripts: the master becomes the replica of an address at which no server listens. */
    DETACH,
    /** Before 6.0, with scripts, in a cluster: the masters give up their slots. That stops reads too. */
    UNASSIGN;

    /** @param abilities that all masters have */
    public static WriteStop of(Abilities abilities, boolean hasRunScripts, boolean isCluster, boolean hasSentinels) {
        if (abilities.has(Ability.ACL)) {
            return abilities.has(Ability.PAUSE_WRITES) ? PAUSE : ACL;
        } else if (!hasRunScripts) {
            return MIN_REPLICAS;
        }
        return isCluster ? UNASSIGN : hasSentinels ? MIN_REPLICAS_DESPITE_SCRIPTS : DETACH;
    }

    /** Whether it works by the rights of users. Only then can the migration still write there, which the way back needs. */
    public boolean usesRights() {
        return this == PAUSE || this == ACL;
    }

    /** Whether it was chosen because the masters run scripts. */
    boolean isDueToScripts() {
        return !usesRights() && this != MIN_REPLICAS;
    }
}
