package org.clusterarium.simulator.survival;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The faults of {@code lab test}, in the order in which the lab plays them. Each hits the master that the application uses most. */
public enum TestedFault {
    MASTER_KILLED("Master killed", "The process of the master ends. Its host resets all connections."),
    MASTER_SUSPENDED("Master suspended", "The process of the master stops. Its connections stay open and silent."),
    MASTER_CUT_OFF(
            "Master cut off", "The master loses contact with all other servers. The application still reaches it."),
    /** Comes before {@link #SLOTS_MOVED}: {@link Lineage} does not follow keys to another shard. */
    MASTER_RESTARTED_EMPTY(
            "Master restarted empty", "The master restarts without its data, before a replica can take over."),
    HOST_KILLED("Host killed", "The host of the master loses power. It resets no connection until it is back."),
    PLANNED_FAILOVER("Planned failover", "An operator sends CLUSTER FAILOVER or SENTINEL FAILOVER."),
    SLOTS_MOVED("Slots moved", "500 slots move to another master, first those that the application uses."),
    REPLICA_FAR_BEHIND("Replica far behind", "The replicas receive nothing for a second. Then the master is killed."),
    FULL_DISK("Full disk", "The master cannot save its snapshot, and refuses writes."),
    FULL_MEMORY("Full memory", "The master reaches maxmemory for two seconds, and refuses writes."),
    LAGGING_SENTINEL(
            "Lagging Sentinel",
            "The master is killed. The first Sentinel misses the failover and still names the old master."),
    ROLLING_RESTART(
            "Rolling restart", "All servers restart, one after the other. Each master first hands over to a replica.");

    private final String title;
    private final String description;

    TestedFault(String title, String description) {
        this.title = title;
        this.description = description;
    }

    /** The name in options and in JSON, such as {@code master-killed}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String title() {
        return title;
    }

    /** What the lab does, in whole sentences. */
    public String description() {
        return description;
    }

    /** Whether this fault applies to the deployment. Only a cluster has slots, and it has no Sentinels. */
    public boolean isPossible(boolean hasSentinels) {
        return this != (hasSentinels ? SLOTS_MOVED : LAGGING_SENTINEL);
    }

    /** @throws IllegalArgumentException if no fault has this {@link #id} */
    public static TestedFault of(String id) {
        List<String> ids = Arrays.stream(values()).map(TestedFault::id).toList();
        if (!ids.contains(id)) {
            throw new IllegalArgumentException("There is no fault " + id + ". Choose from " + String.join(", ", ids));
        }
        return values()[ids.indexOf(id)];
    }
}
