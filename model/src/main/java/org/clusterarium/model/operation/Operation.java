package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/**
 * A plan about to be carried out: cut into numbered steps, with the cluster as it was.
 *
 * @param id chosen by the caller; names its journal
 * @param before the cluster when the operation was prepared
 * @param slotsPerStep maximum slots in one step
 */
public record Operation(String id, Plan plan, ClusterTopology before, int slotsPerStep, List<OperationStep> steps) {
    /** Slots of one step unless chosen otherwise: few enough to stop soon, enough to fill a pipeline. */
    public static final int DEFAULT_SLOTS_PER_STEP = 128;

    /** So many nodes of a new cluster meet one after the other: a class can follow that, and a closed bus port is named once. The others meet together. */
    public static final int SINGLE_MEETINGS = 12;

    public Operation {
        steps = List.copyOf(steps);
    }

    /** @throws IllegalArgumentException if a step shall have no slots, or the id is empty */
    public static Operation prepare(String id, Plan plan, ClusterTopology before, int slotsPerStep) {
        if (slotsPerStep < 1 || id.isBlank()) {
            throw new IllegalArgumentException("An operation needs an id, and steps with slots");
        }
        List<OperationStep> steps = new ArrayList<>();
        int stage = 0;
        boolean afterMove = false;
        int meetings = 0;
        for (PlanStep step : plan.steps()) {
            boolean isMove = step instanceof PlanStep.MoveSlots;
            // consecutive slot moves share a stage, so that they can run in parallel
            meetings = step instanceof PlanStep.Meet && plan.kind() == Plan.PlanKind.CREATE ? meetings + 1 : 0;
            boolean staysInStage = isMove && afterMove || meetings > SINGLE_MEETINGS + 1 || steps.isEmpty();
            stage += staysInStage ? 0 : 1;
            afterMove = isMove;
            for (PlanStep part : parts(step, slotsPerStep)) {
                steps.add(new OperationStep(steps.size(), stage, part));
            }
        }
        return new Operation(id, plan, before, slotsPerStep, steps);
    }

    private static List<PlanStep> parts(PlanStep step, int slotsPerStep) {
        if (!(step instanceof PlanStep.MoveSlots moved)) {
            return List.of(step);
        }
        SlotMove move = moved.move();
        List<PlanStep> parts = new ArrayList<>();
        int[] slots = move.slots().stream().toArray();
        for (int from = 0; from < slots.length; from += slotsPerStep) {
            List<SlotRange> part = new ArrayList<>();
            for (int i = from; i < Math.min(slots.length, from + slotsPerStep); i++) {
                part.add(new SlotRange(slots[i], slots[i]));
            }
            parts.add(new PlanStep.MoveSlots(new SlotMove(move.source(), move.target(), SlotSet.ofRanges(part))));
        }
        return parts;
    }

    /**
     * One numbered piece of an operation: a step of the plan, or a part of a slot move small enough to stop after it.
     *
     * @param number from 0, in the order of the plan
     * @param stage steps of one stage may run beside each other; a stage begins when all steps of the one before are done
     */
    public record OperationStep(int number, int stage, PlanStep step) {
        /** The slot move, if it is one. */
        public Optional<SlotMove> move() {
            return step instanceof PlanStep.MoveSlots moved ? Optional.of(moved.move()) : Optional.empty();
        }
    }
}
