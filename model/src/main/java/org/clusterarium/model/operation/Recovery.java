package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * The options for an interrupted operation: resume it, roll it back, or leave it.
 *
 * @param preparation repairs that must run before any step goes on; the rollback begins with them too
 * @param steps advice for every step that is not known to be done, in order
 * @param rollBack first completes half-moved slots, so that no key becomes unreachable, and then undoes everything that was done
 * @param irreversible steps that the rollback undoes only in part or not at all
 * @param left what stays half done without further action; if empty, leaving the operation does no harm
 */
public record Recovery(
        List<PlanStep> preparation,
        List<StepAdvice> steps,
        Plan rollBack,
        List<PlanStep> irreversible,
        List<Reason> left) {
    public Recovery {
        preparation = List.copyOf(preparation);
        steps = List.copyOf(steps);
        irreversible = List.copyOf(irreversible);
        left = List.copyOf(left);
    }

    /**
     * Returns the rollback plan if it covers everything that was begun.
     *
     * @throws RefusedException while a node that may hold half-moved slots does not answer, or while a failover has left no master or two
     */
    public Plan requireRollBack() {
        for (Reason reason : left) {
            if (reason.what() == StepObstacle.STEPPED_DOWN || reason.what() == Leftover.TWO_MASTERS) {
                throw rollBackRefused(reason);
            }
        }
        List<Reason> doubts = left.stream()
                .filter(reason -> reason.what() == Leftover.MAY_BE_HALF_MOVED)
                .toList();
        if (doubts.isEmpty()) {
            return rollBack;
        }
        // each step has a reason of its own, and the open slots may belong to any of them
        Object node = doubts.getFirst().facts().getFirst();
        SlotSet slots = SlotSet.union(doubts.stream()
                .filter(doubt -> doubt.facts().getFirst().equals(node))
                .map(doubt -> (SlotSet) doubt.facts().getLast()));
        throw rollBackRefused(Reason.of(Leftover.MAY_BE_HALF_MOVED, node, slots));
    }

    /**
     * Says that the rollback leaves out steps; empty if it undoes all.
     *
     * @param state the state for which this recovery was made
     */
    public Optional<Reason> incompleteness(OperationState state) {
        // a rollback resets drained masters and repairs slots before it moves them, which needs no undoing
        long leftOut = irreversible.stream()
                .filter(step -> step instanceof PlanStep.MoveSlots
                        || state.operation().plan().kind() != Plan.PlanKind.UNDO)
                .count();
        return leftOut == 0 ? Optional.empty() : Optional.of(Reason.of(Leftover.UNDONE_IN_PART, leftOut));
    }

    /** Creates the exception that refuses a rollback while slots may still be moving. */
    public static RefusedException rollBackRefused(Reason reason) {
        return new RefusedException("There is no way back yet: " + reason.text(), reason);
    }

    /**
     * Refuses to resume an operation that has lost keys and would move more.
     *
     * @param state the state for which this recovery was made
     * @throws RefusedException with the first loss
     */
    public void requireNoFurtherLoss(OperationState state) {
        boolean movesKeys = steps.stream()
                .filter(StepAdvice::isOpen)
                .map(StepAdvice::resumeAs)
                .anyMatch(step -> step instanceof PlanStep.MoveSlots || step instanceof PlanStep.ImportKeys);
        if (movesKeys && !state.result().losses().isEmpty()) {
            throw new RefusedException(
                    Leftover.LOSS_REPEATS, state.result().losses().getFirst());
        }
    }

    /** Names slots of an unfinished move that a third master owns now. No resume can get past them. */
    public Optional<Reason> takenSlots() {
        return steps.stream()
                .flatMap(step -> step.reason().stream())
                .filter(why -> why.what() == Drift.SLOTS_TAKEN)
                .findFirst();
    }

    public boolean canResume() {
        return steps.stream().noneMatch(step -> step.verdict() == StepAdvice.Verdict.BLOCKED);
    }

    /** Whether nothing is left to do: the interruption came after the last command. */
    public boolean isComplete() {
        return canResume() && preparation.isEmpty() && steps.stream().noneMatch(StepAdvice::isOpen);
    }

    /**
     * What an interrupted operation's step needs, given the cluster as it is.
     *
     * @param resumeAs the step as it must run now: with the successors of replaced nodes, and without the slots whose move both ends have completed
     * @param reason why it is blocked; empty otherwise
     */
    public record StepAdvice(OperationStep step, Verdict verdict, PlanStep resumeAs, Optional<Reason> reason) {
        /** What is to be done. */
        public enum Verdict {
            /** Nothing to do: the step's result is already in place. */
            ALREADY_DONE,
            /** Run the step; it has not begun. */
            TO_DO,
            /** Run the step again to complete what it left half done. */
            TO_COMPLETE,
            /** Nothing to do: the step's nodes are gone. */
            NOT_NEEDED,
            /** The step cannot run now. */
            BLOCKED
        }

        /** Whether the step is to be carried out. */
        public boolean isOpen() {
            return verdict == Verdict.TO_DO || verdict == Verdict.TO_COMPLETE;
        }

        /**
         * Why the result of the step cannot count as verified, even if it succeeds now.
         *
         * @param before the cluster when the operation was prepared
         */
        public List<Reason> doubts(ClusterTopology before, ClusterTopology now) {
            if (step.step() instanceof PlanStep.MoveSlots(var planned)
                    && resumeAs instanceof PlanStep.MoveSlots(var revised)) {
                return doubtsOfMove(planned, revised, before, now);
            } else if (step.step() instanceof PlanStep.Failover failover
                    && verdict == Verdict.ALREADY_DONE
                    && failover.mode() == FailoverMode.ORDERLY
                    && now.has(Capability.BUS)
                    && !now.isUsable(failover.master())) {
                // the replica may have won an ordinary election
                return List.of(Reason.of(CheckResult.FAILED_IN_HANDOVER, failover.master()));
            } else if (step.step() instanceof PlanStep.AwaitReplica(var replica, var planned)
                    && resumeAs instanceof PlanStep.AwaitReplica revised
                    && now.isUsable(planned)
                    && !revised.master().equals(planned)
                    && !now.topMaster(revised.master()).equals(now.topMaster(planned))) {
                // no failover explains the other master
                return List.of(Reason.of(Drift.REPLICA_GONE, replica, planned));
            }
            return List.of();
        }

        /** The checks of a move count the keys of the source's successor, so they cannot see what the failover has lost. */
        private static List<Reason> doubtsOfMove(
                SlotMove planned, SlotMove revised, ClusterTopology before, ClusterTopology now) {
            List<Reason> doubts = new ArrayList<>();
            if (!planned.source().equals(revised.source())) {
                doubts.add(foreignSuccessor(planned.source(), revised.source(), before)
                        .orElse(Reason.of(CheckResult.SOURCE_REPLACED, revised.source(), planned.source())));
                if (lacksMarks(revised, now)) {
                    doubts.add(Reason.of(CheckResult.SERVED_HALF_MOVED, revised.source()));
                }
            }
            foreignSuccessor(planned.target(), revised.target(), before).ifPresent(doubts::add);
            return doubts;
        }

        /** A replica that has just migrated can win the election before its sync: findings/moved-replica-takes-over-with-the-keys-of-its-old-shard.sh. */
        private static Optional<Reason> foreignSuccessor(NodeId master, NodeId successor, ClusterTopology before) {
            return before.node(successor)
                    .filter(node ->
                            node.isReplica() && !before.topMaster(successor).equals(before.topMaster(master)))
                    .map(node -> Reason.of(CheckResult.FOREIGN_SUCCESSOR, successor, master));
        }

        /** Whether the source serves slots that the target imports, without sending clients there. */
        private static boolean lacksMarks(SlotMove move, ClusterTopology now) {
            SlotSet imported =
                    now.node(move.target()).map(ClusterNode::markedSlots).orElse(SlotSet.EMPTY);
            SlotSet redirected =
                    now.node(move.source()).map(ClusterNode::markedSlots).orElse(SlotSet.EMPTY);
            return !move.slots().and(imported).minus(redirected).isEmpty();
        }

        /** Returns the advice for the cluster as it will be when the step's turn comes. */
        StepAdvice revised(StepRevision revision) {
            Verdict revised = revision.obstacle().isPresent()
                    ? Verdict.BLOCKED
                    : revision.needed() ? verdict : Verdict.NOT_NEEDED;
            return new StepAdvice(step, revised, revision.step(), revision.obstacle());
        }
    }
}
