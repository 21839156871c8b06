package org.clusterarium.model.topology;

import java.util.List;

/**
 * The server that an address has led to. Stored with work that another process may continue, so that it does not go on with an unrelated server.
 *
 * @param nodeId empty outside a cluster
 * @param histories its replication ids
 * @param port on which the server listens
 * @param seenMillis Unix time at which it last proved its identity
 */
public record Sighting(
        NodeAddress address,
        String runId,
        String nodeId,
        List<String> histories,
        boolean wasMaster,
        long port,
        long seenMillis) {
    public Sighting {
        histories = List.copyOf(histories);
    }
}
