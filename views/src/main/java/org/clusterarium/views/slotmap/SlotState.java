package org.clusterarium.views.slotmap;

/** The state of a slot; each has its own pattern on the map. */
public enum SlotState {
    /** The slot has one owner, which is reachable. */
    SERVED,
    /** The slot has no owner. */
    HOLE,
    /** The slot is migrating from one node to another. */
    OPEN,
    /** Claimed by two nodes. */
    CONFLICT,
    /** The slot's owner answers, but refuses writes, reads or new clients. */
    REFUSING,
    /** The slot's owner does not answer this program, and may still serve clients. */
    UNKNOWN,

    /** The slot's owner is killed, lost, flagged FAIL or PFAIL, or refuses commands because the cluster is down. */
    DOWN
}
