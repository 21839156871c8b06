package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.engine.operation.SlotCommands;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** {@link PlanStep.YieldSlots}. */
final class YieldSlotsStep extends SlotTableStep {
    private final NodeId owner;

    YieldSlotsStep(PlanStep.YieldSlots step) {
        super(step.node(), step.slots());
        owner = step.owner();
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(node(), "cluster|nodes", "cluster|setslot", "cluster|delslotsrange");
    }

    @Override
    List<NodeCommand> missing(ClusterTopology view) {
        SlotSet own = self(view).slots().and(slots());
        SlotSet toMark = view.node(owner).isPresent() ? slots() : SlotSet.EMPTY;
        SlotSet importing = SlotSet.ofSlots(self(view).openSlots().stream()
                .filter(open -> open.direction() == OpenSlot.Direction.IMPORTING
                        && open.peer().equals(owner))
                .map(OpenSlot::slot)
                .toList());
        if (own.isEmpty() && toMark.minus(importing).isEmpty()) {
            return List.of();
        }
        List<NodeCommand> commands = new ArrayList<>(stable(open(view)));
        if (!own.isEmpty()) {
            commands.add(change("DELSLOTS", own));
        }
        commands.addAll(SlotCommands.setSlots(toMark, "IMPORTING", owner.value()));
        return commands;
    }
}
