package org.clusterarium.model.health;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot.Direction;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Remembers the slots that were open during an outage. A failover can clear their marks and leave keys where no client reads them. Only a survey shows that, so the
 * outage is not known to be over until one has ended. Not thread-safe.
 */
final class BrokenMoves {
    /** The slots that were open or orphaned during an outage, until a move of keys or a count without stray keys settles them. */
    private SlotSet slots = SlotSet.EMPTY;

    /** The slots that were open at the last survey. A running move has left them by the next one. */
    private SlotSet lastOpenSlots = SlotSet.EMPTY;

    private List<Finding> strayKeys = List.of();

    /** How many hidden keys a complete repair has left on each master; {@link Long#MAX_VALUE} until a survey has told. Their owners have other values for them. */
    private final Map<NodeId, Long> hiddenCopies = new HashMap<>();

    /** Whether a broken move or a repair may have left stray keys, or some were known, and no survey has counted all keys since. */
    private boolean needsCount;

    /** Whether no survey has begun and ended since the last outage with such slots. */
    private boolean needsSurvey;

    /** The findings of keys that no client reads, as they were last judged. */
    private List<Finding> unreadable = List.of();

    /** Whether those findings stay, because an operation moves keys, or no survey has shown its result. Its marks hide them from surveys meanwhile. */
    private boolean isRepairing;

    /** The held findings whose slots were all open at their master during the repair. */
    private final Set<Finding> openedByRepair = new HashSet<>();

    /** The time of the last snapshot that was searched for orphaned slots. */
    private long searchedMicros;

    private boolean isInOutage;
    private boolean isSurveyAfterOutage;
    private boolean isMovingKeys;
    private boolean mayLeaveStrayKeys;

    /** Notes the verdict on the present. */
    void note(DeploymentSnapshot now, HealthState state) {
        isInOutage = state == HealthState.OUTAGE && !isRepairing;
        if (now.timeMicros() != searchedMicros) {
            searchedMicros = now.timeMicros();
            dropRepaired(now);
            noteBroken(SlotSet.union(now.topology().masters().stream().map(now::orphanedSlots)));
        }
        if (isInOutage && hasOpenSlots(now)) {
            noteBroken(now.topology().markedSlots());
        }
        needsSurvey |= isInOutage && !slots.isEmpty();
        isSurveyAfterOutage &= !isInOutage;
    }

    /** A repair closes slots only after it has moved their keys. The next count takes seconds, and would make the outage look longer. */
    private void dropRepaired(DeploymentSnapshot now) {
        openedByRepair.retainAll(isRepairing ? unreadable : List.of());
        for (Finding finding : unreadable) {
            if (isRepairing && finding instanceof SlotFinding.KeysStranded stranded && now.answers(stranded.node())) {
                now.topology()
                        .node(stranded.node())
                        .filter(ClusterNode::isMaster)
                        .ifPresent(holder -> noteMarks(stranded, holder.markedSlots()));
            }
        }
    }

    private void noteMarks(SlotFinding.KeysStranded stranded, SlotSet marked) {
        if (stranded.slots().minus(marked).isEmpty()) {
            openedByRepair.add(stranded);
        } else if (stranded.slots().and(marked).isEmpty() && openedByRepair.remove(stranded)) {
            unreadable =
                    unreadable.stream().filter(other -> !other.equals(stranded)).toList();
            slots = slots.minus(stranded.slots());
        }
    }

    private void noteBroken(SlotSet broken) {
        needsCount |= !broken.isEmpty();
        slots = slots.plus(broken);
    }

    /** @param begun empty at the end of an operation */
    void noteOperation(Optional<OperationState> begun) {

        needsCount |= mayLeaveStrayKeys;
        mayLeaveStrayKeys = begun.filter(state -> state.operation().plan().mayLeaveStrayKeys())
                .isPresent();
        isMovingKeys =
                begun.filter(state -> movesKeys(state.operation().plan())).isPresent();
        isSurveyAfterOutage = false;
        isRepairing |= isMovingKeys && !unreadable.isEmpty();
    }

    /** Notes an operation that has ended. If it has met keys at a target, only a count can turn them into a finding. */
    void noteEnd(OperationState state, ClusterTopology now) {
        needsCount |= state.metForeignKeys();
        if (state.phase() == OperationPhase.DONE) {
            noteDone(state.operation().plan(), now);
        }
    }

    /** Notes a plan that has run to its end. */
    private void noteDone(Plan plan, ClusterTopology now) {
        // it has decided about the keys of broken moves, and has opened slots itself
        if (movesKeys(plan)) {
            settle();
        }
        for (ClusterNode master : now.masters()) {
            SlotSet swept = plan.steps().stream()
                    .map(step -> step instanceof PlanStep.MoveKeys keys
                                    && keys.source().equals(master.id())
                            ? keys.slots()
                            : SlotSet.EMPTY)
                    .reduce(master.slots(), SlotSet::plus);
            if (swept.equals(SlotSet.ALL) && !master.slots().equals(SlotSet.ALL)) {
                hiddenCopies.put(master.id(), Long.MAX_VALUE);
            }
        }
    }

    /** Forgets the copies of a master that has no hidden keys any more, or more than before. */
    private void noteCopies(ClusterObservation seen) {
        if (!isMovingKeys) {
            hiddenCopies.replaceAll((node, before) -> seen.factsOf(node).hiddenKeys() > before
                    ? 0
                    : seen.factsOf(node).hiddenKeys());
            hiddenCopies.values().removeIf(keys -> keys == 0);
        }
    }

