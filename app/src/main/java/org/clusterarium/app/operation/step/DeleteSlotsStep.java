package org.clusterarium.app.operation.step;

import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;

/** {@link PlanStep.DeleteSlots}, after a look that no key lies in them. */
final class DeleteSlotsStep extends SlotTableStep {
    DeleteSlotsStep(StepContext context, PlanStep.DeleteSlots step) {
        super(context, step.node(), step.slots());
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
    void beforeChange(ClusterTopology view, Runnable change) {
        List<NodeCommand> questions = own(view).stream()
                .mapToObj(slot -> NodeCommand.of("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)))
                .toList();
        count(0, questions, change);
    }

    /** Goes on if no database from this one on has a key. */
    private void count(int database, List<NodeCommand> questions, Runnable change) {
        if (database == context().capabilities().databases()) {
            change.run();
            return;
        }
        askIn(database, addressOf(node()), questions, counts -> {
            if (counts.stream().allMatch(count -> count instanceof NodeReply.Whole keys && keys.value() == 0)) {
                count(database + 1, questions, change);
            } else {
                fail(why(PlanObstacle.KEYS_WITHOUT_OWNER, node()));
            }
        });
    }
}
