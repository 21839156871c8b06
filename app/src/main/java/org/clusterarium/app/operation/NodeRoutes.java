package org.clusterarium.app.operation;

import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.app.servers.NodeSecret;
import org.clusterarium.app.servers.NodeSecret.SecretSupplier;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/** Where nodes are, by the addresses they announce, and what they need from servers that send them keys. */
public final class NodeRoutes {
    private final Map<NodeId, NodeAddress> addresses = new TreeMap<>();
    private final List<NodeId> masters;
    private final List<NodeId> everybody;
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
        everybody = addresses.keySet().stream()
                .filter(id -> topology.node(id).map(ClusterNode::isUsable).orElse(true))
                .toList();
        dead = topology.nodes().stream()
                .filter(node -> node.has(NodeFlag.FAIL))
                .map(ClusterNode::id)
                .toList();
        this.secrets = secrets;
    }

    /** Members that the others held for dead before the operation began, or went on. */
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

    /** Where the source of a MIGRATE reaches the node. */
    public NodeAddress takesKeysAt(NodeId node, NodeAddress source) {
        return ports.between(source, addressOf(node));
    }

    /** Of all nodes that should answer, except some. */
    public List<NodeAddress> everybodyBut(Collection<NodeId> some) {
        return nodesBut(some).stream().map(this::addressOf).toList();
    }

    /** All nodes that should answer, except some. */
    public List<NodeId> nodesBut(Collection<NodeId> some) {
        return everybody.stream().filter(node -> !some.contains(node)).toList();
    }

    /** Masters besides these two. */
    public List<NodeId> others(NodeId source, NodeId target) {
        return masters.stream()
                .filter(master -> !master.equals(source) && !master.equals(target))
                .toList();
    }

    /** Words of MIGRATE with which the source logs in at the target. */
    public List<byte[]> authentication(NodeAddress target) {
        return secrets.secretFor(target).map(NodeRoutes::words).orElse(List.of());
    }

    /** Whether the password of some server is several words. */
    public boolean hasPasswordWithSpaces() {
        return addresses.values().stream()
                .flatMap(address -> secrets.secretFor(address).stream())
                .anyMatch(secret -> CharBuffer.wrap(secret.password()).chars().anyMatch(Character::isWhitespace));
    }

    private static List<byte[]> words(NodeSecret secret) {
        byte[] password = bytes(new String(secret.password()));
        return secret.user()
                .map(user -> List.of(bytes("AUTH2"), bytes(user), password))
                .orElse(List.of(bytes("AUTH"), password));
    }

    private static byte[] bytes(String word) {
        return word.getBytes(StandardCharsets.UTF_8);
    }
}
