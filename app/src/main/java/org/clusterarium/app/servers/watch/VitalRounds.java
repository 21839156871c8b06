package org.clusterarium.app.servers.watch;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.NodeGauge;
import org.clusterarium.model.watch.NodeVitals;

/** Asks every node that answers for its whole INFO, every few seconds, and only when a view shows it. */
final class VitalRounds implements NodeGauge {
    static final long PAUSE_MICROS = 3_000_000;

    private static final NodeCommand INFO = NodeCommand.of("INFO");
    private static final NodeCommand SLOW_COMMANDS = NodeCommand.of("SLOWLOG", "LEN");

    private final ClusterGateway gateway;
    private final BiFunction<NodeId, NodeAddress, NodeAddress> reachable;
    private final Supplier<DeploymentSnapshot> now;
    private final Map<NodeId, NodeVitals> latest = new ConcurrentHashMap<>();
    /** Those where this user may not ask for slow commands: asked again and again, they would fill their ACL log. */
    private final Set<NodeId> discreet = ConcurrentHashMap.newKeySet();

    private long askedMicros;

    /**
     * @param reachable where a node is asked, from its id and what it announces
     * @param now the newest snapshot
     */
    VitalRounds(
            ClusterGateway gateway,
            BiFunction<NodeId, NodeAddress, NodeAddress> reachable,
            Supplier<DeploymentSnapshot> now) {
        this.gateway = gateway;
        this.reachable = reachable;
        this.now = now;
    }

    @Override
    public Map<NodeId, NodeVitals> look() {
        DeploymentSnapshot snapshot = now.get();
        if (snapshot.timeMicros() - askedMicros >= PAUSE_MICROS) {
            askedMicros = snapshot.timeMicros();
            latest.keySet().removeIf(id -> !snapshot.answers(id));
            snapshot.topology().nodes().stream()
                    .filter(node -> snapshot.answers(node.id()))
                    .forEach(this::ask);
        }
        return Map.copyOf(latest);
    }

    private void ask(ClusterNode node) {
        List<NodeCommand> questions = discreet.contains(node.id()) ? List.of(INFO) : List.of(INFO, SLOW_COMMANDS);
        gateway.sendAll(reachable.apply(node.id(), node.address()).withoutBus(), questions)
                .thenAccept(replies -> note(node.id(), replies));
    }

    private void note(NodeId id, List<NodeReply> replies) {
        NodeReply slow = replies.getLast();
        if (slow instanceof NodeReply.Failure refusal && refusal.forbidsCommand()) {
            discreet.add(id);
        }
        replies.get(0).text().ifPresent(info -> {
            try {
                latest.put(id, NodeVitals.of(InfoReply.parse(info), number(slow)));
            } catch (MalformedReplyException garbled) {
                // it is asked again soon
                latest.remove(id);
            }
        });
    }

    /** Without the right to ask there is none. */
    private static OptionalLong number(NodeReply reply) {
        return reply instanceof NodeReply.Whole(long value) ? OptionalLong.of(value) : OptionalLong.empty();
    }
}
