package org.clusterarium.model.incident;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.KeyLoss;

/** Remembers how many keys each failed master had, and compares that with the count of the master that serves its shard next. */
final class KeyCounts {
    private final Map<NodeId, Former> formerKeys = new HashMap<>();
    private final Set<NodeId> restarted = new HashSet<>();

    /** Replicas that had not received all writes when they took over. A smaller loss counts for them too. */
    private final Set<NodeId> behind = new HashSet<>();

    private record Former(NodeStatus status, SlotSet slots) {
        /** Whether the keys have left in an ordinary way: the same process still runs, or slots were moved meanwhile. */
        boolean explainsFewerKeys(ClusterNode node, NodeStatus now) {
            return !status.runId().isEmpty() && status.runId().equals(now.runId())
                    || !slots.minus(node.slots()).isEmpty();
        }
    }

    /** Remembers the count of a master's last answer. */
    void remember(NodeId master, PollResult before) {
        NodeStatus status = before.snapshot().nodes().get(master);
        if (status != null && status.keys() > 0) {
            formerKeys.putIfAbsent(master, new Former(status, before.topology().slotsOf(master)));
        }
    }

    /** Notes that a master has restarted. It may have loaded an old snapshot, so a smaller loss counts too. */
    void noteRestart(NodeId master) {
        restarted.add(master);
    }

    /**
     * Expects the keys of a master on the replica that has replaced it.
     *
     * @param before the last poll before the takeover
     */
    void passOn(NodeId master, NodeId replica, PollResult before) {
        Former former = formerKeys.remove(master);
        NodeStatus asReplica = before.snapshot().nodes().get(replica);
        if (former != null) {
            formerKeys.put(replica, former);
            if (asReplica != null && asReplica.isBehind(former.status())) {
                behind.add(replica);
            }
        }
    }

    /** Returns the losses that this poll shows. It reports each only once. */
    List<IncidentFact.KeysLost> losses(PollResult now, long changeMicros) {
        List<IncidentFact.KeysLost> losses = new ArrayList<>();
        formerKeys.keySet().removeIf(id -> now.topology().node(id).isEmpty());
        for (ClusterNode node : now.topology().nodes()) {
            NodeStatus status = now.snapshot().nodes().get(node.id());
            if (formerKeys.containsKey(node.id()) && status != null && status.hasKeyCount() && !now.isLost(node)) {
                Former last = formerKeys.remove(node.id());
                long former = last.status().keys();
                boolean isRolledBack = restarted.contains(node.id()) && KeyLoss.isFewer(status.keys(), former);
                boolean isShort = behind.contains(node.id())
                        ? KeyLoss.isFewer(status.keys(), former)
                        : status.hasLostKeysOf(former);
                if (now.topology().isServing(node)
                        && (isRolledBack || isShort && !last.explainsFewerKeys(node, status))) {
                    losses.add(new IncidentFact.KeysLost(changeMicros, node.id(), status.keys(), former));
                }
            }
        }
        restarted.retainAll(formerKeys.keySet());
        behind.retainAll(formerKeys.keySet());
        return losses;
    }
}
