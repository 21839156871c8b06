package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kinds of log messages that are relevant to failovers, as Redis 7.0 to 8.6 and Valkey 8.1 to 9.1 word them ({@code cluster.c}, {@code cluster_legacy.c},
 * {@code replication.c}, {@code server.c}). The groups of each pattern become the parts of a {@link Remark}.
 */
enum RemarkKind {
    /** The process starts. */
    STARTING("", "oO0OoO0OoO0Oo \\w+ is starting.*"),
    /** Its version: {@code subject}. */
    VERSION("", "\\w+ version=(?<subject>[0-9.]+), .*"),
    /** Its port {@code number} and mode {@code subject}. */
    MODE("Running mode=", "(?<subject>\\w+), port=(?<number>\\d+)\\."),
    /** Its own id: {@code subject}. */
    ID("No cluster configuration found, I'm ", "(?<subject>[0-9a-f]{40})"),
    ID_LOADED("Node configuration loaded, I'm ", "(?<subject>[0-9a-f]{40})"),
    SENTINEL_ID("Sentinel ID is ", "(?<subject>[0-9a-f]{40})"),
    /** Its own IP address: {@code subject}. */
    OWN_IP("IP address for this node updated to ", "(?<subject>\\S+)"),
    READY("Ready to accept connections", ".*"),
    /** The last line of an orderly end. */
    ENDED("", "\\w+ is now ready to exit, bye bye\\.\\.\\."),
    /** The process crashes. */
    CRASHED("", "\\S+ \\S+ crashed by signal: .*"),
    CLUSTER_STATE("Cluster state changed: ", "(?<subject>ok|fail)"),
    /** The node suspects {@code subject}: PFAIL. Redis logs this only with {@code loglevel debug}. */
    SUSPECTS("NODE ", "ID1 possibly failing\\."),
    SUSPECTS_TOO("*** NODE ", "ID1 possibly failing"),
    /** The node marks {@code subject} as FAIL, because enough masters suspect it. */
    AGREED("Marking node ", "ID1 as failing \\(quorum reached\\)\\."),
    /** The node received a FAIL message about {@code subject} from {@code other}. */
    TOLD("FAIL message received from ", "ID2 about ID1"),
    CLEARED("Clear FAIL state for node ", "ID1 ?:.*"),
    /** It will ask for votes in {@code number} ms; its rank is {@code subject}. */
    DELAYED("Start of election delayed for ", "(?<number>\\d+) milliseconds \\(rank #(?<subject>\\d+),.*"),
    /** It asks for votes in epoch {@code number}. */
    ELECTION("Starting a failover election for epoch ", "(?<number>\\d+).*"),
    /** It votes for {@code subject} in epoch {@code number}. */
    VOTED("Failover auth granted to ", "ID1 for epoch (?<number>\\d+)"),
    WON("Failover election won: ", ".*"),
    /** It has epoch {@code number} after a failover. */
    EPOCH("configEpoch set to ", "(?<number>\\d+) after successful failover"),
    /** The node becomes a replica of {@code subject} because it detected a configuration change. */
    FOLLOWS("Configuration change detected. Reconfiguring myself as a replica of ", "(?:node )?ID1.*"),
    /** The node {@code subject} replicates {@code other}. */
    REPLICATES("Node ", "ID1 is now a replica of node ID2 in shard .*"),
    /** A client made the server a replica of the server at {@code subject}; {@code other} is its own address, then client details. */
    TOLD_TO_FOLLOW("REPLICAOF ", "(?<subject>\\S+) enabled \\(user request from '.* laddr=(?<other>.*)"),
    /** A client made the server a master; {@code other} is its own address, then client details. */
    TOLD_TO_LEAD("", "(?:MASTER|PRIMARY) MODE enabled \\(user request from '.* laddr=(?<other>.*)"),
    /** The replica connects to its master at {@code subject}. */
    CONNECTS("Connecting to ", "(?:MASTER|PRIMARY) (?<subject>\\S+)"),
    RECONNECTS("Reconnecting to ", "(?:MASTER|PRIMARY) (?<subject>\\S+).*"),
    MASTER_LOST("Connection with ", "(?:master|primary) lost\\."),
    /** No server listens at the address of its master. */
    REFUSED("Error condition on socket for SYNC: ", "Connection refused"),
    /** It lost its replica at {@code subject}. */
    REPLICA_LOST("Connection with replica ", "(?<subject>\\S+:\\d+) lost\\."),
    SYNC_BEGINS("", "(?:MASTER|PRIMARY) <-> REPLICA sync started"),
    SYNCED_FULLY("", "(?:MASTER|PRIMARY) <-> REPLICA sync: Finished with success"),
    SYNCED_PARTIALLY("Successful partial resynchronization with ", ".*"),
    /** A replica at {@code subject} asks for synchronization. */
    ASKED("Replica ", "(?<subject>\\S+:\\d+) asks for synchronization"),
    /** A Sentinel's event {@code subject} with the text {@code other}. */
    EVENT("", "(?<subject>[+-][a-z][a-z0-9-]*) ?(?<other>.*)");

    /** Servers write a node with its name, if it has one, or with its address. */
    private static final String NODE = "(?<%s>[0-9a-f]{40})(?: \\([^)]*\\))?";

    private static final Map<Character, List<RemarkKind>> BY_FIRST = new HashMap<>();

    /** The possible first characters of the messages that have no fixed prefix. */
    private static final Map<RemarkKind, String> FIRST = Map.of(
            STARTING, "o",
            VERSION, "RV",
            ENDED, "RVS",
            CRASHED, "RV",
            TOLD_TO_LEAD, "MP",
            SYNC_BEGINS, "MP",
            SYNCED_FULLY, "MP",
            EVENT, "+-");

    static {
        for (RemarkKind kind : values()) {
            String first = kind.beginning.isEmpty() ? FIRST.getOrDefault(kind, "") : kind.beginning.substring(0, 1);
            first.chars()
                    .forEach(one -> BY_FIRST.computeIfAbsent((char) one, none -> new ArrayList<>())
                            .add(kind));
        }
    }

    private final String beginning;
    private final Pattern rest;
    private final boolean hasSubject;
    private final boolean hasOther;
    private final boolean hasNumber;

    RemarkKind(String beginning, String rest) {
        this.beginning = beginning;
        String pattern = rest.replace("ID1", NODE.formatted("subject")).replace("ID2", NODE.formatted("other"));
        this.rest = Pattern.compile(pattern);
        hasSubject = pattern.contains("<subject>");
        hasOther = pattern.contains("<other>");
        hasNumber = pattern.contains("<number>");
    }

    /** Parses a log line; empty if it is not relevant. */
    static Optional<Remark> read(LogLine line) {
        String message = line.message();
        if (message.isEmpty()) {
            return Optional.empty();
        }
        for (RemarkKind kind : BY_FIRST.getOrDefault(message.charAt(0), List.of())) {
            if (message.startsWith(kind.beginning)) {
                Matcher match = kind.rest.matcher(message);
                if (match.region(kind.beginning.length(), message.length()).matches()) {
                    return Optional.of(kind.remark(line, match));
                }
            }
        }
        return Optional.empty();
    }

    private Remark remark(LogLine line, Matcher match) {
        return new Remark(
                line.role(),
                line.micros(),
                this,
                hasSubject ? match.group("subject") : "",
                hasOther ? match.group("other") : "",
                hasNumber ? Long.parseLong(match.group("number")) : 0);
    }
}
