package org.clusterarium.model.preview;

/** The risks that a preview checks before a plan is applied. A preview names only the checks that apply to its plan. */
public enum RiskCheck {
    /** Whether every slot has an owner afterwards. */
    SLOT_OWNERS,
    /** On which hosts masters and their replicas run afterwards. */
    PLACEMENT,
    /** Whether masters keep the replicas that {@code min-replicas-to-write} asks for. */
    REQUIRED_REPLICAS,
    /** Whether the data fits below {@code maxmemory}. */
    MEMORY,
    /** Whether the receiving servers can read the data of the sending ones. */
    FORMATS,
    /** Whether a big key would block its servers while it moves. */
    KEY_SIZES,
    /** How far a replica is behind its master. */
    LAG,
    /** Whether new replicas can log in to their masters. */
    REPLICA_LOGINS,
    /** What the new value of a setting does. */
    SETTINGS,
    /** Whether the plan can be undone. */
    UNDO
}
