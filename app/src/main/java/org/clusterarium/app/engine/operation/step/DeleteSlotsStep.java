package org.clusterarium.app.engine.operation.step;

import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;

/** {@link PlanStep.DeleteSlots}. First checks that the slots hold no keys. */
final class DeleteSlotsStep extends SlotTableStep {
    DeleteSlotsStep(PlanStep.DeleteSlots step) {
        super(step.node(), step.slots());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(node(), "cluster|nodes", "cluster|countkeysinslot", "cluster|delslotsrange");
    }

    @Override
    List<NodeCommand> missing(ClusterTopology view) {
        SlotSet own = own(view);
        return own.isEmpty() ? List.of() : List.of(change("DELSLOTS", own));
    }

    private SlotSet own(ClusterTopology view) {
        return self(view).slots().and(slots());
    }

    @Override
    void requireHarmless(StepIo io, ClusterTopology view) {
        List<NodeCommand> questions = own(view).stream()
                .mapToObj(slot -> NodeCommand.of("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)))
                .toList();
        for (int database = 0; database < io.context().capabilities().databases(); database++) {
            List<NodeReply> counts = io.askIn(database, io.context().addressOf(node()), questions);
            if (!counts.stream().allMatch(count -> count instanceof NodeReply.Int keys && keys.value() == 0)) {
                throw new RefusedException(StepObstacle.KEYS_WITHOUT_OWNER, node());
            }
        }
    }
}
