package org.clusterarium.model.plan;

import java.util.List;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A host that leaves, and what comes in its place.
 *
 * @param host its machine, its address, or the name that its nodes announce
 * @param servers empty servers; there may be fewer or more than on the host
 * @param sentinels new Sentinels
 * @param remembered dead servers outside a cluster that only this program still knows, on any host
 * @param shutdown whether cluster nodes that leave are stopped. Other servers always are, because they would accept writes as masters of their own
 */
public record HostReplacement(
        String host,
        List<EmptyNode> servers,
        List<NodeAddress> sentinels,
        List<NodeAddress> remembered,
        boolean shutdown) {
    public HostReplacement {
        servers = List.copyOf(servers);
        sentinels = List.copyOf(sentinels);
        remembered = List.copyOf(remembered);
    }

    /** The failure domain that {@link #host} names. */
    public String machine(ClusterPicture picture) {
        return picture.topology().nodes().stream()
                .filter(node -> host.equals(picture.hostOf(node))
                        || host.equals(node.hostname())
                        || host.equals(node.address().machine()))
                .map(picture::hostOf)
                .findFirst()
                .orElse(host);
    }
}
