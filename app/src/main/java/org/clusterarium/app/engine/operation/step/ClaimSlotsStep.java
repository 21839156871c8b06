package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;

/**
 * {@link PlanStep.ClaimSlots}. The connection is shared with observers, so that a transaction is out of the question; instead the
 * node is looked at afterwards, and told again if word of another owner came in between.
 */
final class ClaimSlotsStep extends SlotTableStep {
    private static final NodeCommand BUMP = NodeCommand.of("CLUSTER", "BUMPEPOCH");

    ClaimSlotsStep(PlanStep.ClaimSlots step) {
        super(step.node(), step.slots());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(
                node(),
                "cluster|nodes",
                "cluster|setslot",
                "cluster|delslotsrange",
                "cluster|addslotsrange",
                "cluster|bumpepoch");
    }

    @Override
    List<NodeCommand> missing(ClusterTopology view) {
        SlotSet own = self(view).slots();
        SlotSet missing = slots().minus(own);
        if (missing.isEmpty() && open(view).isEmpty()) {
            return List.of();
        }
        List<NodeCommand> commands = new ArrayList<>(stable(open(view)));
        SlotSet ofOthers = view.assignedSlots().minus(own).and(missing);
        if (!ofOthers.isEmpty()) {
            commands.add(change("DELSLOTS", ofOthers));
        }
        if (!missing.isEmpty()) {
            commands.add(change("ADDSLOTS", missing));
        }
        return commands;
    }

    /** Without a later epoch than that of the others no node would believe it. Word of another may have come before it had one. */
    @Override
    public void run(StepIo io) {
        super.run(io);
        io.require(node(), PlanObstacle.SETS_NO_EPOCH, BUMP);
        super.run(io);
    }
}
