package org.clusterarium.model.parse;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * What servers from Redis 4.0 on learned later, with the release that brought it. {@link Abilities} asks a server which of them it has.
 */
public enum Ability {
    /** REPLICAOF and the other names with "replica". Older servers know only those with "slave". */
    REPLICA_NAMES(5, 0, "replicaof"),
    /** RESTORE with ABSTTL. */
    ABSOLUTE_RESTORE(5, 0),
    /** Replicas get the writes of a script, not its text. */
    SCRIPT_EFFECTS(5, 0),
    /** Users with rights. */
    ACL(6, 0, "acl"),
    /** CLIENT PAUSE WRITE and CLIENT UNPAUSE. */
    PAUSE_WRITES(6, 2, "client|unpause"),
    /** FAILOVER, by which a master hands over to its replica. */
    FAILOVER(6, 2, "failover"),
    /** CLUSTER FAILOVER works while the master has not sent its replicas anything yet. */
    FAILOVER_AT_OFFSET_ZERO(6, 2),
    /** {@code cluster-allow-replica-migration}. */
    OPTIONAL_REPLICA_MIGRATION(6, 2),
    /** SET with PXAT. */
    ABSOLUTE_SET(6, 2),
    /** PEXPIRETIME. Replicas get each expiry as a point in time. */
    EXPIRY_TIME(7, 0, "pexpiretime"),
    /** CONFIG GET with several parameters. */
    SEVERAL_PARAMETERS(7, 0),
    /** Replicas share the backlog as their output buffer, and the limits for clients do not apply to a master's stream. */
    SHARED_REPLICATION_BUFFER(7, 0),
    /** ACL DRYRUN. */
    ACL_DRYRUN(7, 0, "acl|dryrun"),
    /** FUNCTION and FCALL. */
    FUNCTIONS(7, 0, "function");

    private final int major;
    private final int minor;
    private final String command;

    Ability(int major, int minor) {
        this(major, minor, "");
    }

    Ability(int major, int minor, String command) {
        this.major = major;
        this.minor = minor;
        this.command = command;
    }

    /**
     * The ability that a command stands for; empty for commands that Redis 4.0 has too.
     *
     * @param aclName such as {@code failover} or {@code acl|setuser}
     */
    public static Optional<Ability> ofCommand(String aclName) {
        return Stream.of(values())
                .filter(one -> (aclName + "|").startsWith(one.command + "|"))
                .findFirst();
    }

    /** The command that gives this ability, as COMMAND INFO names it; empty for options and behaviour. */
    Optional<String> command() {
        return Optional.of(command).filter(name -> !name.isEmpty());
    }

    /** A data command that came with the same release. Operators have no reason to disable it. */
    String commandOfSameRelease() {
        return switch (major) {
            case 5 -> "zpopmin";
            case 6 -> minor == 0 ? "lpos" : "getex";
            default -> "lmpop";
        };
    }

    boolean isNewerThan(ReportedVersion server) {
        return server.product() == ReportedVersion.Product.REDIS && !server.isAtLeast(major, minor);
    }
}
