package org.clusterarium.model.operation;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Whether all nodes of a cluster are {@link Membership members} and name the same owners of all slots. Steps wait for it before slots are moved to a newcomer, and
 * after slots have moved.
 *
 * @param missing the most serious reason why they do not agree; empty if they do
 * @param isHopeless whether waiting is in vain: an owner of slots is dead and has no usable replica
 * @param strangers pairs in which one node does not list the other yet; introducing them helps
 */
public record Agreement(Optional<Reason> missing, boolean isHopeless, List<Membership.Gap> strangers) {

    public Agreement {
        strangers = List.copyOf(strangers);
    }

    /**
     * Evaluates views that were taken together.
     *
     * @param views of the nodes that answer
     * @param expected nodes that should be members now and confirm it; those flagged FAIL that own no slots are not waited for
     * @param departed nodes that must not be listed any more
     */
    public static Agreement of(List<NodeView> views, Collection<NodeId> expected, Collection<NodeId> departed) {
        if (views.isEmpty()) {
            return waiting(Reason.of(PlanObstacle.NO_NODE_ANSWERS), List.of());
        }
        ClusterTopology merged = MergedView.of(views);
        Set<NodeId> awaited = new TreeSet<>(expected);
        Set<NodeId> silent = new TreeSet<>(expected);
        views.forEach(view -> awaited.add(view.observer()));
        // include nodes that were dead before the operation: a new node never learns which slots they own
        merged.nodes().stream()
                .filter(node -> node.has(NodeFlag.FAIL) && !departed.contains(node.id()))
                .forEach(node -> silent.add(node.id()));
        views.forEach(view -> silent.remove(view.observer()));
        for (NodeId node : silent) {
            Optional<ClusterNode> dead = merged.node(node).filter(known -> known.has(NodeFlag.FAIL));
            if (dead.isEmpty()) {
                // wait for a silent node that is not flagged FAIL: it may refuse a newcomer that all others accept
                return waiting(Reason.of(PlanObstacle.UNREACHABLE, node), List.of());
            }
            if (!unclaimedSlotsOf(views, node).isEmpty()) {
                boolean hasUsableReplica = merged.replicasOf(node).stream().anyMatch(ClusterNode::isUsable);
                return new Agreement(
                        Optional.of(Reason.of(StepObstacle.OWNER_DEAD, node)), !hasUsableReplica, List.of());
            }
            awaited.remove(node);
        }
        for (NodeId node : departed) {
            List<NodeId> listing = views.stream()
                    .filter(view -> !view.observer().equals(node) && Membership.isListed(view.topology(), node))
                    .map(NodeView::observer)
                    .toList();
            if (!listing.isEmpty()) {
                return waiting(Reason.of(StepObstacle.LEARNT_AGAIN, listing, node), List.of());
            }
        }
        Membership membership = Membership.of(views);
        List<Membership.Gap> gaps =
                awaited.stream().flatMap(node -> membership.gaps(node).stream()).toList();
        if (!gaps.isEmpty()) {
            return waiting(
                    reason(gaps.get(0)),
                    gaps.stream()
                            .filter(gap -> gap.lack() == Membership.GapKind.UNLISTED)
                            .toList());
        }
        boolean sameOwners = views.stream()
                        .map(view -> DeploymentIdentity.slotMapHash(view.topology()))
                        .distinct()
                        .count()
                == 1;
        return sameOwners
                ? new Agreement(Optional.empty(), false, List.of())
                : waiting(Reason.of(StepObstacle.OWNERS_DIFFER), List.of());
    }

    /** Returns the slots that other nodes attribute to this node, and that no answering node claims. */
    private static SlotSet unclaimedSlotsOf(List<NodeView> views, NodeId node) {
        SlotSet believed = SlotSet.EMPTY;
        SlotSet claimed = SlotSet.EMPTY;
        for (NodeView view : views) {
            believed = believed.plus(view.topology().slotsOf(node));
            claimed = claimed.plus(view.topology().slotsOf(view.observer()));
        }
        return believed.minus(claimed);
    }

    private static Agreement waiting(Reason why, List<Membership.Gap> strangers) {
        return new Agreement(Optional.of(why), false, strangers);
    }

    /** Converts a membership gap into a reason for waiting. */
    public static Reason reason(Membership.Gap gap) {
        return Reason.of(
                switch (gap.lack()) {
                    case UNLISTED -> StepObstacle.NOT_ACCEPTED;
                    case NO_ADDRESS -> StepObstacle.WITHOUT_ADDRESS;
                    case UNLINKED -> StepObstacle.NO_BUS_LINK;
                },
                gap.node(),
                gap.with());
    }

    /** Adds the seconds until the step gives up to a reason for which a node may not join for long; returns other reasons unchanged. */
    public static Reason withTimeLeft(Reason why, long seconds) {
        boolean mayLast = why.what() == StepObstacle.NOT_ACCEPTED || why.what() == StepObstacle.BUS_PORT_SILENT;
        return mayLast && seconds > 0 ? Reason.of(StepObstacle.UP_TO, why, seconds) : why;
    }
}
