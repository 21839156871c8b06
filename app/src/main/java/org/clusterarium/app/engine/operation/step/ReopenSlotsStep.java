package org.clusterarium.app.engine.operation.step;

import org.clusterarium.model.plan.Plan.SlotMove;

/**
 * Ends the outage that a failover causes in the middle of a move, because a replica lacks the slot marks of its master. It runs before the operation resumes:
 * clients must not wait for checks, for other steps or for the pace.
 */
public final class ReopenSlotsStep implements Step {
    private final MigrateSlotsStep move;

    /** @param move the slots that are left, between the present masters */
    public ReopenSlotsStep(StepContext context, SlotMove move) {
        this.move = new MigrateSlotsStep(context, move);
    }

    @Override
    public void needs(RequiredRights rights) {
        move.needs(rights);
    }

    @Override
    public void run(StepIo io) {
        if (move.hasOpenSlots()) {
            move.reopen(io);
        }
    }
}
