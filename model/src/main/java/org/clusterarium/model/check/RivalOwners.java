package org.clusterarium.model.check;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * The reachable masters that claim the same slots, for drawing their claims. Only the ledger tells whether both accept writes.
 *
 * @param slots the disputed slots of each master, from the lowest config epoch to the highest; empty if there are no rivals
 */
public record RivalOwners(Map<NodeId, SlotSet> slots) {
    public RivalOwners {
        slots = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(slots));
    }

    public static RivalOwners of(DeploymentSnapshot snapshot) {
        Map<NodeId, SlotSet> claims = new LinkedHashMap<>();

        for (Map.Entry<NodeId, ClusterTopology> view : snapshot.views().entrySet()) {
            NodeStatus status = snapshot.nodes().get(view.getKey());
            SlotSet own = view.getValue()
                    .node(view.getKey())
                    .filter(node -> node.isMaster() && (status == null || status.reachable()))
                    .filter(node -> !snapshot.isRejoining(node.id()))
                    // while a slot moves, both ends claim it for a moment
                    .map(node -> node.slots().minus(node.markedSlots()))
                    .orElse(SlotSet.EMPTY);

            claims.put(view.getKey(), own);
        }
        SlotSet all = SlotSet.inSeveral(claims.values());
        Map<NodeId, SlotSet> rivals = new LinkedHashMap<>();
        claims.keySet().stream()
                .filter(node ->
                        !claims.getOrDefault(node, SlotSet.EMPTY).and(all).isEmpty())
                .sorted(Comparator.comparingLong(node -> ownEpoch(snapshot, node)))
                .forEach(node -> rivals.put(
                        node, claims.getOrDefault(node, SlotSet.EMPTY).and(all)));
        return new RivalOwners(isHandover(snapshot, rivals.keySet()) ? Map.of() : rivals);
    }

    /**
     * Whether a shared claim is only a slot migration. Masters never answer at the same instant, so one can still claim slots that the other already has.
     * All claimants must see each other as live masters; those settle a claim with their next message. That excludes a failover that the old master has missed.
     * It is also no rivalry if the old master has stepped down since its answer, or has just started and takes no writes yet.
     */
    static boolean isHandover(DeploymentSnapshot snapshot, Collection<NodeId> claimants) {
        return hasOlderSteppedDown(snapshot, claimants)
                || claimants.stream()
                                .filter(node -> !snapshot.isRejoining(node))
                                .count()
                        < 2
                || claimants.stream()
                        .allMatch(claimant -> seesAsMasters(
                                snapshot.views().getOrDefault(claimant, ClusterTopology.EMPTY), claimants));
    }

    /** Whether any node knows the older of two claimants as a replica of the newer. Only the older one itself can have told it so. */
    private static boolean hasOlderSteppedDown(DeploymentSnapshot snapshot, Collection<NodeId> claimants) {
        List<NodeId> byEpoch = claimants.stream()
                .sorted(Comparator.comparingLong(node -> ownEpoch(snapshot, node)))
                .toList();
        return byEpoch.size() == 2
                && ownEpoch(snapshot, byEpoch.getFirst()) < ownEpoch(snapshot, byEpoch.getLast())
                && snapshot.views().entrySet().stream()
                        .filter(view -> snapshot.answers(view.getKey()))
                        .anyMatch(view -> view.getValue().follows(byEpoch.getFirst(), byEpoch.getLast())
                                // a view from before an earlier failover has the same roles, but not yet this epoch
                                && view.getValue()
                                        .node(byEpoch.getLast())
                                        .filter(newer -> newer.configEpoch() == ownEpoch(snapshot, newer.id()))
                                        .isPresent());
    }

    private static boolean seesAsMasters(ClusterTopology view, Collection<NodeId> claimants) {
        return claimants.stream()
                .allMatch(other -> view.node(other)
                        .filter(node -> node.isMaster() && node.isUsable())
                        .isPresent());
    }

    private static long ownEpoch(DeploymentSnapshot snapshot, NodeId master) {
        return snapshot.views()
                .getOrDefault(master, snapshot.topology())
                .node(master)
                .map(ClusterNode::configEpoch)
                .orElse(0L);
    }

    /** Whether a master with a higher config epoch claims slots of this node, so that it will lose them. */
    public boolean isOutdated(NodeId node) {
        SlotSet own = slots.getOrDefault(node, SlotSet.EMPTY);
        List<NodeId> byEpoch = List.copyOf(slots.keySet());
        return byEpoch.stream()
                .skip(byEpoch.indexOf(node) + 1L)
                .anyMatch(newer ->
                        !slots.getOrDefault(newer, SlotSet.EMPTY).and(own).isEmpty());
    }

    /** All slots with several owners. */
    public SlotSet disputed() {
        return SlotSet.union(slots.values().stream());
    }

    /** The topology for display, in which each rival also has the disputed slots that it claims. */
    public ClusterTopology shown(ClusterTopology topology) {
        return slots.isEmpty()
                ? topology
                : topology.with(topology.nodes().stream()
                        .map(node -> node.withSlots(node.slots().plus(slots.getOrDefault(node.id(), SlotSet.EMPTY))))
                        .toList());
    }
}
