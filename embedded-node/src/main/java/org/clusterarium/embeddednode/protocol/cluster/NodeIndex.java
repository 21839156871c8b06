package org.clusterarium.embeddednode.protocol.cluster;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.embeddednode.core.NodeNumbers;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** The rows of the node table by their ids. */
final class NodeIndex {
    private final NodeNumbers numbers;
    private @Nullable KnownNode[] members = new @Nullable KnownNode[16];
    /** Nodes in handshake, whose ids are temporary. */
    private final Map<NodeId, KnownNode> nodesInHandshake = new LinkedHashMap<>();

    NodeIndex(NodeNumbers numbers) {
        this.numbers = numbers;
    }

    @Nullable
    KnownNode get(NodeId id) {
        KnownNode member = member(numbers.find(id));
        return member != null || nodesInHandshake.isEmpty() ? member : nodesInHandshake.get(id);
    }

    /** The member with that number, null if there is none. */
    @Nullable
    KnownNode member(int number) {
        return number >= 0 && number < members.length ? members[number] : null;
    }

    /** The exclusive upper bound of member numbers. */
    int size() {
        return Math.min(members.length, numbers.size());
    }

    List<KnownNode> nodesInHandshake() {
        return nodesInHandshake.isEmpty() ? List.of() : List.copyOf(nodesInHandshake.values());
    }

    /** Adds a node, and assigns it a number unless it is in handshake. */
    void put(KnownNode node) {
        if (node.inHandshake()) {
            nodesInHandshake.put(node.id, node);
            return;
        }
        node.number = numbers.of(node.id);
        node.id = numbers.shared(node.id);
        if (node.number >= members.length) {
            members = Arrays.copyOf(members, Math.max(numbers.size(), 2 * members.length));
        }
        members[node.number] = node;
    }

    void remove(KnownNode node) {
        if (node.number < 0) {
            nodesInHandshake.remove(node.id);
        } else {
            members[node.number] = null;
            node.number = KnownNode.NO_NUMBER;
        }
    }
}
