package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What is configured for one master: {@code sentinel <option> <master> …} lines and SENTINEL SET. */
final class MasterSettings {
    /** The number of Sentinels, this one included, that must find the master down before a failover is tried. At least 1. */
    int quorum;
    /** How long an instance must be silent to count as down. */
    long downAfterMillis;

    long failoverTimeoutMillis;
    /** The number of replicas that are pointed to a new master at the same time. */
    int parallelSyncs = 1;
    /** How long a restarted master may load its data before it counts as down; 0 for no limit. */
    long rebootDownAfterMillis;
    /** Path of the script that is run for every warning event; empty for none. */
    String notificationScript = "";
    /** Path of the script that is run when the master's address changes; empty for none. */
    String clientReconfigScript = "";

    String authUser = "";
    String authPass = "";
    /** Names of commands that the servers know by another name, lower case, with that name. */
    final Map<String, String> renamedCommands = new TreeMap<>();

    MasterSettings(int quorum, Timings timings) {
        this.quorum = quorum;
        this.downAfterMillis = timings.of(Timing.DEFAULT_DOWN_AFTER);
        this.failoverTimeoutMillis = timings.of(Timing.DEFAULT_FAILOVER_TIMEOUT);
    }

    /** The command as these servers know it. */
    String command(String name) {
        return renamedCommands.getOrDefault(name.toLowerCase(Locale.ROOT), name);
    }
}
