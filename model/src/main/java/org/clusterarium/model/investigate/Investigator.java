package org.clusterarium.model.investigate;

import java.util.Collection;
import java.util.Map;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Puts the same few questions to all nodes at once, and merges the answers. Only {@link #close} changes anything, only {@link #hotKeys} costs the
 * servers time, and none is held up for more than 10 ms. Blocks. Nodes that answer nothing useful are left out and told by {@link #participation()}.
 */
public interface Investigator {
    SlowLog slowLog();

    /** From how many microseconds on nodes log a command. */
    Map<NodeAddress, Long> slowLogThresholds();

    /** Which arguments of the commands in the log are keys. One server is asked for all. */
    KeyPlaces keysOf(SlowLog log);

    /**
     * Looks twice, a second apart, to see who sends how much.
     *
     * @param also whether nodes with very many clients are asked too, which holds them up
     */
    ClientList clients(boolean also);

    ConfigurationComparison configuration();

    LatencyComparison latency();

    /**
     * Closes connections, which needs the right to operate. The clients can connect again.
     *
     * @return how many were closed, and what nodes said that refused it
     */
    ClosedConnections close(Collection<ClientConnection> clients);

    /** The way to find hot keys that costs the servers least, of those that all of them know. */
    HotKeys.Method hotKeyWay();

    /** Finds the keys that clients use most. This needs the right to operate, and the consent of a person who knows what it costs. */
    HotKeys hotKeys(HotKeySearch search);

    /** Which nodes have answered all questions so far, and which have not. */
    Participation participation();
}
