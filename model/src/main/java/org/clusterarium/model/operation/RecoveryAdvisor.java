package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Recovery.StepAdvice;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.UndoPlanner;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Compares the journal of an interrupted operation with the cluster as its nodes see it, and says what each step needs. The cluster takes precedence over the
 * journal: a step may have been done without the journal saying so, and servers may have failed over meanwhile.
 */
public final class RecoveryAdvisor {
    private final OperationState state;
    private final Operation operation;
    private final DeploymentIdentity identity;
    private final List<PlanStep> preparation;
    /** The cluster as it will be after the {@link #preparation}. */
    private final ClusterTopology now;

    private final Map<NodeId, ClusterTopology> views = new TreeMap<>();
    private final List<StepAdvice> advice = new ArrayList<>();

    /** Steps that clean up half-done work before a rollback begins. */
    private final List<PlanStep> toComplete = new ArrayList<>();

    private final List<PlanStep> done = new ArrayList<>();

    /** What the interruption has left half done in the cluster. */
    private final List<Reason> left = new ArrayList<>();

    /** Steps that failures have made final, such as completed moves whose target shard has no live node. */
    private final List<PlanStep> stranded = new ArrayList<>();

    private SlotSet movedByLaterSteps = SlotSet.EMPTY;

    private RecoveryAdvisor(OperationState state, List<NodeView> views) {
        this.state = state;
        this.operation = state.operation();
        views.forEach(view -> this.views.put(view.observer(), view.topology()));
        ClusterTopology seen = mergeSuspectingSilent(views);
        this.identity = DeploymentIdentity.of(seen);
        this.preparation = new ArrayList<>(OrphanedSlots.repair(operation, views, seen));
        preparation.addAll(RolePin.releaseSteps(state, seen));
        this.now = preparation.isEmpty() ? seen : Projection.after(seen, operation.plan(), preparation);
    }

    /** Merges the views, and flags nodes that gave no view as PFAIL. */
    static ClusterTopology mergeSuspectingSilent(List<NodeView> views) {
        Set<NodeId> answering = views.stream().map(NodeView::observer).collect(Collectors.toSet());
        ClusterTopology merged = MergedView.of(views);
        return merged.with(merged.nodes().stream()
                .map(node -> answering.contains(node.id()) ? node : suspected(node))
                .toList());
    }

    /** Flags a node as PFAIL. A node that does not answer this program is unusable, even if others reach it. */
    private static ClusterNode suspected(ClusterNode node) {
        Set<NodeFlag> flags = EnumSet.of(NodeFlag.PFAIL);
        flags.addAll(node.flags());
        return node.withFlags(flags);
    }

    /**
     * @param state from the journal, with the interruption noted
     * @param views every reachable node's own view
     */
    public static Recovery advise(OperationState state, List<NodeView> views) {
        return new RecoveryAdvisor(state, views).advise();
    }

    private Recovery advise() {
        // last step first: a slot's current owner reflects only its last move
        for (int number = operation.steps().size() - 1; number >= 0; number--) {
            OperationStep step = operation.steps().get(number);
            if (step.move().isPresent()) {
                adviseMove(step, step.move().orElseThrow());
            } else {
                adviseOther(step);
            }
        }
        List.of(advice, toComplete, done, left, stranded).forEach(Collections::reverse);
        // undoing a rollback must not set its block again for good
        done.removeIf(
                step -> FailoverBlock.isLift(step, operation.plan()) || RolePin.isRelease(step, operation.plan()));
        UndoPlanner.Undo undo = UndoPlanner.undo(operation.plan(), operation.before(), done);
        RollbackSteps back = new RollbackSteps(undo.plan(), toComplete, knownMembers(), now);
        for (NodeId replica : FailoverBlock.remaining(state, now)) {
            left.add(FailoverBlock.warning(replica));
            back.liftBlock(replica);
        }
        left.addAll(RolePin.warnings(state));
        List<PlanStep> irreversible = new ArrayList<>(undo.irreversible());
        irreversible.addAll(stranded);
        irreversible.addAll(back.impossible);
        back.steps.addAll(0, preparation);
        for (PlanStep step : preparation) {
            if (step instanceof PlanStep.ClaimSlots(var successor, var slots)) {
                left.add(Reason.of(PlanObstacle.KEYS_LEFT, slots, successor));
            }
        }
        Plan rollBack = new Plan(PlanKind.UNDO, identity, operation.plan().nodes(), back.steps);
        return new Recovery(preparation, revisedAdvice(), rollBack, irreversible, left);
    }

