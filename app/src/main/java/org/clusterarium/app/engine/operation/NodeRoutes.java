package org.clusterarium.app.engine.operation;

import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/** The announced addresses of the nodes of an operation, and the port and credentials that MIGRATE needs to reach each of them. */
public final class NodeRoutes {
    private final Map<NodeId, NodeAddress> addresses = new TreeMap<>();
    private final List<NodeId> masters;
    private final List<NodeId> members;
    private final List<NodeId> dead;
    private final SecretSupplier secrets;
    private final PeerPorts ports;

    /** @param newcomers nodes of the plan; those that the topology does not have are about to join, or were sent away */
    public NodeRoutes(ClusterTopology topology, List<PlannedNode> newcomers, SecretSupplier secrets) {
        this(topology, newcomers, secrets, PeerPorts.AS_ANNOUNCED);
    }

    /** @param ports by which the nodes send keys to each other */
    NodeRoutes(ClusterTopology topology, List<PlannedNode> newcomers, SecretSupplier secrets, PeerPorts ports) {
        this.ports = ports;
        newcomers.forEach(node -> addresses.put(node.id(), node.address()));
        // a node that has never met another does not know its own address
        topology.nodes().stream()
                .filter(node -> !node.address().host().isEmpty() || !addresses.containsKey(node.id()))
                .forEach(node -> addresses.put(node.id(), node.address()));
        masters = topology.nodes().stream()
                .filter(node -> node.isMaster() && node.isUsable())
                .map(ClusterNode::id)
                .toList();
        members = addresses.keySet().stream()
                .filter(id -> topology.node(id).map(ClusterNode::isUsable).orElse(true))
                .toList();
        dead = topology.nodes().stream()
                .filter(node -> node.has(NodeFlag.FAIL) || node.has(NodeFlag.PFAIL))
                .map(ClusterNode::id)
                .toList();
        this.secrets = secrets;
    }

    /** Members that were flagged FAIL or PFAIL when the operation started or resumed. Without a majority of masters, a dead node stays PFAIL. */
    public List<NodeId> dead() {
        return dead;
    }

    /** Whether the node is in the cluster or in the plan. */
    public boolean knows(NodeId node) {
        return addresses.containsKey(node);
    }

    /** @throws IllegalStateException if there is no such node */
    public NodeAddress addressOf(NodeId node) {
        NodeAddress address = addresses.get(node);
        if (address == null) {
            throw new RefusedException(PlanObstacle.NO_SUCH_NODE, node);
        }
        return address;
    }

    /** The MIGRATE command that sends keys from the source to this node, with the right port and credentials. */
    public MigrateCommand migrateTo(NodeId node, NodeAddress source) {
        NodeAddress target = ports.between(source, addressOf(node));
        return new MigrateCommand(
                target, secrets.secretFor(target).map(NodeRoutes::authArguments).orElse(List.of()));
    }

    /** The addresses of all nodes that should answer, except these. */
    public List<NodeAddress> addressesExcept(Collection<NodeId> some) {
        return nodesExcept(some).stream().map(this::addressOf).toList();
    }

    /** All nodes that should answer, except some. */
    public List<NodeId> nodesExcept(Collection<NodeId> some) {
        return members.stream().filter(node -> !some.contains(node)).toList();
    }

    /** Masters besides these two. */
    public List<NodeId> otherMasters(NodeId source, NodeId target) {
        return masters.stream()
                .filter(master -> !master.equals(source) && !master.equals(target))
                .toList();
    }

    /** Whether the password of any server contains whitespace. */
    public boolean hasPasswordWithSpaces() {
        return addresses.values().stream()
                .flatMap(address -> secrets.secretFor(address).stream())
                .anyMatch(secret -> CharBuffer.wrap(secret.password()).chars().anyMatch(Character::isWhitespace));
    }

    private static List<byte[]> authArguments(NodeSecret secret) {
        byte[] password = bytes(new String(secret.password()));
        return secret.user()
                .map(user -> List.of(bytes("AUTH2"), bytes(user), password))
                .orElse(List.of(bytes("AUTH"), password));
    }

    private static byte[] bytes(String word) {
        return word.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Chooses the port for MIGRATE between two servers. A source uses TLS only if it has {@code tls-cluster}, regardless of how we connect.
     * A MIGRATE to the wrong port waits for its timeout ({@code cluster.c}, migrateGetSocket).
     */
    static final class PeerPorts {
        /** Uses the announced ports, without asking the servers. */
        static final PeerPorts AS_ANNOUNCED = new PeerPorts(Map.of());

        private static final List<NodeCommand> QUESTIONS = Stream.of(
                        "tls-cluster", "port", "tls-port", "cluster-announce-port", "cluster-announce-tls-port")
                .map(setting -> NodeCommand.of("CONFIG", "GET", setting))
                .toList();

        private final Map<String, Map<String, String>> settings;

        private PeerPorts(Map<String, Map<String, String>> settings) {
            this.settings = settings;
        }

        /** Queries the port settings of all nodes in parallel; pass the result to {@link #of}. */
        static Map<String, CompletableFuture<List<NodeReply>>> ask(
                ClusterGateway gateway, Collection<NodeAddress> nodes) {
            Map<String, CompletableFuture<List<NodeReply>>> asked = new HashMap<>();
            for (NodeAddress node : nodes) {
                asked.computeIfAbsent(
                        node.hostAndPort(),
                        first -> ServerQuery.send(gateway, node, QUESTIONS).toCompletableFuture());
            }
            return asked;
        }

        /**
         * Blocks until all servers have replied. If a server refuses CONFIG GET, the announced port is used.
         *
         * @throws RefusedException if a server does not reply
         */
        static PeerPorts of(Map<String, CompletableFuture<List<NodeReply>>> asked) {
            Map<String, Map<String, String>> settings = new HashMap<>();
            asked.forEach((node, replies) ->
                    settings.put(node, ServerQuery.settings(ServerQuery.requireAnswers(node, replies.join()))));
            return new PeerPorts(settings);
        }

        /**
         * Where the source reaches the target.
         *
         * @param target as it announces itself
         * @throws RefusedException if the target listens for no such connections
         */
        NodeAddress between(NodeAddress source, NodeAddress target) {
            String encrypted =
                    settings.getOrDefault(source.hostAndPort(), Map.of()).get("tls-cluster");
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
}
