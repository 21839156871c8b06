package org.clusterarium.model.availability;

/** Why clients are refused. If several causes apply to a master, the first one counts. */
public enum Cause {
    /** The master answers neither this program nor its witnesses. */
    LOST,
    /** No master claims the keys. */
    NO_MASTER,
    /** Sentinels send clients to a replica. */
    READ_ONLY,
    LOADING,
    /** A script runs too long. */
    BUSY,
    CLUSTER_DOWN,
    MEMORY,
    DISK,
    /** {@code min-replicas-to-write} is not met. */
    REPLICAS,
    PAUSED,
    /** No user may write. */
    ACL,
    /** No user may read. */
    ACL_READS,
    /** {@code maxclients} is reached. Connected clients go on. */
    CONNECTIONS;

    public boolean stopsWrites() {
        return this != ACL_READS && this != CONNECTIONS;
    }

    /** Whether the keys get no answer but an error, also to reads and on open connections. */
    public boolean stopsAnswers() {
        return this == LOST || this == NO_MASTER || this == LOADING || this == BUSY || this == CLUSTER_DOWN;
    }

    /** Whether only a probe shows it. Answers of the master before that probe do not prove its absence. */
    public boolean isProbed() {
        return this == PAUSED || this == ACL || this == ACL_READS;
    }
}
