package org.clusterarium.model.incident;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** Knows which replicas may replace a lost master, which have done so, and when. */
final class Successors {
    /** The lost master of each replica that could take over. */
    private final Map<NodeId, NodeId> candidates = new HashMap<>();
    /** The successor of each replaced master outside a cluster, while that successor is a master and answers. A Sentinel behind a cut still names the old one. */
    private final Map<NodeId, NodeId> ofReplaced = new HashMap<>();
    /** The last promotion of each master outside a cluster. It can be seen before the silence of the old master. */
    private final Map<NodeId, IncidentFact.TookOver> promotions = new HashMap<>();

    /**
     * Notes the promotions between two polls. Only the promoted server tells of one, and its answer may be late. So it is dated soon after the answer before.
     *
     * @param changeMicros when a change between the polls probably happened
     * @param isAfterGap whether the earlier poll says nothing about that time
     */
    void note(PollResult before, PollResult now, long changeMicros, boolean isAfterGap) {
        ofReplaced
                .values()
                .removeIf(successor -> !before.snapshot().answers(successor) || !isMaster(successor, before));
        promotions.keySet().removeIf(promoted -> !isMaster(promoted, now));
        if (now.topology().has(Capability.BUS)) {
            return;
        }
        for (ClusterNode master : now.topology().masters()) {
            NodeId id = master.id();
            long micros = isAfterGap || !before.snapshot().answers(id)
                    ? changeMicros
                    : Math.min(changeMicros, before.nextChangeMicros(id));
            before.topology()
                    .node(id)
                    .flatMap(ClusterNode::masterId)
                    .ifPresent(former -> promotions.put(id, new IncidentFact.TookOver(micros, id, former)));
        }
    }

    private static boolean isMaster(NodeId node, PollResult poll) {
        return poll.topology().node(node).filter(ClusterNode::isMaster).isPresent();
    }

    /** Makes candidates of the replicas of a master that is lost since this moment, also of those that were promoted meanwhile. */
    void watch(NodeId master, PollResult poll, long sinceMicros) {
        poll.topology().replicasOf(master).forEach(replica -> candidates.put(replica.id(), master));
        promotions.values().stream()
                .filter(one -> one.master().equals(master) && one.timeMicros() >= sinceMicros - Symptom.CERTAIN_MICROS)
                .forEach(one -> candidates.put(one.replica(), master));
    }

    boolean isReplaced(NodeId master) {
        return ofReplaced.containsKey(master);
    }

    /**
     * Returns the takeovers that the later poll completes. One is complete when clients are sent to the successor.
     *
     * @param lost the symptom of each lost server
     */
    List<IncidentFact.TookOver> takeovers(
            Map<NodeId, Symptom> lost, PollResult before, PollResult now, long changeMicros) {
        candidates.values().removeIf(master -> !lost.containsKey(master));
        List<IncidentFact.TookOver> takeovers = new ArrayList<>();
        for (ClusterNode node : now.topology().masters()) {
            NodeId master = candidates.get(node.id());
            if (master != null && now.topology().isServing(node) && !now.isStillAnnounced(master)) {
                candidates.values().removeIf(master::equals);
                if (!now.topology().has(Capability.BUS)) {
                    ofReplaced.put(master, node.id());
                }
                IncidentFact.TookOver promotion = promotions.get(node.id());
                long micros = promotion == null || before.isStillAnnounced(master)
                        ? changeMicros
                        : Math.min(
                                changeMicros,
                                Math.max(
                                        promotion.timeMicros(),
                                        Objects.requireNonNull(lost.get(master)).sinceMicros() + 1));
                takeovers.add(new IncidentFact.TookOver(micros, node.id(), master));
            }
        }
        return takeovers;
    }
}
