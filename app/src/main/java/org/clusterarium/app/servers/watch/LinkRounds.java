package org.clusterarium.app.servers.watch;

import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BiFunction;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterLinksParser;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.topology.BusLink;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Asks nodes for their bus connections (CLUSTER LINKS) every few seconds, of many nodes a few each time: every answer tells two links with every
 * other node. Who does not know the command, or may not be asked, is asked once.
 */
final class LinkRounds {
    static final long PAUSE_MICROS = 5_000_000;

    private static final NodeCommand QUESTION = NodeCommand.of("CLUSTER", "LINKS");
    /** Pairs of nodes that the answers of one round tell of. */
    private static final int PAIRS = PollRhythm.NODES_AT_FULL_PACE * PollRhythm.NODES_AT_FULL_PACE;

    private final ClusterGateway gateway;
    private final BiFunction<NodeId, NodeAddress, NodeAddress> reachable;
    private final Map<NodeId, List<BusLink>> latest = new ConcurrentHashMap<>();
    private final Set<NodeId> silent = ConcurrentHashMap.newKeySet();
    private final Deque<NodeId> turns = new ConcurrentLinkedDeque<>();
    private long askedMicros;

    /** @param reachable where a node is asked, from its id and what it announces */
    LinkRounds(ClusterGateway gateway, BiFunction<NodeId, NodeAddress, NodeAddress> reachable) {
        this.gateway = gateway;
        this.reachable = reachable;
    }

    /** What every node told last. */
    Map<NodeId, List<BusLink>> latest() {
        return latest;
    }

    /** Nothing is asked for a while, and old answers must not look new. */
    void forget() {
        latest.clear();
    }

    /** Asks some of the nodes if it is time. Never blocks; one thread at a time. */
    void consider(DeploymentSnapshot snapshot) {
        if (snapshot.timeMicros() - askedMicros < PAUSE_MICROS) {
            return;
        }
        askedMicros = snapshot.timeMicros();
        Map<NodeId, ClusterNode> nodes = snapshot.topology().byId();
        latest.keySet().removeIf(id -> !snapshot.answers(id));
        turns.removeIf(id -> !nodes.containsKey(id));
        nodes.keySet().stream().filter(id -> !turns.contains(id)).forEach(turns::addLast);
        int most = nodes.size() < 2 ? 0 : Math.max(1, PAIRS / nodes.size());
        for (int turn = 0, asked = 0; turn < nodes.size() && asked < most; turn++) {
            NodeId id = turns.removeFirst();
            turns.addLast(id);
            ClusterNode node = nodes.get(id);
            if (node != null && snapshot.answers(id) && !silent.contains(id)) {
                asked++;
                gateway.send(reachable.apply(id, node.address()).withoutBus(), QUESTION)
                        .thenAccept(reply -> note(id, reply));
            }
        }
    }

    private void note(NodeId id, NodeReply reply) {
        if (!reply.answered()) {
            return;
        }
        try {
            latest.put(id, ClusterLinksParser.parse(reply));
        } catch (MalformedReplyException refusal) {
            silent.add(id);
        }
    }
}
