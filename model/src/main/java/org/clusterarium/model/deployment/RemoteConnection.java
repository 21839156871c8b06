package org.clusterarium.model.deployment;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.kubernetes.KubeRight;
import org.clusterarium.model.kubernetes.PodAccess;

/** The connection to a deployment that this program did not start. Safe to call from any thread; nothing blocks. */
public interface RemoteConnection {
    ConnectionSettings settings();

    /** Nodes that give no usable answer at present, in order of address. */
    List<Trouble> troubles();

    /** The first of the {@link #troubles()} that a different user or password would fix. */
    default Optional<Trouble> loginTrouble() {
        return troubles().stream()
                .filter(trouble -> trouble.kind().isLoginFailure())
                .findFirst();
    }

    /** Empty unless the servers are reached through Kubernetes. */
    default Optional<PodAccess> podAccess() {
        return Optional.empty();
    }

    /** The rights that Kubernetes has denied to this connection. */
    default List<KubeRight> missingInKubernetes() {
        return List.of();
    }

    /** Whether a migration of this program uses these servers. It can make them read-only at any moment. */
    default boolean isMigrating() {
        return false;
    }

    /** The permissions that this user is known to lack, in order of command. */
    List<Permission> missing();

    /** Whether the servers could be queried for this user's permissions. If not, only commands already refused are known to be missing. */
    boolean permissionsKnown();

    /** Where nodes are reached that announce another address: what was saved, and what was found out since. */
    AddressMap routes();

    /**
     * Changes what the connection may send, from the next command on.
     *
     * @param confirmation what the user typed; for a deployment labelled PROD it must be the connection's name
     * @throws IllegalArgumentException if the confirmation is missing or wrong
     * @throws org.clusterarium.model.plan.RefusedException if the mode is LAB, which remote servers cannot use, the audit log cannot be written, or an operation is
     *     under way
     */
    void switchMode(ConnectionMode mode, String confirmation);
}
