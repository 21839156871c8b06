package org.clusterarium.model.operation;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterTopology;

/**
 * The progress of an operation at one moment.
 *
 * @param doneSlots slots moved so far, including those found already moved
 * @param allSlots total slots to move
 * @param slotsByStep slots moved so far by steps that may be unfinished, by step number
 * @param movedKeys since it was started or resumed; 0 if a failure has made the number unknown
 * @param travelling estimated progress of unfinished atomic migrations, in slots; 0 if nothing is estimated
 * @param elapsedMillis since it was started or resumed, without pauses
 * @param remainingMillis estimated time left; empty while unknown
 * @param pace as last chosen
 * @param byServers whether the servers move all slots themselves, so that the pace has no effect
 * @param waitsForPerson whether a host is handed over and {@link Operations#proceed()} is awaited
 * @param awaited what keeps a step waiting for longer than usual; empty while nothing does
 * @param problem why it stopped or did not resume when asked to, unless a step has failed; empty if there is none
 */
public record OperationProgress(
        OperationState state,
        int doneSlots,
        int allSlots,
        Map<Integer, Integer> slotsByStep,
        long movedKeys,
        double travelling,
        long elapsedMillis,
        OptionalLong remainingMillis,
        OperationPace pace,
        boolean byServers,
        boolean waitsForPerson,
        Optional<Reason> awaited,
        Optional<Reason> problem) {
    public OperationProgress {
        slotsByStep = Map.copyOf(slotsByStep);
    }

    /** Creates a progress value with exact key counts and no problem. */
    public OperationProgress(
            OperationState state,
            int doneSlots,
            int allSlots,
            long movedKeys,
            long elapsedMillis,
            OptionalLong remainingMillis,
            OperationPace pace,
            boolean waitsForPerson) {
        this(
                state,
                doneSlots,
                allSlots,
                Map.of(),
                movedKeys,
                0,
                elapsedMillis,
                remainingMillis,
                pace,
                false,
                waitsForPerson,
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a copy that counts the slots of failed steps that have arrived by now: servers may finish a move after the step has given up. */
    public OperationProgress reconciledWith(ClusterTopology now) {
        Map<Integer, Integer> byStep = new HashMap<>(slotsByStep);
        int done = doneSlots;
        for (OperationStep step : state.steps(StepStatus.FAILED)) {
            int known = byStep.getOrDefault(step.number(), 0);
            int arrived = step.move()
                    .map(move -> move.slots().and(now.slotsOf(move.target())).size())
                    .orElse(0);
            done += byStep.merge(step.number(), arrived, Math::max) - known;
        }
        return new OperationProgress(
                state,
                Math.min(allSlots, done),
                allSlots,
                byStep,
                movedKeys,
                travelling,
                elapsedMillis,
                remainingMillis,
                pace,
                byServers,
                waitsForPerson,
                awaited,
                problem);
    }

    /** Returns a copy that does not report that no key moves. */
    public OperationProgress withoutStall() {
        return new OperationProgress(
                state,
                doneSlots,
                allSlots,
                slotsByStep,
                movedKeys,
                travelling,
                elapsedMillis,
                remainingMillis,
                pace,
                byServers,
                waitsForPerson,
                awaited.filter(why -> why.what() != StepObstacle.NOTHING_MOVES),
                problem);
    }

    /** Whether the moved keys are an estimate. */
    public boolean estimated() {
        return travelling > 0;
    }

    /** Keys per second since it was started or resumed; 0 while nothing was moved. */
    public double keysPerSecond() {
        return elapsedMillis == 0 ? 0 : movedKeys * 1_000.0 / elapsedMillis;
    }

    /** Whether its duration tells how fast slots move. It must be done, without a limit, and without a wait for clients or for a sync. */
    public boolean showsFullSpeed() {
        boolean waits = state.operation().plan().steps().stream()
                .anyMatch(step -> step instanceof PlanStep.AwaitClients || step instanceof PlanStep.AwaitReplica);
        return state.phase() == OperationState.OperationPhase.DONE
                && pace.equals(OperationPace.FULL)
                && !state.wasPaced()
                && !waits;
    }
}
