package org.clusterarium.app.engine.operation.step;

import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode.OpenSlot.Direction;
import org.clusterarium.model.topology.NodeId;

/**
 * Ends the outage that a failover causes in the middle of a move, because a replica lacks the slot marks of its master. It runs before a resumption or a rollback:
 * clients must not wait for checks, for other steps or for the pace.
 */
public final class ReopenSlotsStep implements Step {
    private final StepContext context;
    private final SlotMove move;

    /** @param move the slots that are left, between the present masters */
    public ReopenSlotsStep(StepContext context, SlotMove move) {
        this.context = context;
        this.move = move;
    }

    @Override
    public void needs(RequiredRights rights) {
        new MigrateSlotsStep(context, move, slot -> 0).needs(rights);
    }

    @Override
    public void run(StepIo io) {
        if (hasLostPeer(move.source(), Direction.MIGRATING) || hasLostPeer(move.target(), Direction.IMPORTING)) {
            new MigrateSlotsStep(context, move, slot -> 0).reopen(io);
        }
    }

    private boolean hasLostPeer(NodeId end, Direction direction) {
        return context.now().node(end).stream()
                .flatMap(node -> node.openSlots().stream())
                .filter(open -> open.direction() == direction && move.slots().contains(open.slot()))
                .anyMatch(context.now()::hasLostPeer);
    }
}
