package org.clusterarium.model.serverlog;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kinds of log messages that are relevant to incidents, as Redis 4.0 to 8.8 and Valkey 8.1 to 9.1 word them ({@code cluster.c}, {@code cluster_legacy.c},
 * {@code replication.c}, {@code sentinel.c}, {@code server.c}). Each has its possible beginnings, separated by bars, and a pattern for the rest. The groups of the
 * pattern become the parts of a {@link Remark}. In a pattern, {@code ID1} and {@code ID2} stand for a node id that becomes the group {@code subject} or {@code other}.
 */
enum RemarkKind {
    /** The process starts. */
    STARTING("oO0OoO0OoO0Oo ", "\\w+ is starting.*"),
    /** The server's version: {@code subject}. */
    VERSION("Redis|Valkey|Redict|KeyDB", " version=(?<subject>[0-9.]+), .*"),
    /** The server's port {@code number} and mode {@code subject}. */
    MODE("Running mode=", "(?<subject>\\w+), port=(?<number>\\d{1,5})\\."),
    /** The server's own id: {@code subject}. */
    ID("No cluster configuration found, I'm |Node configuration loaded, I'm ", "ID1"),
    SENTINEL_ID("Sentinel ID is ", "ID1"),
    /** The server's own IP address: {@code subject}. */
    OWN_IP("IP address for this node updated to ", "(?<subject>\\S+)"),
    /** The server has read {@code number} keys from a file, or from its master. Since Redis 7.0. */
    KEYS_LOADED("Done loading RDB, keys loaded: ", "(?<number>\\d{1,18}),.*"),
    SNAPSHOT_LOADED("DB loaded from disk", ".*"),
    AOF_LOADED("DB loaded from append only file", ".*"),
    READY("Ready to accept connections|The server is now ready to accept connections", ".*"),

    /** The process got the signal {@code subject}. */
    SIGNALLED("Received ", "(?<subject>SIGTERM|SIGINT),? scheduling shutdown.*"),
    /** The server begins to shut down, after a signal or the command SHUTDOWN. */
    SHUTTING_DOWN("User requested shutdown", ".*"),
    FINAL_SAVE("Saving the final RDB snapshot", ".*"),
    /** The last line of an orderly end. */
    ENDED("Redis|Valkey|Sentinel|Redict|KeyDB", " is now ready to exit, bye bye\\.\\.\\."),
    CRASHED(
            "Redis|Valkey|valkey|Redict|KeyDB|=== ASSERTION FAILED|Guru Meditation",
            "(?: \\S+ crashed by signal| ===|: ).*"),
    OUT_OF_MEMORY("Out Of Memory allocating ", ".*"),
    /** The server ends because it cannot write or read one of its files. */
    GIVES_UP(
            "Fatal: can't update cluster config|Can't recover from AOF|Can't persist AOF|Fatal error loading the DB|Bad file format reading",
            ".*"),

    /** The process ends at its start, because another one has its port or its {@code nodes.conf}. */
    ALREADY_RUNNING(
            "Warning: Could not create server TCP|Could not create server TCP|Creating Server TCP|Sorry, the cluster configuration file",
            ".*(?:Address already in use|is already used by a different).*"),
    /** A client sent CLUSTER RESET. Old servers do not log that. */
    RESET("Cluster reset (user request|Node hard reset", ".*"),
    CLUSTER_STATE("Cluster state changed: ", "(?<subject>ok|fail)"),
    /** The node cannot reach most masters. Only Valkey says so. */
    IN_MINORITY("Cluster is currently down: I am part of a minority", ".*"),
    /** The node suspects {@code subject}: PFAIL. Redis logs this only with {@code loglevel debug}. */
    SUSPECTS("NODE |*** NODE ", "ID1 possibly failing\\.?"),
    /** The node marks {@code subject} as FAIL, because enough masters suspect it. */
    AGREED("Marking node ", "ID1 as failing \\(quorum reached\\)\\."),
    /** The node received a FAIL message about {@code subject} from {@code other}. */
    TOLD("FAIL message received from ", "ID2 about ID1"),
    CLEARED("Clear FAIL state for node ", "ID1 ?:.*"),
    /** The server will ask for votes in {@code number} ms; its rank is {@code subject}. */
    DELAYED("Start of election delayed for ", "(?<number>\\d{1,9}) milliseconds \\(rank #(?<subject>\\d{1,9}),.*"),
    /** The server asks for votes in epoch {@code number}. */
    ELECTION("Starting a failover election for epoch ", "(?<number>\\d{1,18}).*"),
    /** The server votes for {@code subject} in epoch {@code number}. */
    VOTED("Failover auth granted to ", "ID1 for epoch (?<number>\\d{1,18})"),
    /** The server refuses its vote to {@code subject}. */
    DENIED("Failover auth denied to ", "ID1.*"),
    TOO_OLD("Currently unable to failover: Disconnected from ", ".*"),
    ELECTION_EXPIRED("Currently unable to failover: Failover attempt expired", ".*"),
    WON("Failover election won: ", ".*"),
    /** The server has epoch {@code number} after a failover. */
    EPOCH("configEpoch set to ", "(?<number>\\d{1,18}) after successful failover"),
    /** The node becomes a replica of {@code subject} because it detected a configuration change. */
    FOLLOWS("Configuration change detected. Reconfiguring myself as a replica of ", "(?:node )?ID1.*"),
    /** The node {@code subject} replicates {@code other}. */
    REPLICATES("Node ", "ID1 is now a replica of node ID2 in shard .*"),
    /** The node {@code other} has replaced {@code subject}. Nodes log this when {@code subject} reports itself as a replica, which can be much later. */
    REPLACED("A failover occurred in shard ", "\\w+; node ID1 .* to node ID2 .*"),

