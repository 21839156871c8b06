package org.clusterarium.app.engine.operation.run;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.app.engine.operation.step.RunningStep;
import org.clusterarium.app.engine.operation.step.StepProgress;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Recovery.StepAdvice;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;

/** Counts the slots and keys that an {@link OperationRunner} has moved or found moved. Only for the runner's thread. */
final class ProgressTally {
    private final int allSlots;
    private int doneSlots;
    private int slotsMovedEarlier;
    /** Slots moved, or found moved, of each step begun, by its number; without those of steps that run. */
    private final Map<Integer, Integer> slotsByStep = new TreeMap<>();

    private long movedKeys;
    /** The number of keys that were already at their destination. */
    private long foundKeys;

    ProgressTally(Plan plan) {
        // a rollback can move a slot twice, and each move counts as progress
        this.allSlots =
                plan.moves().stream().mapToInt(move -> move.slots().size()).sum();
    }

    /** Counts the slots of the steps that were done before a resumption. */
    void countDoneSteps(OperationState state) {
        slotsMovedEarlier = state.steps(StepStatus.DONE).stream()
                .mapToInt(ProgressTally::slots)
                .sum();
    }

    /** Counts the slots of a step that recovery has found moved. */
    void countFound(OperationStep step, StepAdvice known) {
        int found = slots(step) - (known.isOpen() ? slots(known.resumeAs()) : 0);
        slotsMovedEarlier += found;
        slotsByStep.put(step.number(), found);
    }

    void countFinished(int number, StepProgress done) {
        doneSlots += done.doneSlots();
        slotsByStep.merge(number, done.doneSlots(), Integer::sum);
        movedKeys += done.movedKeys();
        foundKeys += done.foundKeys();
    }

    /** The counts so far, with those of the running steps. */
    OperationListener.Progress progress(OperationState state, Map<Integer, RunningStep> running) {
        int slots = doneSlots;
        Map<Integer, Integer> byStep = new TreeMap<>(slotsByStep);
        long keys = movedKeys;
        long found = foundKeys;
        long expected = 0;
        boolean waitsForUser = false;
        double travelling = 0;
        Optional<Reason> awaited = Optional.empty();
        for (Map.Entry<Integer, RunningStep> one : running.entrySet()) {
            StepProgress step = one.getValue().progress();
            awaited = awaited.or(one.getValue()::awaited);
            slots += step.doneSlots();
            byStep.merge(one.getKey(), step.doneSlots(), Integer::sum);
            keys += step.movedKeys();
            found += step.foundKeys();
            expected += step.expectedKeys();
            waitsForUser |= step.waitsForPerson();
            travelling += step.travelling();
        }
        return new OperationListener.Progress(
                state,
                slots,
                slotsMovedEarlier,
                allSlots,
                byStep,
                new OperationListener.Keys(keys, found, expected, false),
                travelling,
                waitsForUser,
                awaited);
    }

    private static int slots(OperationStep step) {
        return slots(step.step());
    }

    private static int slots(PlanStep step) {
        return step instanceof PlanStep.MoveSlots moved ? moved.move().slots().size() : 0;
    }
}