    /** Whether a survey must begin at once, because the outage seems to be over. */
    boolean isSurveyUrgent() {
        return needsSurvey && !isInOutage && !isSurveyAfterOutage && !isMovingKeys;
    }

    /** Whether the next survey must count the keys of all slots. */
    boolean isCountDue(DeploymentSnapshot now) {
        return !strayKeys.isEmpty() || needsCount && (isCountable(now) || isSurveyUrgent());
    }

    void noteOwnSurvey() {
        isSurveyAfterOutage = !isInOutage;
    }

    /** Notes the end of a survey, also of one that has failed. */
    void noteSurveyEnd() {
        needsSurvey &= !isSurveyAfterOutage;
        isRepairing &= isMovingKeys;
    }

    /**
     * Notes the stray keys of a survey. Returns its result, in which those of broken moves count as stranded.
     *
     * @param then the snapshot at the start of the survey
     */
    SurveyResult noteResult(SurveyResult result, DeploymentSnapshot then) {
        // an operation opens slots itself, and keeps them open for long
        SurveyResult judged = result.after(slots, isMovingKeys ? SlotSet.EMPTY : slots.plus(lastOpenSlots));
        lastOpenSlots = isMovingKeys
                ? SlotSet.EMPTY
                : result.survey().picture().topology().markedSlots();
        noteCopies(result.survey().observation());
        boolean hasCountedAll = result.hasCountedKeys()
                && isCountable(then)
                && SlotHoldings.slotsInQuestion(result.survey().observation().views())
                        .isEmpty();
        needsCount = (needsCount || !strayKeys.isEmpty()) && !hasCountedAll;
        strayKeys = result.strayKeys().stream()
                .filter(SlotFinding.StrayKeys.class::isInstance)
                .toList();
        if (!needsCount && strayKeys.isEmpty()) {
            settle();
        }
        return judged;
    }

    /** The stray keys of the latest count. */
    List<Finding> strayKeys() {
        return strayKeys;
    }

    /** Adds to the findings of the present what no survey has disproved yet: the outage under repair, or the doubt after an outage. */
    void addTo(List<Finding> findings, ClusterTopology now) {
        // a long move can settle these slots long before it ends
        findings.removeIf(finding -> isReadable(finding, now));
        unreadable =
                unreadable.stream().filter(finding -> !isReadable(finding, now)).toList();
        findings.replaceAll(
                finding -> finding instanceof SlotFinding.KeysHidden hidden && hiddenCopies.containsKey(hidden.node())
                        ? new SlotFinding.CopiesHidden(hidden.node(), hidden.keys())
                        : finding);
        if (isRepairing) {
            findings.removeIf(BrokenMoves::isUnreadable);
            findings.addAll(0, unreadable);
        } else {
            unreadable = findings.stream().filter(BrokenMoves::isUnreadable).toList();
        }
        if (needsSurvey
                && !slots.isEmpty()
                && !isMovingKeys
                && findings.stream().noneMatch(finding -> finding.state() == HealthState.OUTAGE)) {
            findings.addFirst(new SlotFinding.KeysUnchecked(slots));
        }
    }

    /** Whether clients reach stranded keys by now: their master has got the slots, or the owner sends clients there by ASK. */
    private static boolean isReadable(Finding finding, ClusterTopology now) {
        if (finding instanceof SlotFinding.MigrationTargetLost(var source, var _, var open)) {
            // a repair has completed the move since the survey
            SlotSet owned = now.slotsOf(source);
            return !owned.isEmpty() && open.and(owned.plus(now.markedSlots())).isEmpty();
        }
        return finding instanceof SlotFinding.KeysStranded stranded
                && stranded.slots()
                        .minus(now.slotsOf(stranded.node()))
                        .minus(slotsMarked(now, stranded.owner(), Direction.MIGRATING, stranded.node())
                                .and(slotsMarked(now, stranded.node(), Direction.IMPORTING, stranded.owner())))
                        .isEmpty();
    }

    private static SlotSet slotsMarked(ClusterTopology now, NodeId node, Direction direction, NodeId peer) {
        return SlotSet.ofSlots(now.node(node).stream()
                .flatMap(one -> one.openSlots().stream())
                .filter(open -> open.direction() == direction && open.peer().equals(peer))
                .map(ClusterNode.OpenSlot::slot)
                .toList());
    }

    private static boolean movesKeys(Plan plan) {
        return plan.steps().stream()
                .anyMatch(step -> step instanceof PlanStep.MoveKeys || step instanceof PlanStep.MoveSlots);
    }

    private static boolean isUnreadable(Finding finding) {
        return finding instanceof SlotFinding.KeysHidden || finding instanceof SlotFinding.KeysStranded;
    }

    private void settle() {
        slots = SlotSet.EMPTY;
        needsSurvey = false;
    }

    /** Whether a count would find all stray keys. It skips open slots, and misses a master that is being replaced. */
    private static boolean isCountable(DeploymentSnapshot now) {
        return !hasOpenSlots(now) && now.topology().owners().stream().allMatch(owner -> now.answers(owner.id()));
    }

    private static boolean hasOpenSlots(DeploymentSnapshot now) {
        return now.topology().nodes().stream()
                .anyMatch(node -> now.answers(node.id()) && !node.openSlots().isEmpty());
    }
}