    /** Returns the cluster before the operation, plus the nodes that it has added and minus those that it has removed. */
    private ClusterTopology knownMembers() {
        Set<NodeId> met = new TreeSet<>();
        List<PlanStep> steps = new ArrayList<>();
        for (OperationStep step : state.steps(StepStatus.DONE)) {
            if (step.step() instanceof PlanStep.Meet meet) {
                met.addAll(List.of(meet.node(), meet.other()));
                steps.add(meet);
            } else if (step.step() instanceof PlanStep.Forget || isDetachedToRunOn(step.step())) {
                steps.add(step.step());
            }
        }
        return operation
                .before()
                .with(Projection.after(operation.before(), operation.plan(), steps).nodes().stream()
                        .filter(node -> met.contains(node.id())
                                || operation.before().node(node.id()).isPresent())
                        .toList());
    }

    /** Only such a server can rejoin. Its removal is complete, so the user sees a preview of the undo, which warns of the writes that it drops. */
    private boolean isDetachedToRunOn(PlanStep step) {
        return step instanceof PlanStep.Detach detach
                && !operation.plan().steps().contains(new PlanStep.Shutdown(detach.node()));
    }

    /** Revises the advice in step order: a step may depend on earlier steps, or find a different cluster than it was planned for. */
    private List<StepAdvice> revisedAdvice() {
        ClusterTopology then = withServersHandedOver();
        ClusterTopology known = knownMembers();
        List<StepAdvice> revised = new ArrayList<>();
        for (StepAdvice one : advice) {
            StepAdvice next = one.isOpen() && one.step().move().isEmpty()
                    ? one.revised(StepRevision.of(one.resumeAs(), operation.plan(), known, now, then))
                    : one;
            revised.add(next);
            if (next.isOpen()) {
                then = Projection.after(then, operation.plan(), List.of(next.resumeAs()));
            }
        }
        return revised;
    }

    /**
     * Returns the topology plus the servers handed over last, which later steps bring back. Outside a cluster, a master forgets a replica that stopped or restarted
     * as a master.
     */
    private ClusterTopology withServersHandedOver() {
        if (now.has(Capability.BUS)) {
            return now;
        }
        List<NodeId> last = List.of();
        for (OperationStep step : operation.steps()) {
            if (step.step() instanceof PlanStep.HandOver work && !isYetToCome(step)) {
                last = work.nodes();
            }
        }
        List<ClusterNode> nodes = new ArrayList<>(now.nodes());
        last.stream()
                .filter(node -> now.node(node).isEmpty())
                .flatMap(node -> operation.before().node(node).stream())
                .forEach(node -> nodes.add(node.asMaster(SlotSet.EMPTY)));
        return now.with(nodes);
    }

