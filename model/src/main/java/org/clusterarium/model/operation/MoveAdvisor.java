package org.clusterarium.model.operation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Recovery.StepAdvice;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** The part of the {@link RecoveryAdvisor} for steps that move slots. It must get the last step first. */
final class MoveAdvisor {
    private final OperationState state;
    private final Operation operation;
    private final ClusterTopology now;
    private final RecoveryDraft draft;
    private final Set<Integer> stoppedSteps;
    private SlotSet movedByLaterSteps = SlotSet.EMPTY;

    MoveAdvisor(OperationState state, ClusterTopology now, RecoveryDraft draft) {
        this.state = state;
        this.operation = state.operation();
        this.now = now;
        this.draft = draft;
        this.stoppedSteps = state.eventsOf(OperationEvent.Stopped.class)
                .map(OperationEvent.Stopped::step)
                .collect(Collectors.toSet());
    }

    void advise(OperationStep step, SlotMove move) {
        StepStatus status = state.status(step.number());
        if (status != StepStatus.DONE && state.awaitsEarlier(step)) {
            // keep the step as planned: earlier steps may still move its slots
            draft.add(step, StepAdvice.Verdict.TO_DO, step.step());
            return;
        }
        SlotSet lastMoved = move.slots().minus(movedByLaterSteps);
        if (lastMoved.isEmpty()) {
            draft.add(step, StepAdvice.Verdict.ALREADY_DONE, step.step());
            return;
        }
        Optional<ClusterNode> source = currentHolder(move.source());
        Optional<ClusterNode> target = successor(move.target()).or(() -> futureMaster(step, move.target()));
        if (target.isEmpty()) {
            adviseWithoutTarget(step, move, lastMoved, source);
        } else if (source.isEmpty() || source.get().id().equals(target.get().id())) {
            adviseWithoutSource(step, move, lastMoved, target.get());
        } else {
            adviseMove(step, new SlotMove(move.source(), move.target(), lastMoved), source.get(), target.get());
        }
    }

    private void adviseMove(OperationStep step, SlotMove move, ClusterNode source, ClusterNode target) {
        NodeId from = source.id();
        NodeId to = target.id();
        SlotProgress progress = SlotProgress.of(move, source, target, now);
        SlotSet arrived = progress.moved().plus(progress.open());
        movedByLaterSteps = movedByLaterSteps.plus(arrived);
        SlotSet returning =
                hasRefusedKeys(step) ? progress.open().and(source.slots()).and(source.markedSlots()) : SlotSet.EMPTY;
        SlotSet arriving = progress.open().minus(returning);
        recordArrived(arrived.minus(returning), move.target(), from, to);
        if (!returning.isEmpty()) {
            // Close the slots at the source first (the list is reversed later).
            // Until then, the source answers ASK to every key that comes back.
            draft.toComplete.add(new PlanStep.MoveKeys(to, from, returning));
            draft.toComplete.add(new PlanStep.CloseSlots(from, returning));
        }
        boolean lostMarks = !source.id().equals(move.source()) || !target.id().equals(move.target());
        if (lostMarks
                && state.status(step.number()) != StepStatus.PENDING
                && !progress.fresh().isEmpty()) {
            // before Valkey 8, a failover loses the migration marks, and keys may already have moved
            draft.toComplete.add(new PlanStep.MoveKeys(to, from, progress.fresh()));
            draft.left.add(Reason.of(Leftover.KEYS_LEFT, progress.fresh(), to));
        }
        if (!arriving.isEmpty()) {
            draft.toComplete.add(new PlanStep.MoveSlots(new SlotMove(from, to, arriving)));
        }
        if (!progress.open().isEmpty()) {
            draft.left.add(Reason.of(Leftover.HALF_MOVED, progress.open(), from, to));
        }
        SlotSet toMove = progress.fresh().plus(progress.open());
        if (!progress.elsewhere().isEmpty()) {
            draft.block(step, Drift.SLOTS_TAKEN, progress.elsewhere());
        } else if (toMove.isEmpty()) {
            draft.add(step, StepAdvice.Verdict.ALREADY_DONE, step.step());
        } else {
            boolean isHalfDone = !progress.open().isEmpty() || !progress.moved().isEmpty();
            draft.add(
                    step,
                    isHalfDone ? StepAdvice.Verdict.TO_COMPLETE : StepAdvice.Verdict.TO_DO,
                    new PlanStep.MoveSlots(new SlotMove(from, to, toMove)));
        }
    }

    /** Whether a server has refused keys. A rollback must then bring the moved keys back, because it cannot complete the move first. */
    private boolean hasRefusedKeys(OperationStep step) {
        return state.reason(step.number())
                .filter(reason -> switch (Remedy.of(reason)) {
                    case MORE_MEMORY, WRITES, REPLACE_OR_REMOVE -> true;
                    case CREDENTIALS, NONE ->
                        reason.text().contains(MigrateCommand.FROM_TARGET)
                                || reason.text().contains("DUMP payload version");
                    case NODE, CLUSTER -> false;
                })
                .isPresent();
    }

    /** Advises on a move whose source is dead, removed, or now the same node as the target. Only what the target has can be recovered. */
    private void adviseWithoutSource(OperationStep step, SlotMove move, SlotSet slots, ClusterNode target) {
        SlotSet arrived = slots.and(target.slots());
        SlotSet missing = slots.minus(arrived);
        movedByLaterSteps = movedByLaterSteps.plus(arrived);
        recordArrived(arrived, move.target(), move.source(), target.id());
        SlotSet taken = missing.and(ownedByOthers(move.source(), target.id()));
        SlotSet inDoubt = missing.minus(taken).and(target.markedSlots());
        if (!inDoubt.isEmpty()) {
            draft.left.add(Reason.of(Leftover.MAY_BE_HALF_MOVED, move.source(), inDoubt));
        }
        if (missing.isEmpty()) {
            draft.add(step, StepAdvice.Verdict.ALREADY_DONE, step.step());
        } else if (taken.isEmpty()) {
            draft.block(step, StepObstacle.HEIR_MISSING, move.source());
        } else {
            draft.block(step, Drift.SLOTS_TAKEN, taken);
        }
    }

