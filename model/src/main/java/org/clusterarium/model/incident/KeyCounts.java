package org.clusterarium.model.incident;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private record Former(long keys, SlotSet slots, String runId) {
        /** Whether the keys have left in an ordinary way: the same process still runs, or slots were moved meanwhile. */
        boolean explainsFewerKeys(ClusterNode node, NodeStatus now) {
            return !runId.isEmpty() && runId.equals(now.runId())
                    || !slots.minus(node.slots()).isEmpty();
        }
    }

    /** Remembers the count of a master's last answer. */
    void remember(NodeId master, PollResult before) {
        NodeStatus status = before.snapshot().nodes().get(master);
        if (status != null && status.keys() > 0) {
            formerKeys.putIfAbsent(
                    master, new Former(status.keys(), before.topology().slotsOf(master), status.runId()));
        }
    }

    /** Notes that a master has restarted. It may have loaded an old snapshot, so a smaller loss counts too. */
    void noteRestart(NodeId master) {
        restarted.add(master);
    }

    /** Expects the keys of a master on the replica that has replaced it. */
    void passOn(NodeId master, NodeId replica) {
        Optional.ofNullable(formerKeys.remove(master)).ifPresent(keys -> formerKeys.put(replica, keys));
    }

    /** Returns the losses that this poll shows. It reports each only once. */
    List<IncidentFact.KeysLost> losses(PollResult now, long changeMicros) {
        List<IncidentFact.KeysLost> losses = new ArrayList<>();
        formerKeys.keySet().removeIf(id -> now.topology().node(id).isEmpty());
        for (ClusterNode node : now.topology().nodes()) {
            NodeStatus status = now.snapshot().nodes().get(node.id());
            if (formerKeys.containsKey(node.id()) && status != null && status.hasKeyCount() && !now.isLost(node)) {
                Former last = formerKeys.remove(node.id());
                long former = last.keys();
                boolean isRolledBack = restarted.contains(node.id()) && KeyLoss.isFewer(status.keys(), former);
                if (now.topology().isServing(node)
                        && (isRolledBack || status.hasLostKeysOf(former) && !last.explainsFewerKeys(node, status))) {
                    losses.add(new IncidentFact.KeysLost(changeMicros, node.id(), status.keys(), former));
                }
            }
        }
        restarted.retainAll(formerKeys.keySet());
        return losses;
    }
}
