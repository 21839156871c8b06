package org.clusterarium.app.engine.operation.step;

import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;

/**
 * {@link PlanStep.CloseSlots}. SETSLOT STABLE is sent once even if the master has no open slots.
 * Its replicas may still show them as open, and only their master can close them there (Valkey 8).
 */
final class CloseSlotsStep extends SlotTableStep {
    private boolean wasSent;

    CloseSlotsStep(PlanStep.CloseSlots step) {
        super(step.node(), step.slots());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(node(), "cluster|nodes", "cluster|setslot");
    }

    @Override
    List<NodeCommand> missing(ClusterTopology view) {
        boolean isNeeded = !open(view).isEmpty() || !wasSent && self(view).isMaster();
        wasSent = true;
        return isNeeded ? stable(slots()) : List.of();
    }
}