    private void adviseWithoutTarget(
            OperationStep step, SlotMove move, SlotSet slots, Optional<ClusterNode> livingSource) {
        StepStatus status = state.status(step.number());
        boolean isAlive = now.isUsable(move.target());
        SlotSet untouched = (isAlive || wasStopped(step)) && livingSource.isPresent()
                ? livingSource.get().slots().minus(livingSource.get().markedSlots())
                : hasBegun(step) ? SlotSet.EMPTY : slots;
        SlotSet inDoubt = slots.minus(untouched).minus(ownedByOthers(move.source(), move.target()));
        if (status == StepStatus.DONE) {
            draft.stranded.add(step.step());
        } else {
            draft.block(step, isAlive ? StepObstacle.NO_MASTER_ANY_MORE : StepObstacle.HEIR_MISSING, move.target());
            if (!inDoubt.isEmpty()) {
                draft.left.add(Reason.of(Leftover.MAY_BE_HALF_MOVED, move.target(), inDoubt));
            }
        }
    }

    private boolean hasBegun(OperationStep step) {
        return state.status(step.number()) != StepStatus.PENDING || wasStopped(step);
    }

    /** Whether the step has paused at a safe point. It is pending again, although some of its slots may have moved. */
    private boolean wasStopped(OperationStep step) {
        return state.status(step.number()) == StepStatus.PENDING && stoppedSteps.contains(step.number());
    }

    /**
     * Records the slots of begun moves that are not in their former shard, and that the rollback would not bring there. Call it after the advice for all
     * steps. A third master has such slots, for example the successor of a target that has come back.
     */
    void recordStranded() {
        SlotSet begun = SlotSet.union(operation.steps().stream()
                .filter(this::hasBegun)
                .flatMap(step -> step.move().stream())
                .map(SlotMove::slots));
        SlotSet unaccounted = begun.minus(SlotSet.union(Stream.concat(draft.done.stream(), draft.stranded.stream())
                .map(step -> step instanceof PlanStep.MoveSlots(var move) ? move.slots() : SlotSet.EMPTY)));
        for (ClusterNode former : operation.before().masters()) {
            NodeId home = currentHolder(former.id()).orElse(former).id();
            SlotSet away = unaccounted.and(former.slots()).minus(now.slotsOf(home));
            for (ClusterNode owner : now.masters()) {
                SlotSet owned = away.and(owner.slots());
                if (!owned.isEmpty() && !owner.id().equals(former.id())) {
                    draft.stranded.add(new PlanStep.MoveSlots(new SlotMove(owner.id(), home, owned)));
                }
            }
        }
    }

    private SlotSet ownedByOthers(NodeId source, NodeId target) {
        return SlotSet.union(now.masters().stream()
                .filter(node -> node.isUsable()
                        && !node.id().equals(source)
                        && !node.id().equals(target))
                .map(ClusterNode::slots));
    }

    /** Returns the target as it will be once earlier, unfinished steps have made it a master of this cluster. */
    private Optional<ClusterNode> futureMaster(OperationStep step, NodeId target) {
        List<PlanStep> before = operation.steps().subList(0, step.number()).stream()
                .filter(earlier -> state.status(earlier.number()) != StepStatus.DONE)
                .map(OperationStep::step)
                .filter(earlier -> earlier instanceof PlanStep.Reset || earlier instanceof PlanStep.Meet)
                .toList();
        return Projection.after(now, operation.plan(), before)
                .node(target)
                .filter(node -> node.isMaster() && node.isUsable());
    }

    /** Records moved slots for the rollback, which returns each slot to its owner before the first step. */
    private void recordArrived(SlotSet arrived, NodeId target, NodeId from, NodeId to) {
        SlotSet away = arrived.minus(operation.before().slotsOf(target));
        for (ClusterNode owner : operation.before().masters()) {
            SlotSet own = away.and(owner.slots());
            if (!own.isEmpty()) {
                away = away.minus(own);
                recordMoved(currentHolder(owner.id()).map(ClusterNode::id).orElse(from), to, own);
            }
        }
        recordMoved(from, to, away);
    }

    private void recordMoved(NodeId home, NodeId to, SlotSet slots) {
        if (!slots.isEmpty() && !home.equals(to)) {
            draft.done.add(new PlanStep.MoveSlots(new SlotMove(home, to, slots)));
        }
    }

    private Optional<ClusterNode> successor(NodeId node) {
        return Successor.of(node, operation.before(), now);
    }

    /** Returns the node's successor as master, or the node itself if it has given away all its slots. */
    private Optional<ClusterNode> currentHolder(NodeId node) {
        boolean isDrained = Successor.hasGivenAllSlots(node, operation.before(), now) || followsReplacedTarget(node);
        return isDrained ? now.node(node) : successor(node);
    }

    /** Whether a source has become a replica of the successor of its target. Without the plan, that master looks like its own successor. */
    private boolean followsReplacedTarget(NodeId source) {
        return now.node(source).filter(one -> one.isUsable() && one.isReplica()).isPresent()
                && successor(source).isPresent()
                && operation.plan().moves().stream()
                        .filter(move -> move.source().equals(source))
                        .map(SlotMove::target)
                        .distinct()
                        .anyMatch(target -> successor(target).equals(successor(source)));
    }
}
