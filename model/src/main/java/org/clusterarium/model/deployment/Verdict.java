package org.clusterarium.model.deployment;

import java.util.Set;
import org.clusterarium.model.deployment.CommandPolicy.ArgumentLimit;

/** What a connection does with a command that a person typed. The console and {@code cluster call} have no other rule. */
public enum Verdict {
    /** The command only reads. */
    SEND,
    /** The command changes a server or its data: the user must confirm first. */
    ASK,
    /** The command would change a server or its data, and the connection is read-only. */
    READ_ONLY,
    /** The command could drop all data, stop the server, or block it for a long time. */
    DANGEROUS,
    /** The command is dangerous because a numeric argument exceeds its limit. */
    TOO_MUCH,
    /** The command's reply never ends, as with MONITOR or SUBSCRIBE. */
    ENDLESS,
    /** The command blocks until another client does something. */
    WAITS,
    /** The command only changes connection state. That is useless, because each command gets its own connection. */
    OWN_CONNECTION,
    /** The server does not know the command. */
    UNKNOWN;

    private static final Set<String> STREAMS = Set.of("MONITOR", "PSYNC", "SYNC");

    /**
     * Commands of administration are judged by {@link CommandPolicy}: servers give ACL LIST and ACL SETUSER the same flags. All others, also those of
     * modules, are judged by the flags that the server gives them.
     *
     * @param traits flags and ACL categories of the command, such as {@code readonly} and {@code @dangerous}; empty if the server does not know it
     */
    public static Verdict of(ConnectionMode mode, NodeCommand command, Set<String> traits) {
        boolean isHarmlessQuery = CommandPolicy.isHarmless(command);
        if (STREAMS.contains(command.name()) || command.name().endsWith("SUBSCRIBE")) {
            return ENDLESS;
        } else if (!isHarmlessQuery && changesConnectionState(traits)) {
            return OWN_CONNECTION;
        } else if (CommandPolicy.permits(mode, command)) {
            return isHarmlessQuery || mode == ConnectionMode.LAB ? SEND : ASK;
        } else if (ArgumentLimit.exceeded(mode, command).isPresent()) {
            return TOO_MUCH;
        } else if (CommandPolicy.permits(ConnectionMode.OPERATE, command)) {
            return READ_ONLY;
        } else if (traits.isEmpty()) {
            return UNKNOWN;
        } else if (traits.contains("@dangerous")) {
            return DANGEROUS;
        } else if (traits.contains("readonly")) {
            return ofReading(mode, command, traits);
        } else if (traits.contains("blocking")) {
            return WAITS;
        }
        return mode == ConnectionMode.OBSERVE ? READ_ONLY : ASK;
    }

    /** Judges a read-only command. XREAD blocks only with BLOCK. A script can run for any length of time. */
    private static Verdict ofReading(ConnectionMode mode, NodeCommand command, Set<String> traits) {
        if (traits.contains("blocking") && command.positionOf("BLOCK", 1) > 0) {
            return WAITS;
        } else if (traits.contains("@scripting")) {
            return mode == ConnectionMode.OBSERVE ? DANGEROUS : ASK;
        }
        return SEND;
    }

    private static boolean changesConnectionState(Set<String> traits) {
        boolean isState = traits.contains("@connection") || traits.contains("@transaction");
        return isState && !traits.contains("admin") && !traits.contains("blocking");
    }

    /** Whether the command may be sent, possibly after the user confirms. */
    public boolean isPermitted() {
        return this == SEND || this == ASK;
    }
}
