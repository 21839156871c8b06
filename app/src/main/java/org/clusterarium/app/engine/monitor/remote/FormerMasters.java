package org.clusterarium.app.engine.monitor.remote;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;

/**
 * Remembers the servers that Sentinels have named as master. Sentinels forget a dead one after SENTINEL RESET or REMOVE. If it returns, it takes writes, and no member
 * leads to it. Thread-safe.
 */
final class FormerMasters {
    /** Containers get a new address at each start, and each address here costs attempts to connect. */
    private static final int MAX_FORGOTTEN = 8;

    private final SequencedSet<NodeAddress> named = new LinkedHashSet<>();

    /** Takes the latest reports into account, and returns the announced addresses of present and former masters. */
    synchronized List<NodeAddress> update(SentinelReports sentinels) {
        List<NodeAddress> present = sentinels.namedMasters();
        present.forEach(named::addLast);
        while (!present.isEmpty() && named.size() > present.size() + MAX_FORGOTTEN) {
            named.removeFirst();
        }
        return List.copyOf(named);
    }
}
