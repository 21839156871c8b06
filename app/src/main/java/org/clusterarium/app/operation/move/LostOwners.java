package org.clusterarium.app.operation.move;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.operation.SlotCommands;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;

/**
 * Owners that a node does not know of slots that it imports. It does not hear of them by the bus ({@code cluster.c}, clusterUpdateSlotsConfigWith). If
 * the source of a move fails over, its target thinks that the slots have no owner. It then serves no slot at all until it is told.
 */
final class LostOwners {
    private LostOwners() {}

    /**
     * What the target has to be told.
     *
     * @param target as it describes itself
     * @param fromTarget its view
     * @param fromSource the view of the source of a move to it
     */
    static List<NodeCommand> of(ClusterNode target, ClusterTopology fromTarget, ClusterTopology fromSource) {
        SlotSet importing = SlotSet.ofSlots(target.openSlots().stream()
                .filter(open -> open.direction() == OpenSlot.Direction.IMPORTING)
                .map(OpenSlot::slot)
                .toList());
        List<NodeCommand> commands = new ArrayList<>();
        for (ClusterNode owner : fromSource.masters()) {
            SlotSet known = fromTarget.slotsOf(owner.id());
            SlotSet unknown = owner.slots().and(importing).minus(known).minus(target.slots());
            if (!owner.id().equals(target.id())) {
                unknown.stream()
                        .mapToObj(slot ->
                                SlotCommands.setSlot(slot, "NODE", owner.id().value()))
                        .forEach(commands::add);
            }
        }
        return commands;
    }
}