    /** A client sent CLUSTER FAILOVER to this replica. */
    FAILOVER_REQUESTED("Manual failover user request accepted", ".*"),
    FAILOVER_FORCED("Forced failover user request accepted", ".*"),
    /** The master of this replica shuts down, and hands over first. */
    HANDED_OVER("Forced failover primary request accepted", ".*"),
    TAKEOVER("Taking over the ", "(?:master|primary) \\(user request.*"),
    /** The replica {@code subject} of this master got CLUSTER FAILOVER. */
    HANDOVER_REQUESTED("Manual failover requested by ", "(?:replica|slave) ID1\\."),
    FAILOVER_TIMED_OUT("Manual failover timed out", ".*"),
    /** A client sent SENTINEL FAILOVER for the master named {@code subject}. */
    SENTINEL_REQUESTED("Executing user requested FAILOVER of '", "(?<subject>.*)'"),
    /** A client made the server a replica of the server at {@code subject}; {@code other} describes the client. */
    TOLD_TO_FOLLOW("REPLICAOF |SLAVE OF ", "(?<subject>\\S+) enabled \\((?<other>.*)"),
    /** A client made the server a master; {@code other} describes the request and the client. */
    TOLD_TO_LEAD("MASTER MODE enabled (|PRIMARY MODE enabled (", "(?<other>.*)"),

    /** The replica connects to its master at {@code subject}. */
    CONNECTS("Connecting to |Reconnecting to ", "(?:MASTER|PRIMARY) (?<subject>\\S+).*"),
    MASTER_LOST("Connection with ", "(?:master|primary) lost\\."),
    /** No server listens at the address of its master. */
    REFUSED(
            "Error condition on socket for SYNC: Connection refused|Unable to connect to MASTER: Connection refused|Unable to connect to PRIMARY: Connection refused",
            ".*"),
    /** The system would not begin a connection to the master, with the error {@code subject}. If a name has no address, that error is left over from another call. */
    CANNOT_CONNECT("Unable to connect to MASTER: |Unable to connect to PRIMARY: ", "(?<subject>.*)"),
    /** The server's master does not answer. */
    MASTER_SILENT(
            "MASTER timeout|PRIMARY timeout|Timeout connecting to the |Error condition on socket for SYNC: No route to host"
                    + "|Error condition on socket for SYNC: Connection timed out|Error condition on socket for SYNC: Host is unreachable"
                    + "|Error condition on socket for SYNC: Operation now in progress",
            ".*"),
    LOGIN_REFUSED(
            "Unable to AUTH to |MASTER aborted replication with an error: NOAUTH|Unexpected reply to PSYNC from master: -NOAUTH"
                    + "|Unexpected reply to PSYNC from primary: -NOAUTH|PRIMARY aborted replication with an error: NOAUTH"
                    + "|Unexpected reply to PSYNC from master: -NOPERM|MASTER aborted replication with an error: NOPERM"
                    + "|Unexpected reply to PSYNC from primary: -NOPERM|PRIMARY aborted replication with an error: NOPERM",
            ".*"),
    /** The server's master answers its PING with the lasting error {@code subject}, as in protected mode. */
    PING_REFUSED(
            "Error reply to PING from ",
            "(?:master|primary): '-(?<subject>(?:DENIED|MISCONF|ERR) .*?)(?: because|[.,']).*"),
    /** The server lost its replica at {@code subject}. */
    REPLICA_LOST("Connection with replica |Connection with slave ", "(?<subject>\\S+:\\d+) lost\\."),
    /** The server's replica at {@code subject} does not answer. */
    REPLICA_SILENT("Disconnecting timedout ", "(?:replica|slave)(?: \\([^)]*\\))?: (?<subject>\\S+:\\d+)"),
    SYNC_BEGINS("MASTER <-> |PRIMARY <-> ", "(?:REPLICA|SLAVE) sync started"),
    MASTER_ANSWERS("Master replied to PING|Primary replied to PING", ".*"),
    /** The replica gets a full copy. Its master has the replication id {@code subject}, unless the copy comes over a second connection. */
    FULL_SYNC(
            "Full resync from |PSYNC is not possible, initialize RDB|<Dual Channel> PSYNC is not possible",
            "(?:(?:master|primary): ID1:)?.*"),
    /** The server's master has the replication id {@code subject} now. */
    MASTER_ID("Master replication ID changed to |Primary replication ID changed to ", "ID1"),
    /** The server's own replication id as a master: {@code subject}. */
    OWN_REPLICATION_ID(
            "Replication backlog created|Setting secondary replication ID|Partial resynchronization not accepted: Replication ID",
            ".*(?:replication IDs are '|New replication ID is )ID1.*"),
    SYNCED_FULLY("MASTER <-> |PRIMARY <-> ", "(?:REPLICA|SLAVE) sync: Finished with success"),
    SYNCED_PARTIALLY("Successful partial resynchronization with ", ".*"),
    /** The replica has waited too long for its copy. */
    COPY_TIMED_OUT("Timeout receiving bulk data from ", ".*"),
    /** The master gives up a copy, because it has lost the replica. */
    COPY_ABORTED("Diskless rdb transfer, last replica dropped", ".*"),
    /** The server cannot read the format {@code number} of a copy. */
    FORMAT_UNKNOWN("Can't handle RDB format version ", "(?<number>\\d{1,9})"),
    /** A replica at {@code subject} asks for synchronization. */
    ASKED("Replica |Slave ", "(?<subject>\\S+:\\d+) asks for synchronization"),
    /** The master makes a full copy for a replica. */
    COPY_BEGINS("Starting BGSAVE for SYNC", ".*"),
    /** The replica at {@code subject} has received a full copy. */
    COPY_SENT("Synchronization with replica |Synchronization with slave ", "(?<subject>\\S+:\\d+) succeeded"),
    /** The master drops a replica whose output buffer is full. */
    BUFFER_FULL("Client ", ".* flags=\\w*S.* for overcoming of output buffer limits\\."),

