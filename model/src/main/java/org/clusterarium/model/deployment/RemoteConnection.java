package org.clusterarium.model.deployment;

import java.util.List;
import java.util.Optional;

/** Port to the connection behind a deployment outside this program. Safe to ask from any thread; nothing blocks. */
public interface RemoteConnection {
    ConnectionSettings settings();

    /** Nodes that give no usable answer at present, in order of address. */
    List<Trouble> troubles();

    /** The first of the {@link #troubles()} that another user or password would end. */
    default Optional<Trouble> loginTrouble() {
        return troubles().stream().filter(trouble -> trouble.kind().isOfLogin()).findFirst();
    }

    /** Whether a migration of this program uses these servers. It can make them read-only at any moment. */
    default boolean isMigrating() {
        return false;
    }

    /** What this user may not do, as far as it is known, in order of command. */
    List<Permission> missing();

    /** Whether the servers could be asked what this user may do; if not, only what was refused already is known to be missing. */
    boolean permissionsKnown();

    /** Where nodes are reached that announce another address: what was saved, and what was found out since. */
    AddressMap routes();

    /**
     * Changes what the connection may send, from the next command on.
     *
     * @param confirmation what the user typed; for a deployment labelled PROD it must be the connection's name
     * @throws IllegalArgumentException if the confirmation is missing or wrong
     * @throws org.clusterarium.model.plan.RefusedException if the mode is not for servers of others (LAB), the audit log cannot be written, or an
     *     operation is under way
     */
    void switchMode(ConnectionMode mode, String confirmation);
}
