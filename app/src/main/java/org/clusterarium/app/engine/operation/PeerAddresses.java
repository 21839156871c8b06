package org.clusterarium.app.engine.operation;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.survey.JoinCandidates;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Where servers reach each other, which can differ from what they list for clients. A source uses TLS only if it has {@code tls-cluster}, regardless of how we
 * connect, and a MIGRATE to the wrong port waits for its timeout ({@code cluster.c}, migrateGetSocket). Valkey can list an IP address that only clients reach.
 */
final class PeerAddresses {
    /** Uses the listed addresses, without asking the servers. */
    static final PeerAddresses AS_ANNOUNCED = new PeerAddresses(Map.of(), node -> () -> node);

    private static final String ANNOUNCED_IP = "cluster-announce-ip";
    private static final List<NodeCommand> QUESTIONS = Stream.of(
                    "tls-cluster", "port", "tls-port", "cluster-announce-*")
            .map(setting -> NodeCommand.of("CONFIG", "GET", setting))
            .toList();

    private final Map<String, Map<String, String>> settings;
    private final Function<NodeAddress, Supplier<NodeAddress>> follower;

    private PeerAddresses(
            Map<String, Map<String, String>> settings, Function<NodeAddress, Supplier<NodeAddress>> follower) {
        this.settings = settings;
        this.follower = follower;
    }

    /** See {@link ClusterGateway#follow}. */
    Supplier<NodeAddress> follow(NodeAddress listed) {
        return follower.apply(listed);
    }

    /** Queries the settings of all nodes in parallel; pass the result to {@link #of}. */
    static Map<NodeAddress, CompletableFuture<List<NodeReply>>> ask(
            ClusterGateway gateway, Collection<NodeAddress> nodes) {
        Map<NodeAddress, CompletableFuture<List<NodeReply>>> asked = new HashMap<>();
        nodes.forEach(node ->
                asked.put(node, ServerQuery.send(gateway, node, QUESTIONS).toCompletableFuture()));
        return asked;
    }

    /**
     * Blocks until all servers have replied. If a server refuses CONFIG GET, its listed address is used.
     *
     * @throws RefusedException if a server does not reply
     */
    static PeerAddresses of(ClusterGateway gateway, Map<NodeAddress, CompletableFuture<List<NodeReply>>> asked) {
        Map<String, Map<String, String>> settings = new HashMap<>();
        asked.forEach((node, replies) -> {
            Map<String, String> own =
                    ServerQuery.settings(ServerQuery.requireAnswers(node.hostAndPort(), replies.join()));
            if (hidesOwnIp(node, own) && "".equals(own.get(ANNOUNCED_IP))) {
                JoinCandidates.localAddress(gateway, node).ifPresent(ip -> own.put(ANNOUNCED_IP, ip));
            }
            settings.put(node.hostAndPort(), own);
        });
        return new PeerAddresses(settings, gateway::follow);
    }

    /** A node that has met no other is known by the name that the user has typed, and MEET takes no names. */
    private static boolean hidesOwnIp(NodeAddress listed, Map<String, String> settings) {
        return !NodeAddress.IpText.isAddress(listed.host())
                || Stream.of("cluster-announce-client-ipv4", "cluster-announce-client-ipv6")
                        .anyMatch(setting -> !settings.getOrDefault(setting, "").isEmpty());
    }

    /** A listed node with the IP address at which the other nodes reach it. */
    NodeAddress onBus(NodeAddress listed) {
        Map<String, String> own = settings.getOrDefault(listed.hostAndPort(), Map.of());
        String ip = own.getOrDefault(ANNOUNCED_IP, "");
        return hidesOwnIp(listed, own) && !ip.isEmpty() ? new NodeAddress(ip, listed.port(), listed.busPort()) : listed;
    }

    /**
     * Where the source sends keys to the target.
     *
     * @param target as it is listed
     * @throws RefusedException if the target listens for no such connections
     */
    NodeAddress between(NodeAddress source, NodeAddress target) {
        Map<String, String> ofSource = settings.getOrDefault(source.hostAndPort(), Map.of());
        Map<String, String> ofTarget = settings.getOrDefault(target.hostAndPort(), Map.of());
        NodeAddress listed = onBus(target);
        if (ofSource.isEmpty() || ofTarget.isEmpty()) {
            return listed;
        }
        // a server that was built without TLS lacks the setting
        String encrypted = ofSource.getOrDefault("tls-cluster", "no");
        String kind = encrypted.equals("yes") ? "tls-port" : "port";
        int port = number(ofTarget, kind);
        if (port == 0) {
            throw new RefusedException(
                    PlanObstacle.NO_COMMON_PORT, source.hostAndPort(), target.hostAndPort(), kind, encrypted);
        }
        int announced = number(ofTarget, "cluster-announce-" + kind);
        return new NodeAddress(listed.host(), announced == 0 ? port : announced, target.busPort());
    }

    private static int number(Map<String, String> settings, String name) {
        String value = settings.getOrDefault(name, "");
        return value.matches("[0-9]{1,5}") ? Integer.parseInt(value) : 0;
    }
}
