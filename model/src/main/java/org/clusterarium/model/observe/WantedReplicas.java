package org.clusterarium.model.observe;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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

    private static final String GOOD_REPLICAS = "min_slaves_good_slaves:";

    private final ClusterGateway gateway;
    private final Map<NodeAddress, Long> wanted = new ConcurrentHashMap<>();
    /** Servers that denied the query. They are not asked again, because each denial goes into the server's ACL log. */
    private final Map<NodeAddress, Boolean> forbidden = new ConcurrentHashMap<>();

    WantedReplicas(ClusterGateway gateway) {
        this.gateway = gateway;
    }

    /** Asks for the required number of replicas if a reply to INFO shows that it matters. The stage never fails. */
    CompletionStage<Void> refresh(NodeReply info, NodeAddress server) {
        // without a good replica, INFO alone proves that writes are refused
        boolean matters = info.text()
                .filter(text -> text.contains(GOOD_REPLICAS) && !text.contains(GOOD_REPLICAS + "0"))
                .isPresent();
        if (!matters || forbidden.containsKey(server)) {
            wanted.remove(server);
            return CompletableFuture.completedFuture(null);
        }
        return gateway.send(server, QUESTION)
                .thenCompose(reply -> OldNames.mayHelp(QUESTION, reply)
                        ? gateway.send(server, OldNames.of(QUESTION))
                        : CompletableFuture.completedFuture(reply))
                .thenAccept(reply -> {
                    reply.parameter().ifPresent(number -> wanted.put(server, number));
                    if (reply instanceof NodeReply.Error refusal && refusal.forbidsCommand()) {
                        forbidden.put(server, true);
                    }
                })
                .exceptionally(closed -> null);
    }

    /** Returns the INFO fields plus the required number of replicas from the last {@link #refresh}. */
    InfoReply addTo(InfoReply figures, NodeAddress server) {
        Long number = wanted.get(server);
        if (number == null) {
            return figures;
        }
        Map<String, String> fields = new LinkedHashMap<>(figures.fields());
        fields.put(NodeInfo.WANTED_REPLICAS, number.toString());
        return new InfoReply(fields);
    }
}
