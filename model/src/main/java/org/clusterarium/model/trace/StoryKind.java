package org.clusterarium.model.trace;

/** The kind of a {@link StoryStep}. */
public enum StoryKind {
    /** A fault was injected: {@code fault}. */
    FAULT,
    /** A fault was healed: {@code fault}. */
    REPAIR,
    /** {@code subject} does not answer us. */
    SILENT,
    /** {@code subject} answers us again. */
    ANSWERS,
    /** {@code subject} has restarted so quickly that it missed no poll. */
    RESTARTED,
    /** The other nodes no longer list the silent {@code subject}. {@code count} other nodes are still silent. */
    FORGOTTEN,
    /** The process of {@code subject} ended by itself while its disk was full. */
    STOPPED,
    /** The master {@code subject} is back with {@code count} keys. It had {@code needed}. */
    RETURNED_EMPTY,
    /** {@code subject} has taken over with {@code count} keys. The master before it had {@code needed}. */
    PROMOTED_EMPTY,
    /** The client of a lab misses writes, and the master {@code subject} had restarted with only what was on its disk. */
    UNSAVED_WRITES,
    /** No replica of {@code subject} is alive, so that none can take over. */
    NO_REPLICA,
    /** Only {@code count} masters are alive, but {@code needed} must agree: no node is declared failed or promoted. */
    NO_MAJORITY,
    /** {@code actor} was the first to suspect {@code subject}. */
    PFAIL,
    /** {@code subject} answered again before it was agreed that it had failed; {@code actor} noticed first. */
    PFAIL_CLEARED,
    /** {@code actor} had {@code count} reports of {@code needed} and declared {@code subject} failed. */
    FAIL_AGREED,
    /** {@code actor} was the first to take the FAIL of {@code subject} back. */
    FAIL_CLEARED,
    /** {@code actor} was the first to call the cluster down. */
    CLUSTER_DOWN,
    /** All nodes that had called the cluster down call it up again; {@code actor} was the last. */
    CLUSTER_UP,
    /** {@code actor} will ask for votes in {@code durationMicros}; {@code count} is its rank. */
    ELECTION_SCHEDULED,
    /** {@code actor} asks for votes in {@code epoch}. */
    ELECTION_STARTED,
    /** {@code actor} has the vote of {@code subject}: {@code count} of {@code needed} in {@code epoch}. */
    VOTE,
    /** {@code actor} took the place of {@code subject} with {@code count} votes of {@code needed} in {@code epoch}. */
    PROMOTED,
    /** Slots stopped answering: {@code count} still do. */
    SLOTS_LOST,
    /** As many slots answer as before the fault: {@code count}. */
    SLOTS_COVERED,
    /** No slot answered. Now {@code count} do, which is fewer than before the fault. */
    SLOTS_PARTLY_COVERED,
    /** The master {@code subject} refuses writes, because of {@code obstacle}. */
    REFUSES,
    /** A refusal has ended; {@code count} masters still refuse. {@code subject} accepts writes again; there is none if that master was lost or replaced. */
    ACCEPTS,
    /** {@code actor} became a master in the place of {@code subject}, which still is one. In a cluster, both claim the same slots. */
    SPLIT_BRAIN,
    /** {@code actor}, which was never away, now replicates {@code subject}. */
    REPLICA_FOLLOWS,
    /** {@code actor} was away and is back, as a replica of {@code subject}. */
    RETURNED_AS_REPLICA,
    /** {@code actor} finished a full sync from {@code subject}, which took {@code durationMicros}. */
    SYNCHRONISED_FULLY,
    /** {@code actor} finished a partial resync from {@code subject}, which took {@code durationMicros}. */
    SYNCHRONISED_PARTIALLY,
    /** Every node that was away is back and in sync: {@code count} nodes. */
    ALL_RETURNED,
    /** The Sentinel {@code actor} published {@code news}, such as {@code +sdown} or its vote. */
    SENTINEL_EVENT,
    /** The Sentinel {@code actor} has lost a master and reaches {@code count} Sentinels, itself included. A failover takes {@code needed}. */
    TOO_FEW_SENTINELS,
    /** The Sentinel {@code actor} has lost a master and most Sentinels. Those still run, and are enough for a failover. */
    SENTINEL_CUT_OFF,
    /** A Sentinel did not choose the replica {@code subject}, because of {@code handicap}. */
    NOT_CHOSEN
}
