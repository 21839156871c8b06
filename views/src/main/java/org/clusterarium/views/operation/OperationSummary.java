package org.clusterarium.views.operation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Successor;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.UndoPlanner;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * An operation's progress, summarized for display.
 *
 * @param lines one per pair of nodes that slots move between and one per other step, in the order of the plan
 */
public record OperationSummary(OperationProgress progress, List<Line> lines) {
    /**
     * The combined progress of one or more steps.
     *
     * @param what the step, or the whole move of its pair
     * @param done slots moved, or 1 for another step that is done
     * @param all slots to move, or 1
     * @param status the most significant status of its steps, in this order: FAILED, INTERRUPTED, BEGUN, PENDING, DONE
     * @param reason why it failed; empty if it did not
     * @param successors for each end of its move that was replaced before the move ended, the new master
     */
    public record Line(
            PlanStep what,
            int done,
            int all,
            StepStatus status,
            Optional<Reason> reason,
            Map<NodeId, NodeId> successors) {
        Line with(Map<NodeId, NodeId> newMasters) {
            return new Line(what, done, all, status, reason, newMasters);
        }
    }

    private record Pair(NodeId source, NodeId target, int stage) {}

    public OperationSummary {
        lines = List.copyOf(lines);
    }

    public static OperationSummary of(OperationProgress progress) {
        OperationState state = progress.state();
        Map<Object, List<OperationStep>> groups = new LinkedHashMap<>();
        for (OperationStep step : state.operation().steps()) {
            Object key = step.move()
                    .<Object>map(move -> new Pair(move.source(), move.target(), step.stage()))
                    .orElse(step);
            groups.computeIfAbsent(key, group -> new ArrayList<>()).add(step);
        }
        return new OperationSummary(
                progress,
                groups.values().stream().map(steps -> line(progress, steps)).toList());
    }

    private static Line line(OperationProgress progress, List<OperationStep> steps) {
        OperationState state = progress.state();
        int done = 0;
        int all = 0;
        Optional<Reason> reason = Optional.empty();
        StepStatus status = StepStatus.DONE;
        SlotSet slots = SlotSet.EMPTY;
        for (OperationStep step : steps) {
            StepStatus own = state.status(step.number());
            int size = step.move().map(move -> move.slots().size()).orElse(1);
            all += size;
            done += own == StepStatus.DONE ? size : progress.slotsByStep().getOrDefault(step.number(), 0);
            status = weight(own) > weight(status) ? own : status;
            reason = reason.or(() -> state.reason(step.number()));
            slots = slots.plus(step.move().map(SlotMove::slots).orElse(SlotSet.EMPTY));
        }
        PlanStep first = steps.getFirst().step();
        PlanStep what = first instanceof PlanStep.MoveSlots moved
                ? new PlanStep.MoveSlots(
                        new SlotMove(moved.move().source(), moved.move().target(), slots))
                : first;
        return new Line(what, done, all, status, reason, Map.of());
    }

