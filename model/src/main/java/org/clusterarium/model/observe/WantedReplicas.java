package org.clusterarium.model.observe;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.OldNames;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.NodeAddress;

/** Queries {@code min-replicas-to-write} on masters that have it set. INFO reports only how many replicas are up to date. Thread-safe. */
final class WantedReplicas {
    private static final NodeCommand QUESTION = NodeCommand.of("CONFIG", "GET", NodeInfo.WANTED_REPLICAS);

    private final ClusterGateway gateway;
    private final Map<NodeAddress, Long> wanted = new ConcurrentHashMap<>();
    /** Servers that denied the query. They are not asked again, because each denial goes into the server's ACL log. */
    private final Map<NodeAddress, Boolean> forbidden = new ConcurrentHashMap<>();

    WantedReplicas(ClusterGateway gateway) {
        this.gateway = gateway;
    }

    /** Returns the INFO fields plus the required number of replicas from the previous poll. Refreshes that number in the background. */
    InfoReply addTo(InfoReply figures, NodeAddress server) {
        if (figures.number("min_slaves_good_slaves").orElse(0) == 0 || forbidden.containsKey(server)) {
            wanted.remove(server);
            return figures;
        }
        Map<String, String> fields = new LinkedHashMap<>(figures.fields());
        fields.put(NodeInfo.WANTED_REPLICAS, wanted.getOrDefault(server, 1L).toString());
        gateway.send(server, QUESTION)
                .thenCompose(reply -> OldNames.mayHelp(QUESTION, reply)
                        ? gateway.send(server, OldNames.of(QUESTION))
                        : CompletableFuture.completedFuture(reply))
                .thenAccept(reply -> {
                    reply.parameter().ifPresent(number -> wanted.put(server, number));
                    if (reply instanceof NodeReply.Error refusal && refusal.forbidsCommand()) {
                        forbidden.put(server, true);
                    }
                });
        return new InfoReply(fields);
    }
}
