package org.clusterarium.model.parse;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * What servers from Redis 4.0 on learned later, with the release that brought it. Most of these are options or behaviour, which COMMAND does not list. So the
 * version that a server reports in INFO decides. Whether an operator has renamed or forbidden a command is another question.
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
    PAUSE_WRITES(6, 2),
    /** FAILOVER, by which a master hands over to its replica. */
    FAILOVER(6, 2, "failover"),
    /** CLUSTER FAILOVER works while the master has not sent its replicas anything yet. */
    FAILOVER_AT_OFFSET_ZERO(6, 2),
    /** SET with PXAT. */
    ABSOLUTE_SET(6, 2),
    /** PEXPIRETIME. Replicas get each expiry as a point in time. */
    EXPIRY_TIME(7, 0, "pexpiretime"),
    /** ACL DRYRUN. */
    ACL_DRYRUN(7, 0),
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

    /** Whether the server is too old for this. */
    public boolean isMissingIn(ReportedVersion server) {
        return server.product() == ReportedVersion.Product.REDIS && !server.isAtLeast(major, minor);
    }

    /** @param version such as {@code redis 5.0.4}; a server that reports none is not known to be too old */
    public boolean isMissingIn(String version) {
        return ReportedVersion.named(version).filter(this::isMissingIn).isPresent();
    }

    /** @param info with the server section */
    public boolean isMissingIn(InfoReply info) {
        return ReportedVersion.of(info).filter(this::isMissingIn).isPresent();
    }

    /** The first release of Redis that has it, such as {@code 6.2}. */
    public String since() {
        return major + "." + minor;
    }
}
