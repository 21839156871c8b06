package org.clusterarium.app.engine.operation;

import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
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
    private final Map<NodeId, Supplier<NodeAddress>> addresses = new TreeMap<>();
    private final List<NodeId> masters;
    private final List<NodeId> members;
    private final List<NodeId> dead;
    private final SecretSupplier secrets;
    private final PeerAddresses ports;

    /** @param newcomers nodes of the plan; those that the topology does not have are about to join, or were sent away */
    public NodeRoutes(ClusterTopology topology, List<PlannedNode> newcomers, SecretSupplier secrets) {
        this(topology, newcomers, secrets, PeerAddresses.AS_ANNOUNCED);
    }

    /** @param ports by which the nodes send keys to each other */
    NodeRoutes(ClusterTopology topology, List<PlannedNode> newcomers, SecretSupplier secrets, PeerAddresses ports) {
        this.ports = ports;
        newcomers.forEach(node -> addresses.put(node.id(), ports.follow(node.address())));
        // a node that has never met another does not know its own address
        topology.nodes().stream()
                .filter(node -> !node.address().host().isEmpty() || !addresses.containsKey(node.id()))
                .forEach(node -> addresses.put(node.id(), ports.follow(node.address())));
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
        Supplier<NodeAddress> address = addresses.get(node);
        if (address == null) {
            throw new RefusedException(PlanObstacle.NO_SUCH_NODE, node);
        }
        return address.get();
    }

    /** The address at which the other nodes meet this one. */
    public NodeAddress onBus(NodeId node) {
        return ports.onBus(addressOf(node));
    }

    /** The MIGRATE command that sends keys from the source to this node, with the right port and credentials. */
    public MigrateCommand migrateTo(NodeId node, NodeAddress source) {
        NodeAddress target = ports.between(source, addressOf(node));
        return new MigrateCommand(
                ports.follow(target),
                secrets.secretFor(target).map(NodeRoutes::authArguments).orElse(List.of()));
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
                .flatMap(address -> secrets.secretFor(address.get()).stream())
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
}
