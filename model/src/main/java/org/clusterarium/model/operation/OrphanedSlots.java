package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Finds the slots that a target got just before it died. Its replica has their keys, but learns of new slots only by gossip, which takes seconds on Redis 6.0.
 * It takes over without them, and the other masters keep the dead target as their owner ({@code cluster.c}, clusterFailoverReplaceYourMaster).
 */
final class OrphanedSlots {
    private OrphanedSlots() {}

    /**
     * Returns the steps that give these slots to the successors, and wait until all nodes know it; none if there are no such slots.
     *
     * @param views of the nodes that answer
     * @param now their merged view, in which all other nodes are suspected
     */
    static List<PlanStep> repair(Operation operation, List<NodeView> views, ClusterTopology now) {
        Map<NodeId, SlotSet> byTarget = new TreeMap<>();
        operation.plan().moves().forEach(move -> byTarget.merge(move.target(), move.slots(), SlotSet::plus));
        SlotSet claimed =
                SlotSet.union(views.stream().map(view -> view.topology().slotsOf(view.observer())));
        List<PlanStep> steps = new ArrayList<>();
        byTarget.forEach((target, planned) -> {
            SlotSet orphaned = SlotSet.union(
                            views.stream().map(view -> view.topology().slotsOf(target)))
                    .and(planned)
                    .minus(claimed);
            if (!orphaned.isEmpty()
                    && now.node(target).filter(node -> node.has(NodeFlag.FAIL)).isPresent()) {
                Successor.of(target, operation.before(), now)
                        // a former replica without slots was reset, not promoted
                        .filter(now::isServing)
                        .ifPresent(successor -> steps.add(new PlanStep.ClaimSlots(successor.id(), orphaned)));
            }
        });
        if (!steps.isEmpty()) {
            steps.add(new PlanStep.AwaitAgreement(now.memberCount()));
        }
        return steps;
    }
}
