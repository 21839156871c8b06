package org.clusterarium.views.slotmap;

/** The state of a slot; each has its own pattern on the map. */
public enum SlotState {
    /** It has one owner, which is reachable. */
    SERVED,
    /** It has no owner. */
    HOLE,
    /** It is migrating from one node to another. */
    OPEN,
    /** Claimed by two nodes. */
    CONFLICT,
    /** Its owner is killed, unreachable, flagged FAIL or PFAIL, or refuses commands because the cluster is down. */
    DOWN
}
