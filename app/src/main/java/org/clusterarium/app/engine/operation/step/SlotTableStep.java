package org.clusterarium.app.engine.operation.step;

import java.util.List;
import org.clusterarium.app.engine.operation.SlotCommands;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** A step that changes the slot table of one node. It reads the node's view, changes what differs, and reads it again. */
abstract class SlotTableStep implements Step {
    private static final int MAX_ATTEMPTS = 20;

    private final NodeId node;
    private final SlotSet slots;

    private int attempts;
    private boolean lacksRangeCommands;
    private Reason lastRefusal = Reason.of(StepObstacle.SEES_OTHERWISE);

    SlotTableStep(NodeId node, SlotSet slots) {
        this.node = node;
        this.slots = slots;
    }

    final NodeId node() {
        return node;
    }

    final SlotSet slots() {
        return slots;
    }

    /** The commands still to be sent, given the node's view; empty if the view is as wanted. */
    abstract List<NodeCommand> missing(ClusterTopology view);

    /** Throws {@link RefusedException} if the change must not be made. */
    void requireHarmless(StepIo io, ClusterTopology view) {}

    /** Retries until the view is right. Gossip between two commands may cause a refusal that the next attempt does not get. */
    @Override
    public void run(StepIo io) {
        while (true) {
            ClusterTopology view = io.view(node);
            List<NodeCommand> commands = missing(view);
            if (commands.isEmpty()) {
                return;
            } else if (attempts++ == MAX_ATTEMPTS) {
                throw new RefusedException(StepObstacle.TAKES_IT_NOT, node, lastRefusal);
            }
            requireHarmless(io, view);
            List<NodeReply> replies = io.ask(node, commands);
            lastRefusal = StepIo.refusal(replies).map(Reason::fromReply).orElse(Reason.of(StepObstacle.SEES_OTHERWISE));
            // fall back to listing the slots: servers before 7.0 lack ADDSLOTSRANGE and DELSLOTSRANGE.
            // Redis 4.0 does not name the subcommand that it refuses
            lacksRangeCommands |= replies.stream()
                    .anyMatch(reply -> reply.complaint().contains("SLOTSRANGE")
                            || reply.complaint().contains("Wrong CLUSTER subcommand"));
            if (attempts > 1) {
                io.sleep(StepIo.POLL_INTERVAL);
            }
        }
    }

    /** The ADDSLOTS or DELSLOTS command, in its RANGE form if the server supports it. */
    final NodeCommand change(String subcommand, SlotSet which) {
        return lacksRangeCommands
                ? SlotCommands.listed(subcommand, which)
                : SlotCommands.ranges(subcommand + "RANGE", which);
    }

    final ClusterNode self(ClusterTopology view) {
        return StepIo.ownEntry(view, node);
    }

    /** SETSLOT STABLE commands. Use only for slots that may be open: since Valkey 8 a master with replicas takes some milliseconds for each. */
    static List<NodeCommand> stable(SlotSet which) {
        return SlotCommands.setSlots(which, "STABLE");
    }

    /** The slots of this step that are open at the node. */
    final SlotSet open(ClusterTopology view) {
        return slots.and(self(view).markedSlots());
    }
}
