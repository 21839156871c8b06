package org.clusterarium.model.availability;

import java.util.List;
import org.clusterarium.model.topology.NodeId;

/**
 * A master with its replicas outside a cluster. A whole cluster is one, because its slots tell its shards apart.
 *
 * @param number identifies it while its servers come and go
 * @param name that Sentinels give it; empty without Sentinels
 * @param servers empty for a cluster
 */
public record Shard(int number, String name, List<NodeId> servers) {
    public static final Shard CLUSTER = new Shard(0, "", List.of());

    public Shard {
        servers = List.copyOf(servers);
    }
}
