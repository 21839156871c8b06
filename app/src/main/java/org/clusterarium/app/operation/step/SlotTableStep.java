package org.clusterarium.app.operation.step;

import java.util.List;
import org.clusterarium.app.operation.SlotCommands;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** A step that changes what one node holds its slots for. It looks first, changes what differs, and looks again. */
abstract class SlotTableStep extends NodeStep {
    private static final int MOST_ATTEMPTS = 20;

    private final NodeId node;
    private final SlotSet slots;
    private int attempts;
    private boolean knowsNoRanges;
    private Reason refusal = Reason.of(PlanObstacle.SEES_OTHERWISE);

    SlotTableStep(StepContext context, NodeId node, SlotSet slots) {
        super(context);
        this.node = node;
        this.slots = slots;
    }

    final NodeId node() {
        return node;
    }

    final SlotSet slots() {
        return slots;
    }

    /** What is still to be sent, given what the node sees; empty if it is as it shall be. */
    abstract List<NodeCommand> missing(ClusterTopology view);

    /** Called when nothing is missing any more. */
    void settled() {
        complete();
    }

    @Override
    public final void begin() {
        view(node, this::look);
    }

    /** Gossip may come between two commands: what was refused for that is not refused the next time. */
    private void look(ClusterTopology view) {
        List<NodeCommand> todo = missing(view);
        if (todo.isEmpty()) {
            settled();
        } else if (attempts == MOST_ATTEMPTS) {
            fail(why(PlanObstacle.TAKES_IT_NOT, node, refusal));
        } else {
            attempts++;
            beforeChange(view, () -> askInTurn(node, todo, this::told));
        }
    }

    /** Looks whether the change may be made, and then goes on. */
    void beforeChange(ClusterTopology view, Runnable change) {
        change.run();
    }

    private void told(List<NodeReply> replies) {
        refusal = refusal(replies).map(NodeStep::said).orElse(Reason.of(PlanObstacle.SEES_OTHERWISE));
        // servers before 7.0
        knowsNoRanges |= replies.stream().anyMatch(reply -> reply.complaint().contains("SLOTSRANGE"));
        if (attempts == 1) {
            begin();
        } else {
            later(this::begin);
        }
    }

    /** ADDSLOTS or DELSLOTS. */
    final NodeCommand change(String subcommand, SlotSet which) {
        return knowsNoRanges
                ? SlotCommands.listed(subcommand, which)
                : SlotCommands.ranges(subcommand + "RANGE", which);
    }

    final ClusterNode self(ClusterTopology view) {
        return itself(view, node);
    }

    /** Only for slots that may be open: since Valkey 8 a master with replicas takes some milliseconds for each. */
    static List<NodeCommand> stable(SlotSet which) {
        return SlotCommands.setSlots(which, "STABLE");
    }

    /** Those of the step that are open at the node. */
    final SlotSet open(ClusterTopology view) {
        return slots.and(self(view).markedSlots());
    }
}
