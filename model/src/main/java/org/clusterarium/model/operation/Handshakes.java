package org.clusterarium.model.operation;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/**
 * Follows the handshakes of two nodes after a MEET, to find a bus port that does not answer. A node lists the address that it tries under a random id, until
 * the first PONG or the node timeout. A ban after CLUSTER FORGET does not delay that PONG.
 */
public final class Handshakes {
    /** A server gives a handshake at least one second. */
    private static final long OVERDUE_MILLIS = 700;

    private final Map<NodeId, Long> firstSeenMillis = new HashMap<>();

    /** By the node that waits. An entry outlasts the gap between a dropped handshake and the next MEET. */
    private final Map<NodeId, Reason> unanswered = new TreeMap<>();

    /** Takes in what a node lists while it should get to know its peer. */
    public void observe(NodeView view, NodeId peer, long nowMillis) {
        if (Membership.isListed(view.topology(), peer)) {
            unanswered.remove(view.observer());
            return;
        }
        for (ClusterNode tried : view.topology().nodes()) {
            if (tried.has(NodeFlag.HANDSHAKE)
                    && nowMillis - firstSeenMillis.computeIfAbsent(tried.id(), id -> nowMillis) >= OVERDUE_MILLIS) {
                unanswered.put(
                        view.observer(),
                        Reason.of(
                                StepObstacle.BUS_PORT_SILENT,
                                view.observer(),
                                Integer.toString(tried.address().busPort()),
                                tried.address().hostAndPort()));
            }
        }
    }

    /** Names a bus port that has not answered; empty if none is known. */
    public Optional<Reason> silentBusPort() {
        return unanswered.values().stream().findFirst();
    }
}
