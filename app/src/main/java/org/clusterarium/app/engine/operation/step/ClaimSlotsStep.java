package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/**
 * {@link PlanStep.ClaimSlots}. MULTI cannot be used, because observers share the connection.
 * Instead the node's view is checked afterwards, and the commands are repeated if gossip about another owner came in between.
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

    /** A resumed repair can be hours old. An owner that is back by then would delete its keys when it hears of the claim. */
    @Override
    void requireHarmless(StepIo io, ClusterTopology view) {
        List<NodeAddress> owners = view.owners().stream()
                .filter(owner -> !owner.id().equals(node())
                        && owner.linkConnected()
                        && !owner.slots().and(slots()).isEmpty())
                .map(ClusterNode::address)
                .toList();
        for (NodeView own : io.views(owners)) {
            if (!own.topology().slotsOf(own.observer()).and(slots()).isEmpty()
                    && !own.observer().equals(node())) {
                throw new RefusedException(Drift.LOST_NODE_ANSWERS, own.observer());
            }
        }
    }

    /** Claims the slots, bumps the epoch so that other nodes accept the claim, then claims again: gossip may have overridden it before the bump. */
    @Override
    public void run(StepIo io) {
        super.run(io);
        io.require(node(), StepObstacle.SETS_NO_EPOCH, BUMP);
        super.run(io);
    }
}
