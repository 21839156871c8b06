package org.clusterarium.model.topology;

/** A feature that only some kinds of deployment have. Pages, wizards, checks and planners test for these, never for the kind itself. */
public enum Capability {
    /** Keys belong to hash slots, and a slot to one master. Without it, every master serves all the keys that it has. */
    SLOTS,
    /** There are several masters, each with its own keys. Without it there is one, and a second one is a fault. */
    SHARDS,
    /**
     * Nodes know each other by id, and remember their roles. Without it, each server must be given its master's address.
     */
    BUS,
    /** The nodes gossip, and the masters elect a replacement for a failed one. */
    ELECTION,
    /** The nodes agree on each change by Raft, in which replicas vote too. This program cannot predict what they decide. */
    CONSENSUS,
    /** Conflicting views of who is master are resolved by the higher epoch. */
    EPOCHS
}
