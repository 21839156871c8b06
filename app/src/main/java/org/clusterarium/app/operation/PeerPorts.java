package org.clusterarium.app.operation;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;

/**
 * At which ports servers send keys to each other. Those with {@code tls-cluster} use TLS, and others do not, whichever port we have reached them
 * by: a MIGRATE to the wrong port waits for its timeout ({@code cluster.c}, migrateGetSocket).
 */
final class PeerPorts {
    /** Of servers that were not asked. */
    static final PeerPorts AS_ANNOUNCED = new PeerPorts(Map.of());

    private static final List<NodeCommand> QUESTIONS = Stream.of(
                    "tls-cluster", "port", "tls-port", "cluster-announce-port", "cluster-announce-tls-port")
            .map(setting -> NodeCommand.of("CONFIG", "GET", setting))
            .toList();

    private final Map<String, Map<String, String>> settings;

    private PeerPorts(Map<String, Map<String, String>> settings) {
        this.settings = settings;
    }

    /** Asks all beside each other; {@link #of} takes the answers. */
    static Map<String, CompletableFuture<List<NodeReply>>> ask(ClusterGateway gateway, Collection<NodeAddress> nodes) {
        Map<String, CompletableFuture<List<NodeReply>>> asked = new HashMap<>();
        for (NodeAddress node : nodes) {
            asked.computeIfAbsent(
                    node.hostAndPort(),
                    first -> ServerQuery.send(gateway, node, QUESTIONS).toCompletableFuture());
        }
        return asked;
    }

    /**
     * Blocks until all have answered. For those that may not tell, what they announce has to do.
     *
     * @throws RefusedException if one gives no answer
     */
    static PeerPorts of(Map<String, CompletableFuture<List<NodeReply>>> asked) {
        Map<String, Map<String, String>> settings = new HashMap<>();
        asked.forEach(
                (node, replies) -> settings.put(node, settings(ServerQuery.requireAnswers(node, replies.join()))));
        return new PeerPorts(settings);
    }

    private static Map<String, String> settings(List<NodeReply> replies) {
        Map<String, String> settings = new HashMap<>();
        for (NodeReply reply : replies) {
            List<byte[]> words = reply.texts();
            for (int i = 0; i + 1 < words.size(); i += 2) {
                settings.put(text(words.get(i)), text(words.get(i + 1)));
            }
        }
        return settings;
    }

    private static String text(byte[] word) {
        return new String(word, StandardCharsets.UTF_8);
    }

    /**
     * Where the source reaches the target.
     *
     * @param target as it announces itself
     * @throws RefusedException if the target listens for no such connections
     */
    NodeAddress between(NodeAddress source, NodeAddress target) {
        String encrypted = settings.getOrDefault(source.hostAndPort(), Map.of()).get("tls-cluster");
        Map<String, String> ofTarget = settings.getOrDefault(target.hostAndPort(), Map.of());
        if (encrypted == null || !ofTarget.containsKey("tls-port")) {
            return target;
        }
        String kind = encrypted.equals("yes") ? "tls-port" : "port";
        int port = number(ofTarget, kind);
        if (port == 0) {
            throw new RefusedException(
                    PlanObstacle.NO_COMMON_PORT, source.hostAndPort(), target.hostAndPort(), kind, encrypted);
        }
        int announced = number(ofTarget, "cluster-announce-" + kind);
        return new NodeAddress(target.host(), announced == 0 ? port : announced, target.busPort());
    }

    private static int number(Map<String, String> settings, String name) {
        String value = settings.getOrDefault(name, "");
        return value.matches("[0-9]{1,5}") ? Integer.parseInt(value) : 0;
    }
}
