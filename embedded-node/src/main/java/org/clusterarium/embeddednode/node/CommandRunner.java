package org.clusterarium.embeddednode.node;

import java.util.List;
import org.clusterarium.embeddednode.core.Client;

/** Runs the commands of clients, one at a time. */
interface CommandRunner {
    /** Runs a command, or refuses it, and writes the reply; false when it has to wait because clients are paused. */
    boolean dispatch(Client client, byte[][] args);

    /** Announces a client's next commands, so that their keys can be prefetched. */
    default void prefetch(Client client, List<byte[][]> commands) {}
}
