package org.clusterarium.model.deployment;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.topology.NodeAddress;

/** Keeps the passwords of a change in the memory of one connection, because plans and journals are files. */
public interface PasswordHolder {
    /** @param old needed only for the way back, and only of another user than that of the connection */
    void hold(char[] next, Optional<char[]> old);

    /** The new password; empty if none was given to this connection. */
    Optional<String> next();

    /** The password that is replaced: the one that was given, or else the one with which we log in at this server as this user. */
    Optional<String> old(String user, NodeAddress server);

    /** What the replies of this connection show in place of a password: see {@link SecretLabels}. */
    String label(String password);

    /** From now on, logs in with the new password wherever it logs in as this user at these servers. */
    void adopt(String user, List<NodeAddress> servers);
}
