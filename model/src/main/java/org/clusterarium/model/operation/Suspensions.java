package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.SlotSet;

/** The steps of an operation that have stopped inside large slots, since it was last resumed. */
public final class Suspensions {
    private Suspensions() {}

    static List<OperationEvent.Suspended> of(OperationState state) {
        List<OperationEvent.Suspended> suspended = new ArrayList<>();
        state.eventsOf(OperationEvent.class).forEach(event -> {
            if (event instanceof OperationEvent.Resume) {
                suspended.clear();
            } else if (event instanceof OperationEvent.Suspended step) {
                suspended.add(step);
            }
        });
        return suspended;
    }

    /** Tells the user which slots are half moved, and how to finish them; empty if none is. */
    public static Optional<Reason> notice(OperationState state) {
        SlotSet open = SlotSet.union(of(state).stream().map(OperationEvent.Suspended::open));
        boolean isCancelled = state.phase() == OperationState.OperationPhase.CANCELLED;
        return Optional.of(Reason.of(isCancelled ? MoveObstacle.CANCELLED_INSIDE : MoveObstacle.PAUSED_INSIDE, open))
                .filter(any -> !open.isEmpty());
    }
}
