package org.clusterarium.app.engine.operation.step;

import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;

/** {@link PlanStep.AddSlots}. Skips slots that the node already owns; the node refuses slots that others own. */
final class AddSlotsStep extends SlotTableStep {
    AddSlotsStep(PlanStep.AddSlots step) {
        super(step.node(), step.slots());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(node(), "cluster|nodes", "cluster|addslotsrange");
    }

    @Override
    List<NodeCommand> missing(ClusterTopology view) {
        SlotSet missing = slots().minus(self(view).slots());
        return missing.isEmpty() ? List.of() : List.of(change("ADDSLOTS", missing));
    }
}
