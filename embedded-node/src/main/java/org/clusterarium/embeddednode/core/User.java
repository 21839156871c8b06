package org.clusterarium.embeddednode.core;

/** The ACL user of a client. Its permissions can change while clients are connected as that user. */
public interface User {
    /** Returns the user's name, as given to ACL SETUSER. */
    String name();

    /** Whether no command, key or channel is denied: nothing needs to be checked. */
    boolean mayDoEverything();
}
