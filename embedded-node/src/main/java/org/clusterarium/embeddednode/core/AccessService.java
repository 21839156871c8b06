package org.clusterarium.embeddednode.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ACL users of a node, and client authentication (acl.c). */
public interface AccessService {
    /** Sets a new client, or one that sent RESET, to the user {@code default}. It is authenticated at once if no password is needed. */
    void begin(Client client);

    /** Authenticates the client as this user. Returns false, and records the failure, if the password is wrong or the user is unknown or disabled. */
    boolean authenticate(Client client, byte[] command, byte[] user, byte[] password);

    /** Whether clients need not authenticate. */
    boolean isOpen();

    /** Whether the user {@code default} needs no password, disabled or not. */
    boolean defaultNeedsNoPassword();

    /** Whether the client has to authenticate before anything else. */
    default boolean mustAuthenticate(Client client) {
        return !client.authenticated && !isOpen();
    }

    /** Applies a new {@code requirepass} from CONFIG SET to the user {@code default}; empty for no password. */
    void passwordChanged(String requirepass);

    /** Whether there is a user of that name. */
    boolean exists(String user);

    /** Whether the client's user may run this command and may also read all keys. */
    boolean mayReadAllKeys(Client client, byte[][] args);

    /** The users as {@code user} lines for the configuration file; null if they are kept in an ACL file. */
    @Nullable
    List<String> configurationLines();
}