    private void adviseMove(OperationStep step, SlotMove move) {
        StepStatus status = state.status(step.number());
        if (status != StepStatus.DONE && state.awaitsEarlier(step)) {
            // keep the step as planned: earlier steps may still move its slots
            add(step, StepAdvice.Verdict.TO_DO, step.step());
            return;
        }
        SlotSet lastMoved = move.slots().minus(movedByLaterSteps);
        if (lastMoved.isEmpty()) {
            add(step, StepAdvice.Verdict.ALREADY_DONE, step.step());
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
            toComplete.add(new PlanStep.MoveKeys(to, from, returning));
            toComplete.add(new PlanStep.CloseSlots(from, returning));
        }
        boolean lostMarks = !source.id().equals(move.source()) || !target.id().equals(move.target());
        if (lostMarks
                && state.status(step.number()) != StepStatus.PENDING
                && !progress.fresh().isEmpty()) {
            // before Valkey 8, a failover loses the migration marks, and keys may already have moved
            toComplete.add(new PlanStep.MoveKeys(to, from, progress.fresh()));
            left.add(Reason.of(PlanObstacle.KEYS_LEFT, progress.fresh(), to));
        }
        if (!arriving.isEmpty()) {
            toComplete.add(new PlanStep.MoveSlots(new SlotMove(from, to, arriving)));
        }
        if (!progress.open().isEmpty()) {
            left.add(Reason.of(PlanObstacle.HALF_MOVED, progress.open(), from, to));
        }
        SlotSet toMove = progress.fresh().plus(progress.open());
        if (!progress.elsewhere().isEmpty()) {
            block(step, PlanObstacle.SLOTS_TAKEN, progress.elsewhere());
        } else if (toMove.isEmpty()) {
            add(step, StepAdvice.Verdict.ALREADY_DONE, step.step());
        } else {
            boolean isHalfDone = !progress.open().isEmpty() || !progress.moved().isEmpty();
            add(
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
            left.add(Reason.of(PlanObstacle.MAY_BE_HALF_MOVED, move.source(), inDoubt));
        }
        if (missing.isEmpty()) {
            add(step, StepAdvice.Verdict.ALREADY_DONE, step.step());
        } else if (taken.isEmpty()) {
            block(step, PlanObstacle.HEIR_MISSING, move.source());
        } else {
            block(step, PlanObstacle.SLOTS_TAKEN, taken);
        }
    }

    private void adviseWithoutTarget(
            OperationStep step, SlotMove move, SlotSet slots, Optional<ClusterNode> livingSource) {
        StepStatus status = state.status(step.number());
        boolean isAlive = now.isUsable(move.target());
        SlotSet untouched = isAlive && livingSource.isPresent()
                ? livingSource.get().slots().minus(livingSource.get().markedSlots())
                : status == StepStatus.PENDING ? slots : SlotSet.EMPTY;
        SlotSet inDoubt = slots.minus(untouched).minus(ownedByOthers(move.source(), move.target()));
        if (status == StepStatus.DONE) {
            stranded.add(step.step());
        } else {
            block(step, isAlive ? PlanObstacle.NO_MASTER_ANY_MORE : PlanObstacle.HEIR_MISSING, move.target());
            if (!inDoubt.isEmpty()) {
                left.add(Reason.of(PlanObstacle.MAY_BE_HALF_MOVED, move.target(), inDoubt));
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
            done.add(new PlanStep.MoveSlots(new SlotMove(home, to, slots)));
        }
    }

    private Optional<ClusterNode> successor(NodeId node) {
        return Successor.of(node, operation.before(), now);
    }

    /** Returns the node's successor as master, or the node itself if it has given away all its slots. */
    private Optional<ClusterNode> currentHolder(NodeId node) {
        return successor(node)
                .or(() -> now.node(node).filter(one -> Successor.hasGivenAllSlots(node, operation.before(), now)));
    }

    private void adviseOther(OperationStep step) {
        boolean wasDone = state.status(step.number()) == StepStatus.DONE;
        if (hasHappened(step)) {
            done.add(step.step());
            if (!wasDone) {
                add(step, StepAdvice.Verdict.ALREADY_DONE, step.step());
            }
            return;
        }
        boolean wasBegun = state.status(step.number()) != StepStatus.PENDING;
        if (wasBegun
                        && (step.step() instanceof PlanStep.AddSlots
                                || step.step() instanceof PlanStep.Meet
                                || step.step() instanceof PlanStep.Configure)
                || state.unrestoredPriorities().contains(step)) {
            // a part of it may be done, which is taken back with the whole
            done.add(step.step());
        }
        if (wasBegun
                && step.step() instanceof PlanStep.Replicate it
                && !now.slotsOf(it.node()).isEmpty()) {
            // it may have followed its new master, and has taken over since
            stranded.add(it);
        }
        adviseRemoval(step, wasBegun);
        if (wasBegun) {
            InterruptedFailover.of(step.step(), now).ifPresent(failover -> adviseFailover(step.step(), failover));
        }
        if (wasBegun && step.step() instanceof PlanStep.MoveKeys move) {
            left.add(Reason.of(PlanObstacle.KEYS_LEFT, move.slots(), move.source()));
        }
        add(step, wasBegun ? StepAdvice.Verdict.TO_COMPLETE : StepAdvice.Verdict.TO_DO, step.step());
    }

    private void adviseFailover(PlanStep step, InterruptedFailover failover) {
        failover.warning().ifPresent(left::add);
        if (failover.hasSwappedRoles()) {
            done.add(step);
        } else if (failover.hasChangedRoles()) {
            stranded.add(step);
        }
    }

    private void adviseRemoval(OperationStep step, boolean wasBegun) {
        // a paused step counts as not begun, although it has sent commands
        if (step.step() instanceof PlanStep.Forget forget && (wasBegun || !isYetToCome(step) && isPartlyDone(forget))) {
            left.add(lastCopy(forget.node()).orElse(Reason.of(PlanObstacle.HALF_FORGOTTEN, forget.node())));
        } else if (step.step() instanceof PlanStep.Reset reset && isForgotten(reset.node())) {
            lastCopy(reset.node()).ifPresentOrElse(left::add, () -> {
                // this cannot be undone: a node that all have forgotten must not continue as a member
                toComplete.add(reset);
                left.add(Reason.of(PlanObstacle.FORGOTTEN_ONLY, reset.node()));
            });
        }
    }

    private boolean isPartlyDone(PlanStep.Forget forget) {
        return views.entrySet().stream()
                .anyMatch(view ->
                        forget.by().contains(view.getKey()) && !Membership.isListed(view.getValue(), forget.node()));
    }

    /** Warns if the master of a removed replica is down, and still owns slots. */
    private Optional<Reason> lastCopy(NodeId removed) {
        NodeId master = operation.before().topMaster(removed);
        return operation
                .before()
                .node(removed)
                .filter(node -> node.isReplica()
                        && !now.isUsable(master)
                        && !now.slotsOf(master).isEmpty())
                .map(node ->
                        Reason.of(PlanObstacle.FORGOTTEN_COPY, node.address().hostAndPort()));
    }

    /**
     * Whether a step is done. The cluster's state counts only for steps whose turn has come, because roles and members can change back. A later step detects outside
     * changes itself.
     */
    private boolean hasHappened(OperationStep step) {
        return state.status(step.number()) == StepStatus.DONE || !isYetToCome(step) && clusterShowsDone(step.step());
    }

    private boolean isYetToCome(OperationStep step) {
        return state.status(step.number()) == StepStatus.PENDING
                && operation.steps().subList(0, step.number()).stream()
                        .anyMatch(earlier -> state.status(earlier.number()) != StepStatus.DONE);
    }

    /** Whether the cluster shows that the step is done. False for steps that the cluster cannot show: repeating them does no harm. */
    private boolean clusterShowsDone(PlanStep step) {
        return switch (step) {
            case PlanStep.AddSlots(var node, var slots) ->
                now.slotsOf(node).and(slots).equals(slots);
            case PlanStep.Meet(var node, var other) ->
                views.values().stream()
                        .allMatch(view -> Membership.isListed(view, node) && Membership.isListed(view, other));
            case PlanStep.Replicate(var node, var master) -> now.follows(node, master);
            case PlanStep.Failover(var replica, var master, var mode) ->
                now.node(replica).filter(ClusterNode::isMaster).isPresent()
                        && (now.has(Capability.BUS) || now.replicasOf(master).isEmpty());
            case PlanStep.Detach(var node, var master) ->
                !now.follows(node, master) && step.rule().violation(now).isEmpty();
            case PlanStep.Forget(var node, var by) -> isForgotten(node);
            case PlanStep.Reset(var node, var hard) ->
                !hard
                        && Optional.ofNullable(views.get(node))
                                .filter(view -> view.nodes().size() == 1)
                                .isPresent();
            default -> false;
        };
    }

    /** Whether no other node lists it. */
    private boolean isForgotten(NodeId node) {
        return views.entrySet().stream()
                .noneMatch(view -> !view.getKey().equals(node) && Membership.isListed(view.getValue(), node));
    }

    private void block(OperationStep step, PlanObstacle why, Object fact) {
        add(new StepAdvice(step, StepAdvice.Verdict.BLOCKED, step.step(), Optional.of(Reason.of(why, fact))));
    }

    private void add(OperationStep step, StepAdvice.Verdict verdict, PlanStep resumeAs) {
        add(new StepAdvice(step, verdict, resumeAs, Optional.empty()));
    }

    private void add(StepAdvice one) {
        if (state.status(one.step().number()) != StepStatus.DONE) {
            advice.add(one);
        }
    }
}