    /** The host name {@code subject} has no address. */
    UNRESOLVED("Failed to resolve hostname '", "(?<subject>.*)'"),
    /** A Sentinel's event {@code subject} with the text {@code other}. */
    EVENT("+|-", "[a-z][a-z0-9-]*(?: (?<other>.*))?"),

    /** The server cannot open the file for a snapshot, for the reason {@code subject}. A full disk has a kind of its own. */
    SAVE_FAILED("Failed opening ", ".* for saving: (?!No space left|Disk quota)(?<subject>.*)"),

    /** A warning that has the system's words for a full disk. */
    DISK_FULL,
    /** The line in which a node that was removed from its cluster calls it down. {@link ClusterResets} gives it this kind. */
    LEFT,
    /** A line of the kernel or systemd, which {@link OomKills} finds. */
    OOM_KILLED,
    /** A warning of no other kind. */
    NOT_UNDERSTOOD;

    /** Servers write a node with its name, if it has one, or with its address. */
    private static final String NODE = "(?<%s>[0-9a-f]{40})(?: \\([^)]*\\))?";

    /** The possible beginnings; none for the kinds that other classes recognise. */
    final List<String> beginnings;

    private final Pattern rest;
    private final Map<String, Integer> groups;

    RemarkKind() {
        beginnings = List.of();
        rest = Pattern.compile("");
        groups = Map.of();
    }

    RemarkKind(String beginnings, String rest) {
        this.beginnings = List.of(beginnings.split("\\|"));
        this.rest =
                Pattern.compile(rest.replace("ID1", NODE.formatted("subject")).replace("ID2", NODE.formatted("other")));
        groups = Map.copyOf(this.rest.namedGroups());
    }

    /** Parses a message that has one of the beginnings, of this length. Empty if the rest does not match. */
    Optional<Remark> parse(LogLine line, int prefixLength, String file, long lineNumber) {
        String message = line.message();
        Matcher match = rest.matcher(message).region(prefixLength, message.length());
        if (!match.matches()) {
            return Optional.empty();
        }
        String figure = group(match, "number");
        return Optional.of(new Remark(
                line.role(),
                line.micros(),
                this,
                this == EVENT ? message.split(" ", 2)[0] : group(match, "subject"),
                group(match, "other"),
                figure.isEmpty() ? 0 : Long.parseLong(figure),
                new LogQuote(file, lineNumber, message)));
    }

    private String group(Matcher match, String name) {
        Integer number = groups.get(name);
        return number == null ? "" : Objects.requireNonNullElse(match.group(number), "");
    }
}
