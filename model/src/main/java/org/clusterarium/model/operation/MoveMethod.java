package org.clusterarium.model.operation;

/** How the user wants slots to move. */
public enum MoveMethod {
    /** By CLUSTER SETSLOT and MIGRATE. This is the default, because its result can be verified. */
    KEY_BY_KEY,
    /** By the atomic slot migration of the servers. Big keys block no server, but each release has defects that lose data. */
    ATOMIC
}