    /**
     * Returns a copy whose moves name the replicas that have taken over from their ends.
     *
     * @param earlier the summary before this one. A move that had ended by then keeps its names, because a later failover had no part in it
     */
    OperationSummary withSuccessors(OperationSummary earlier, ClusterTopology now) {
        if (!earlier.progress
                .state()
                .operation()
                .id()
                .equals(progress.state().operation().id())) {
            return this;
        }
        List<Line> named = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            Line before = earlier.lines.get(i);
            boolean hadEnded = earlier.isOver() || before.status() == StepStatus.DONE;
            named.add(lines.get(i).with(hadEnded ? before.successors() : successors(before.what(), now)));
        }
        return new OperationSummary(progress, named);
    }

    private Map<NodeId, NodeId> successors(PlanStep step, ClusterTopology now) {
        Map<NodeId, NodeId> successors = new LinkedHashMap<>();
        for (NodeId end : ends(step)) {
            Successor.of(end, progress.state().operation().before(), now)
                    .filter(master -> !master.id().equals(end))
                    .ifPresent(master -> successors.put(end, master.id()));
        }
        return successors;
    }

    private static List<NodeId> ends(PlanStep step) {
        return step instanceof PlanStep.MoveSlots moved
                ? List.of(moved.move().source(), moved.move().target())
                : List.of();
    }

    /** Whether slots have yet to move from or to a master that does not answer. The time left is unknown then. */
    boolean needsLostMaster(DeploymentSnapshot now) {
        return lines.stream()
                .filter(line -> line.status() != StepStatus.DONE)
                .flatMap(line -> ends(line.what()).stream())
                .anyMatch(now::isLostMaster);
    }

    private static int weight(StepStatus status) {
        return switch (status) {
            case DONE -> 0;
            case PENDING -> 1;
            case BEGUN -> 2;
            case INTERRUPTED -> 3;
            case FAILED -> 4;
        };
    }

    public OperationPhase phase() {
        return progress.state().phase();
    }

    /** The progress from 0 to 1: by slots if slots move, including an estimate of those in transit; otherwise by steps. */
    public double fraction() {
        if (phase() == OperationPhase.DONE) {
            return 1;
        }
        if (progress.allSlots() > 0) {
            return Math.min(1, (progress.doneSlots() + progress.travelling()) / progress.allSlots());
        }
        int steps = progress.state().operation().steps().size();
        return steps == 0 ? 1 : (double) progress.state().steps(StepStatus.DONE).size() / steps;
    }

    /** Whether nothing happens any more unless another operation begins. */
    public boolean isOver() {
        return phase() == OperationPhase.DONE || phase() == OperationPhase.CANCELLED;
    }

    /** Whether all steps are done, but the servers have not confirmed the result, or have not saved it. */
    boolean isInDoubt() {
        OperationState state = progress.state();
        return phase() == OperationPhase.DONE
                && (!state.result().isVerified() || !state.result().unsaved().isEmpty());
    }

    /** Whether it has ended and can be undone. Undoing a new cluster would leave its slots without an owner, and a removed Sentinel is gone. */
    public boolean canBeUndone() {
        return (isOver() || isStopped() && phase() != OperationPhase.PAUSED)
                && progress.state().operation().plan().kind() != PlanKind.CREATE
                && !(phase() == OperationPhase.DONE && isFinal(progress.state().operation()));
    }

    /** Whether a completed operation is irreversible, as its preview has warned, or has nothing to take back. */
    private static boolean isFinal(Operation done) {
        UndoPlanner.Undo undo = UndoPlanner.undo(done.plan(), done.before());
        return !done.plan().leavingSentinels().isEmpty()
                || !undo.irreversible().isEmpty()
                || undo.plan().isEmpty();
    }

    /** Whether a step has failed; others may still be coming to their safe points. */
    boolean hasFailed() {
        return phase() == OperationPhase.FAILED || phase() == OperationPhase.FAILING;
    }

    /** Whether it is paused, failed or interrupted, and waits for a decision. */
    public boolean isStopped() {
        return phase() == OperationPhase.PAUSED
                || phase() == OperationPhase.FAILED
                || phase() == OperationPhase.INTERRUPTED;
    }

    /** The host that a person is working on, if that is what is waited for. */
    public Optional<PlanStep.HandOver> handOver() {
        return progress.state().steps(StepStatus.BEGUN).stream()
                .filter(step -> progress.waitsForPerson() && step.step() instanceof PlanStep.HandOver)
                .map(step -> (PlanStep.HandOver) step.step())
                .findFirst();
    }

    /** The Sentinel that a person restarts, if that is what is waited for. */
    public Optional<NodeAddress> sentinelToRestart() {
        return progress.state().steps(StepStatus.BEGUN).stream()
                .filter(step -> progress.waitsForPerson() && progress.awaited().isEmpty())
                .flatMap(step -> step.step() instanceof SentinelStep.Restart restart
                        ? Stream.of(restart.sentinel())
                        : Stream.empty())
                .findFirst();
    }

    /** Slots of the steps under way, by the master that gets them. */
    public Map<NodeId, SlotSet> moving() {
        Map<NodeId, SlotSet> moving = new LinkedHashMap<>();
        for (OperationStep step : progress.state().steps(StepStatus.BEGUN)) {
            step.move().ifPresent(move -> moving.merge(move.target(), move.slots(), SlotSet::plus));
        }
        return moving;
    }
}
