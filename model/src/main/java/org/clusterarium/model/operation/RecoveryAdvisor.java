package org.clusterarium.model.operation;

import java.util.ArrayList;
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
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.UndoPlanner;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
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
    private final RecoveryDraft draft;

    private RecoveryAdvisor(OperationState state, List<NodeView> views) {
        this.state = state;
        this.draft = new RecoveryDraft(state);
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

    /** The addresses of servers that the advice needs, but that {@code now} lacks. After an interrupted failover without Sentinels, no server may list the other. */
    public static List<NodeAddress> unlistedServers(OperationState state, ClusterTopology now) {
        return state.operation().steps().stream()
                .flatMap(step -> InterruptedFailover.of(step, state, now).stream())
                .flatMap(failover -> failover.unwatchedServers().stream())
                .filter(server -> now.node(server).isEmpty())
                .flatMap(server -> state.operation().before().node(server).stream())
                .map(ClusterNode::address)
                .toList();
    }

    private Recovery advise() {
        MoveAdvisor moves = new MoveAdvisor(state, now, draft);
        // last step first: a slot's current owner reflects only its last move
        for (int number = operation.steps().size() - 1; number >= 0; number--) {
            OperationStep step = operation.steps().get(number);
            if (step.move().isPresent()) {
                moves.advise(step, step.move().orElseThrow());
            } else {
                adviseOther(step);
            }
        }
        draft.reverse();
        moves.recordStranded();
        // undoing a rollback must not set its block again for good
        draft.done.removeIf(
                step -> FailoverBlock.isLift(step, operation.plan()) || RolePin.isRelease(step, operation.plan()));
        UndoPlanner.Undo undo = UndoPlanner.undo(operation.plan(), operation.before(), draft.done);
        RollbackSteps back = new RollbackSteps(undo.plan(), draft.toComplete, knownMembers(), now);
        for (NodeId replica : FailoverBlock.remaining(state, now)) {
            draft.left.add(FailoverBlock.warning(replica));
            back.liftBlock(replica);
        }
        draft.left.addAll(RolePin.warnings(state));
        state.unrestoredPriorities().values().forEach(prefer -> draft.left.add(prefer.warning()));
        List<PlanStep> irreversible = new ArrayList<>(undo.irreversible());
        irreversible.addAll(draft.stranded);
        irreversible.addAll(back.impossible);
        back.steps.addAll(0, preparation);
        for (PlanStep step : preparation) {
            if (step instanceof PlanStep.ClaimSlots(var successor, var slots)) {
                draft.left.add(Reason.of(Leftover.KEYS_LEFT, slots, successor));
            }
        }
        Plan rollBack = new Plan(PlanKind.UNDO, identity, operation.plan().nodes(), back.steps);
        return new Recovery(preparation, revisedAdvice(), rollBack, irreversible, draft.left);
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
        for (StepAdvice one : draft.advice) {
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
            if (step.step() instanceof PlanStep.Restart work && !isYetToCome(step)) {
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

    private void adviseOther(OperationStep step) {
        boolean wasDone = state.status(step.number()) == StepStatus.DONE;
        Optional<InterruptedFailover> failover = InterruptedFailover.of(step, state, now);
        Optional<Reason> obstacle = failover.flatMap(InterruptedFailover::obstacle);
        if (obstacle.isPresent()) {
            adviseFailover(step.step(), failover.orElseThrow());
            draft.block(step, obstacle.get());
            return;
        } else if (hasHappened(step)) {
            draft.done.add(step.step());
            if (!wasDone) {
                draft.add(step, StepAdvice.Verdict.ALREADY_DONE, step.step());
            }
            return;
        }
        boolean wasBegun = state.status(step.number()) != StepStatus.PENDING;
        if (wasBegun
                        && (step.step() instanceof PlanStep.AddSlots
                                || step.step() instanceof PlanStep.Meet
                                || step.step() instanceof PlanStep.ChangePassword
                                || step.step() instanceof PlanStep.Configure)
                || state.unrestoredPriorities().containsKey(step.number())) {
            // a part of it may be done, which is taken back with the whole
            draft.done.add(step.step());
        }
        if (wasBegun
                && step.step() instanceof PlanStep.Replicate it
                && !now.slotsOf(it.node()).isEmpty()) {
            // it may have followed its new master, and has taken over since
            draft.stranded.add(it);
        }
        adviseRemoval(step, wasBegun);
        failover.ifPresent(interrupted -> adviseFailover(step.step(), interrupted));
        // a paused step counts as not begun, although it has sent keys
        if (!isYetToCome(step)
                && (step.step() instanceof PlanStep.RestoreData || step.step() instanceof PlanStep.ImportKeys)) {
            draft.left.add(Reason.of(CopyObstacle.KEYS_IN_PART));
            draft.stranded.add(step.step());
        }
        if (wasBegun && step.step() instanceof PlanStep.MoveKeys move) {
            draft.left.add(Reason.of(Leftover.KEYS_LEFT, move.slots(), move.source()));
        }
        draft.add(step, wasBegun ? StepAdvice.Verdict.TO_COMPLETE : StepAdvice.Verdict.TO_DO, step.step());
    }

    private void adviseFailover(PlanStep step, InterruptedFailover failover) {
        failover.warning().ifPresent(draft.left::add);
        if (failover.hasSwappedRoles()) {
            draft.done.add(step);
        } else if (failover.hasChangedRoles()) {
            draft.stranded.add(step);
        }
    }

    private void adviseRemoval(OperationStep step, boolean wasBegun) {
        // a paused step counts as not begun, although it has sent commands
        if (step.step() instanceof PlanStep.Forget forget && (wasBegun || !isYetToCome(step) && isPartlyDone(forget))) {
            draft.left.add(lastCopy(forget.node()).orElse(Reason.of(Leftover.HALF_FORGOTTEN, forget.node())));
        } else if (step.step() instanceof PlanStep.Reset reset && isForgotten(reset.node())) {
            lastCopy(reset.node()).ifPresentOrElse(draft.left::add, () -> {
                // this cannot be undone: a node that all have forgotten must not continue as a member
                draft.toComplete.add(reset);
                draft.left.add(Reason.of(Leftover.FORGOTTEN_ONLY, reset.node()));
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
                .map(node -> Reason.of(Leftover.FORGOTTEN_COPY, node.address().hostAndPort()));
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
}
