package org.clusterarium.model.observe;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterarium.model.check.WriteCheck;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.OldNames;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Reads the settings that decide whether a server refuses writes, while its INFO shows that they matter. INFO counts the good replicas, but not the required ones.
 * It reports a failed snapshot, but not whether that stops writes. Thread-safe.
 */
final class WriteSettings {
    private static final NodeCommand WANTED_REPLICAS = NodeCommand.of("CONFIG", "GET", NodeInfo.WANTED_REPLICAS);
    private static final List<NodeCommand> SNAPSHOT_SETTINGS = WriteCheck.SNAPSHOT_SETTINGS.stream()
            .map(name -> NodeCommand.of("CONFIG", "GET", name))
            .toList();
    private static final String GOOD_REPLICAS = "min_slaves_good_slaves:";
    private static final String FAILED_SNAPSHOT = "rdb_last_bgsave_status:err";

    private final ClusterGateway gateway;
    private final Map<NodeAddress, Long> wantedReplicas = new ConcurrentHashMap<>();
    /** The servers whose last snapshot has failed, and whether that stops writes. */
    private final Map<NodeAddress, Boolean> stopsWrites = new ConcurrentHashMap<>();
    /** Servers that denied the query. They are not asked again, because each denial goes into the server's ACL log. */
    private final Map<NodeAddress, Boolean> forbidden = new ConcurrentHashMap<>();

    WriteSettings(ClusterGateway gateway) {
        this.gateway = gateway;
    }

    /** Asks for the settings that matter by a reply to INFO. The stage never fails. */
    CompletionStage<Void> refresh(NodeReply info, NodeAddress server) {
        String text = info.exact();
        // without a good replica, INFO alone proves that writes are refused
        boolean countsReplicas = text.contains(GOOD_REPLICAS) && !text.contains(GOOD_REPLICAS + "0");
        return readWantedReplicas(server, countsReplicas)
                .thenCompose(any -> readSnapshotSettings(server, text.contains(FAILED_SNAPSHOT)))
                .exceptionally(closed -> null);
    }

    private CompletionStage<Void> readWantedReplicas(NodeAddress server, boolean matters) {
        if (!matters || forbidden.containsKey(server)) {
            wantedReplicas.remove(server);
            return CompletableFuture.completedFuture(null);
        }
        return gateway.send(server, WANTED_REPLICAS)
                .thenCompose(reply -> OldNames.mayHelp(WANTED_REPLICAS, reply)
                        ? gateway.send(server, OldNames.of(WANTED_REPLICAS))
                        : CompletableFuture.completedFuture(reply))
                .thenAccept(reply -> {
                    reply.parameter().ifPresent(number -> wantedReplicas.put(server, number));
                    noteDenial(reply, server);
                });
    }

    private CompletionStage<Void> readSnapshotSettings(NodeAddress server, boolean hasFailed) {
        if (!hasFailed) {
            stopsWrites.remove(server);
            return CompletableFuture.completedFuture(null);
        }
        stopsWrites.putIfAbsent(server, WriteCheck.stopsWritesOnSnapshotError(Map.of()));
        return forbidden.containsKey(server)
                ? CompletableFuture.completedFuture(null)
                : gateway.sendAll(server, SNAPSHOT_SETTINGS)
                        .thenAccept(replies -> noteSnapshotSettings(replies, server));
    }

    private void noteSnapshotSettings(List<NodeReply> replies, NodeAddress server) {
        noteDenial(replies.getFirst(), server);
        if (replies.stream().allMatch(reply -> reply instanceof NodeReply.Array)) {
            Map<String, String> settings = new LinkedHashMap<>();
            replies.forEach(reply -> reply.fields().forEach((name, value) -> settings.put(name, value.exact())));
            stopsWrites.put(server, WriteCheck.stopsWritesOnSnapshotError(settings));
        }
    }

    private void noteDenial(NodeReply reply, NodeAddress server) {
        if (reply instanceof NodeReply.Error refusal && refusal.forbidsCommand()) {
            forbidden.put(server, true);
        }
    }

    /** Returns the INFO fields plus what the last {@link #refresh} has read. */
    InfoReply addTo(InfoReply figures, NodeAddress server) {
        Long replicas = wantedReplicas.get(server);
        InfoReply all = replicas == null ? figures : with(figures, NodeInfo.WANTED_REPLICAS, replicas.toString());
        return stopsWrites.getOrDefault(server, false) ? with(all, NodeInfo.MISCONF, "1") : all;
    }

    private static InfoReply with(InfoReply figures, String name, String value) {
        Map<String, String> fields = new LinkedHashMap<>(figures.fields());
        fields.put(name, value);
        return new InfoReply(fields);
    }
}
