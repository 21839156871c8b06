package org.clusterarium.model.investigate;

import java.util.Collection;
import java.util.Map;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Sends diagnostic queries to all nodes at once and merges the replies. Only {@link #close} changes anything, and only {@link #hotKeys} puts load on the servers. No
 * server is blocked for more than 10 ms. All methods block. Nodes without a usable reply are left out and listed by {@link #participation()}.
 */
public interface Investigator {
    SlowLog slowLog();

    /** The slow log threshold of each node, in microseconds. */
    Map<NodeAddress, Long> slowLogThresholds();

    /** Which arguments of the commands in the log are keys. One server is asked for all. */
    KeyPositions keysOf(SlowLog log);

    /**
     * Lists the clients twice, a second apart, to measure their command rates.
     *
     * @param includesCrowded whether to include nodes with very many clients, which the query blocks for a while
     */
    ClientList clients(boolean includesCrowded);

    ConfigurationComparison configuration();

    LatencyComparison latency();

    /**
     * Closes connections, which needs the right to operate. The clients can connect again.
     *
     * @return how many were closed, and the errors of nodes that refused
     */
    ClosedConnections close(Collection<ClientConnection> clients);

    /** Returns the cheapest method for finding hot keys that all servers support. */
    HotKeys.Method hotKeyMethod();

    /** Finds the keys that clients use most. This needs the right to operate, and the consent of a person who knows what it costs. */
    HotKeys hotKeys(HotKeySearch search);

    /** Which nodes have answered all questions so far, and which have not. */
    Participation participation();
}
