package org.clusterarium.model.preview;

/** What CONFIG SET can do to a node, although it answers OK. Effects of the level HIGH delete keys or stop clients. */
public enum SettingEffect {
    /** The program does not know what this option or value does. */
    NOT_EXAMINED(Risk.Level.LOW),
    /** The node cannot be asked, and keeps its value. */
    NOT_REACHED(Risk.Level.MEDIUM),
    /** The master uses more than the limit. It evicts keys, or refuses writes. */
    MEMORY_FULL(Risk.Level.HIGH),
    /** A replica uses more than the limit. It ignores the limit until it is promoted. */
    MEMORY_FULL_AFTER_FAILOVER(Risk.Level.HIGH),
    /** The node hides INFO or still loads its data, so it may use more than the limit. */
    MEMORY_UNKNOWN(Risk.Level.HIGH),
    /** The replication backlog counts for the limit, and will grow beyond it. */
    BACKLOG_FILLS(Risk.Level.HIGH),
    /** Less than a tenth of the limit is free. */
    MEMORY_TIGHT(Risk.Level.MEDIUM),
    /** The machine has less memory than the limit. */
    MEMORY_ABOVE_MACHINE(Risk.Level.MEDIUM),
    /** The node may delete keys from now on. */
    EVICTION(Risk.Level.MEDIUM),
    /** The master has fewer replicas than the new {@code min-replicas-to-write} requires. */
    TOO_FEW_REPLICAS(Risk.Level.HIGH),
    /** The shard has no more replicas than the new {@code min-replicas-to-write} requires. */
    NO_SPARE_REPLICA(Risk.Level.MEDIUM),
    /** The node has no complete append-only file until its first rewrite has ended. */
    AOF_STARTS(Risk.Level.MEDIUM),
    /** A node that writes snapshots refuses writes after one has failed. */
    SNAPSHOTS(Risk.Level.MEDIUM),
    /** As a replica, the node does not replace a master that has failed. */
    NO_FAILOVER(Risk.Level.MEDIUM),
    /** The node disconnects clients whose replies exceed the limit. */
    CLIENTS_DROPPED(Risk.Level.MEDIUM),
    /** The node saves less than before. */
    PERSISTENCE_ENDS(Risk.Level.MEDIUM),
    /** A wrong login of a replica shows only when it connects again. */
    LOGIN(Risk.Level.MEDIUM),
    /** The present clients, replicas and links of the cluster reach the limit. */
    NO_CONNECTIONS(Risk.Level.HIGH),
    /** The limit of connections falls. */
    FEWER_CONNECTIONS(Risk.Level.MEDIUM),
    /** Only some nodes get the node timeout. */
    TIMEOUTS_DIFFER(Risk.Level.MEDIUM),
    /** The node timeout is below one second. */
    TIMEOUT_SHORT(Risk.Level.MEDIUM),
    /** The backlog shrinks, or a server before 7.0 empties it. */
    BACKLOG_LOST(Risk.Level.LOW),
    /** A replica before 7.0 applies the limit to the commands of its master. */
    REPLICA_DROPS_WRITES(Risk.Level.MEDIUM),
    /** A buffer that replication needs may be too small. */
    REPLICATION_BUFFER(Risk.Level.MEDIUM),
    /** The cluster bus does not move with the address. */
    BUS_STAYS(Risk.Level.HIGH),
    /** The node announces an address at which it may not listen. */
    ADDRESS_ANNOUNCED(Risk.Level.HIGH),
    /** Clients, replicas and Sentinels know the old address. */
    ADDRESS_CHANGES(Risk.Level.HIGH);

    private final Risk.Level level;

    SettingEffect(Risk.Level level) {
        this.level = level;
    }

    public Risk.Level level() {
        return level;
    }
}
