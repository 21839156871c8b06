package org.clusterarium.model.serverlog;

/**
 * One statement about an incident, which lines of the logs prove. The kind says what its parts mean; unused ones are empty or 0.
 *
 * @param server what the statement is about: an address, the name of a log, or the beginning of a node id
 * @param other a second server, or a detail
 * @param number a count, or a duration in microseconds
 */
public record Claim(Kind kind, String server, String other, long number) {
    /** The detail of a claim about the slots of a master, and not only about the node. */
    static final String SLOTS = "slots";

    /** Results come first, from the worst to the mildest. Causes follow, then notes. */
    public enum Kind {
        /** The master restarted without data, and the replicas {@code other} then copied it. */
        DATA_DROPPED,
        /** The replica replaced its data with a copy of {@code other} that had no keys. */
        EMPTY_COPY,
        EMPTY_MASTER,
        /** These nodes began to refuse commands, and no log shows an end of that. */
        CLUSTER_STAYS_DOWN,
        /** The logs show neither a successor of this master nor its return. {@code other} is the witness, if only a witness proves it. */
        MASTER_LOST,
        /** The master restarted from a snapshot, and the replicas {@code other} then copied it. */
        ROLLED_BACK,
        /** A replica of {@code other} became a master. {@code number} is 1 if {@code other} may have stayed a master, too. */
        FAILOVER,
        /** The master became a replica of {@code other}, and no log has the promotion of that one. */
        STEPPED_DOWN,
        /** The node refused commands for {@code number} microseconds. With a detail in {@code other}, that is the outage of its slots. */
        CLUSTER_WAS_DOWN,
        /** A master went down as in {@link #MASTER_LOST}, but returned. */
        MASTER_WAS_DOWN,
        CANNOT_WRITE,
        /** The server began {@code number} full syncs. */
        SYNCS_REPEAT,
        CANNOT_SYNC,
        /** The replica could not begin a connection to its master {@code other}. */
        CANNOT_CONNECT,
        /** The master lost a replica that it was sending data to. */
        REPLICA_DROPPED,
        /** A replica, or a Sentinel, tried to fail over and did not succeed. */
        NO_TAKEOVER,
        /** A server that is not known to be a master went down, and did not return. */
        SERVER_LOST,
        /** The candidate got the vote of {@code other}; the result is in no log. */
        ELECTION_SEEN,
        /** The Sentinel did not act, for {@code number} microseconds; 0 if its log shows no end. */
        SENTINEL_IDLE,
        NAME_UNUSABLE,
        SERVER_WAS_DOWN,

        CRASHED,
        OUT_OF_MEMORY,
        /** The kernel or systemd has logged that the process was killed for lack of memory. */
        OOM_KILLED,
        GAVE_UP,
        /** The process ended, and its log shows no shutdown. */
        KILLED,
        /** The server shut down in order; {@code other} is the signal, if the log has one. */
        SHUT_DOWN,
        /** The process ended or did not run; its own log of that time is missing. */
        NOT_RUNNING,
        /** The server's log ends without a shutdown, before others lost it. */
        VANISHED,
        HUNG,
        CUT_OFF,
        HUNG_OR_CUT_OFF,
        /** The master was told to follow {@code other}. Sentinels count a master that stays a replica as down. */
        DEMOTED,
        RESTARTED_EMPTY,
        REQUESTED,
        FORCED,
        TAKEN_OVER,
        HANDED_OVER,
        SENTINEL_REQUESTED,
        PROMOTED_BY_HAND,
        /** A Sentinel gave the server its new role, and no log has the reason. */
        SENTINEL_ORDERED,
        /** The server got REPLICAOF NO ONE, and its log hides the sender. */
        PROMOTED_BY_CLIENT,
        NO_MAJORITY,
        /** The node lost most masters, a slot lost its owner, or the node was reset. */
        MINORITY_OR_SLOT,
        NO_QUORUM,
        NO_LEADER,
        NO_GOOD_REPLICA,
        TOO_OLD,
        /** {@code other} refused its vote to the replica. */
        VOTE_DENIED,
        TOO_FEW_VOTES,
        LOGIN_REFUSED,
        /** The master answered the replica's PING with the error {@code other}. */
        PING_REFUSED,
        BUFFER_FULL,
        COPY_TIMED_OUT,
        /** The replica cannot read the format {@code number}. */
        FORMAT_UNKNOWN,
        DISK_FULL,
        /** The system gave the error {@code other} when the server opened the file for a snapshot. */
        FILE_ERROR,
        TILT,
        /** The host name {@code other} has no address. */
        UNRESOLVED,
        /** The system gave the error {@code other} for a connection to an IP address, or an error of the network. */
        SYSTEM_ERROR,
        /** A connection to the host name {@code other} failed at once, as it does if the name has no address. */
        NAME_SUSPECTED,
        UNKNOWN,

        /** The server was ready again {@code number} microseconds after the end of its process. */
        DOWN_FOR,
        /** The master was replaced, or ready again, {@code number} microseconds after the end of its process. */
        WRITES_STOPPED,
        /** As {@link #WRITES_STOPPED}, but only a Sentinel has logged the promotion. It learns of it from its next INFO, or from the leader. The bound leaves out a hang before the end of the process. */
        WRITES_STOPPED_AT_MOST,
        /** The outage ended {@code number} microseconds after its first sign; the real beginning is unknown. */
        BEGINNING_UNKNOWN,
        CAME_BACK,
        /** The log of the server goes on with a node that has made itself a new id, {@code number} microseconds after the server went down. */
        NEW_ID,
        /** The log of a former master does not show whether {@code other} has replaced it, or has got its last slot. */
        REPLACED_OR_EMPTIED
    }

    static Claim of(Kind kind, Identity server) {
        return new Claim(kind, server.name(), "", 0);
    }

    static Claim of(Kind kind, Identity server, String other) {
        return new Claim(kind, server.name(), other, 0);
    }

    static Claim of(Kind kind, Identity server, long number) {
        return new Claim(kind, server.name(), "", number);
    }
}
