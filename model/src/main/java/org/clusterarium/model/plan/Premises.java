package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.Plan.Standing;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * What a plan takes for granted if it was made during a failure: which nodes are silent, and which are masters. Such a plan drops the data of some node, or goes on
 * without its consent. It must not run once those facts have changed, although its steps would still succeed.
 */
final class Premises {
    private static final Set<PlanKind> KINDS =
            EnumSet.of(PlanKind.FIX, PlanKind.FAILOVER, PlanKind.REPLICATE, PlanKind.REMOVE_NODE);

    private Premises() {}

    /** Whether a plan of this kind has premises: a node is silent, or servers outside a cluster have several masters. */
    static boolean matter(PlanKind kind, ClusterPicture picture) {
        ClusterTopology topology = picture.topology();
        boolean hasSilentNode = topology.nodes().stream()
                .filter(ClusterNode::isMember)
                .anyMatch(node -> !picture.facts().containsKey(node.id()));
        boolean hasRivals =
                !topology.has(Capability.SHARDS) && topology.masters().size() > 1;
        return KINDS.contains(kind) && !picture.facts().isEmpty() && (hasSilentNode || hasRivals);
    }

    static Standing standing(ClusterNode node, boolean answers) {
        return !answers ? Standing.SILENT : node.isMaster() ? Standing.MASTER : Standing.REPLICA;
    }

    /** Why the premises of a plan no longer hold; empty if they do. A further silent node does not count, because the steps that need it fail by themselves. */
    static List<Reason> violations(Plan plan, ClusterTopology now, Predicate<NodeId> answers) {
        if (!KINDS.contains(plan.kind())) {
            // an undo keeps the nodes of the plan that it takes back
            return List.of();
        }
        List<Reason> reasons = new ArrayList<>();
        for (PlannedNode planned : plan.nodes()) {
            Standing found = now.node(planned.id())
                    .map(node -> standing(node, answers.test(node.id())))
                    .orElse(Standing.SILENT);
            planned.standing()
                    .filter(then -> found != Standing.SILENT && found != then)
                    .map(then -> then == Standing.SILENT ? PlanObstacle.LOST_NODE_ANSWERS : PlanObstacle.ROLE_CHANGED)
                    .ifPresent(what -> reasons.add(Reason.of(what, planned.id())));
        }
        return reasons;
    }

    /** Why a repair no longer closes its slots on all masters: one has opened them since. Empty for other plans. */
    static List<Reason> slotsOpenedSince(Plan plan, ClusterTopology now, Predicate<NodeId> answers) {
        if (plan.kind() != PlanKind.FIX) {
            return List.of();
        }
        SlotSet repaired = plan.steps().stream()
                .map(step -> step instanceof PlanStep.CloseSlots close ? close.slots() : SlotSet.EMPTY)
                .reduce(plan.movedSlots(), SlotSet::plus);
        return Projection.after(now, plan).masters().stream()
                .filter(master -> answers.test(master.id())
                        && !master.markedSlots().and(repaired).isEmpty())
                .map(master -> Reason.of(
                        PlanObstacle.OPENED_SINCE,
                        master.id(),
                        master.markedSlots().and(repaired)))
                .toList();
    }
}
