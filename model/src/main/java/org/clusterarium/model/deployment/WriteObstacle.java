package org.clusterarium.model.deployment;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.availability.Cause;

/** Why a master may refuse writes of clients, according to INFO ({@code server.c}, processCommand). */
public enum WriteObstacle {
    /** The last snapshot failed: MISCONF, unless {@code stop-writes-on-bgsave-error} is off or no snapshots are wanted. */
    SNAPSHOT,
    /** The last write to the append-only file failed: MISCONF. */
    APPEND_ONLY_FILE,
    /** {@code min-replicas-to-write} is set, and too few replicas are linked and up to date: NOREPLICAS. */
    REPLICAS,
    /** {@code maxmemory} is used up, and the policy finds nothing to evict: OOM. */
    MEMORY,
    /** Clients that write wait until CLIENT PAUSE ends. */
    PAUSED,
    /** Clients are blocked. CLIENT LIST shows whether they wait for data, as in BLPOP, or for the end of a pause, which older servers do not report. */
    CLIENTS_WAIT,
    /** Nearly all connections of {@code maxclients} are taken; then new clients are refused. */
    CONNECTIONS,
    /** The server is loading its data from disk and replies with LOADING. */
    LOADING,
    /** INFO is denied to this user, so any other obstacle may apply. */
    UNTOLD,
    /** The last rewrite of the append-only file failed. Writes go on, but the file may be missing. */
    AOF_REWRITE,
    /** The server has keys, and the first rewrite after {@code appendonly yes} has not begun. Writes go on, but there is no file. */
    AOF_MISSING,
    /** {@link #SNAPSHOT} at a server that stops writes then. INFO alone cannot show this. */
    MISCONF,
    /** All connections of {@code maxclients} are taken, so new clients are refused. Connected ones still write. */
    NO_CONNECTIONS,
    /** No user may write, or the ACL keeps refusing every write that arrives: NOPERM. INFO alone cannot show this. */
    ACL,
    /** A script runs too long, and the server answers all other commands with BUSY. It then counts as not reachable. */
    BUSY,
    /** The server runs, but refuses the login of this program. It then counts as not reachable, and any other obstacle may apply. */
    LOGIN,

    /** No user may read keys: NOPERM. INFO alone cannot show this. */
    ACL_READS,
    /** A master with slots says {@code cluster_state:fail}: CLUSTERDOWN. It also does so for two seconds after its start. Only snapshots have this. */
    CLUSTER_DOWN;

    /** The obstacles that are sure to stop writes. */
    public static final List<WriteObstacle> PROVEN =
            List.of(APPEND_ONLY_FILE, REPLICAS, MEMORY, PAUSED, LOADING, MISCONF);

    /** The refusal of clients that it proves. */
    public Optional<Cause> cause() {
        return Optional.ofNullable(
                switch (this) {
                    case LOADING -> Cause.LOADING;
                    case BUSY -> Cause.BUSY;
                    case CLUSTER_DOWN -> Cause.CLUSTER_DOWN;
                    case MEMORY -> Cause.MEMORY;
                    case APPEND_ONLY_FILE, MISCONF -> Cause.DISK;
                    case REPLICAS -> Cause.REPLICAS;
                    case PAUSED -> Cause.PAUSED;
                    case ACL -> Cause.ACL;
                    case ACL_READS -> Cause.ACL_READS;
                    case NO_CONNECTIONS -> Cause.CONNECTIONS;
                    case SNAPSHOT, CLIENTS_WAIT, CONNECTIONS, UNTOLD, AOF_REWRITE, AOF_MISSING, LOGIN -> null;
                });
    }
}
