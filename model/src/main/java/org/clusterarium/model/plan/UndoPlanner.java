package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Plans a rollback: the completed steps, undone in reverse order. It is prepared before a plan starts, and again from the completed steps if the plan stops
 * half-way. Irreversible steps are listed.
 */
public final class UndoPlanner {
    private final ClusterTopology before;
    private final List<NodeId> members;
    private final List<PlanStep> steps = new ArrayList<>();
    private final List<PlanStep> irreversible = new ArrayList<>();
    /** The cluster before the step that is being undone. */
    private ClusterTopology then;

    private UndoPlanner(ClusterTopology before) {
        this.before = before;
        this.then = before;
        members = before.nodes().stream()
                .filter(ClusterNode::isUsable)
                .map(ClusterNode::id)
                .toList();
    }

    /**
     * A rollback plan with its limits.
     *
     * @param plan made for the cluster as it will be after the steps
     * @param irreversible steps that it undoes only in part or not at all
     */
    public record Undo(Plan plan, List<PlanStep> irreversible) {
        public Undo {
            irreversible = List.copyOf(irreversible);
        }
    }

    /** @param before the cluster before the first step */
    public static Undo undo(Plan plan, ClusterTopology before) {
        return undo(plan, before, plan.steps());
    }

    /** Plans the undo of only those steps that were done. See {@link #undo(Plan, ClusterTopology)}. */
    public static Undo undo(Plan plan, ClusterTopology before, List<PlanStep> done) {
        UndoPlanner undo = new UndoPlanner(before);
        ClusterTopology after = Projection.after(before, plan, done);
        boolean hasRestoredRoles =
                plan.kind() == PlanKind.MAINTENANCE && done.equals(plan.steps()) && undo.hasFirstRoles(after);
        List<PlanStep> lasting = hasRestoredRoles ? List.of() : done;
        for (int i = lasting.size() - 1; i >= 0; i--) {
            if (!isEndedPreference(lasting.get(i), lasting)) {
                undo.reverse(lasting.get(i), Projection.after(before, plan, lasting.subList(0, i)));
            }
        }
        Plan back = new Plan(PlanKind.UNDO, DeploymentIdentity.of(after), plan.nodes(), undo.steps);
        return new Undo(back, undo.irreversible);
    }

    private boolean hasFirstRoles(ClusterTopology after) {
        return before.nodes().stream()
                .allMatch(node -> after.node(node.id())
                        .filter(now -> now.masterId().equals(node.masterId()))
                        .isPresent());
    }

    /** Whether a step gave a replica the best priority or took it back, and both were done. The way back prefers another replica. */
    private static boolean isEndedPreference(PlanStep step, List<PlanStep> done) {
        return step instanceof SentinelStep.Prefer prefer
                && (prefer.isBack() ? prefer.before() : prefer.priority()) == SentinelStep.FIRST_CHOICE
                && Collections.frequency(done, prefer) == Collections.frequency(done, prefer.reversed());
    }

    private void reverse(PlanStep step, ClusterTopology earlier) {
        then = earlier;
        step.rule().wayBack().ifPresentOrElse(rollback -> rollback.accept(this), () -> irreversible.add(step));
    }

    // how steps are undone

    void add(PlanStep step) {
        steps.add(step);
    }

    /** Adds steps only if all later steps of the plan can be undone. */
    void addUnlessTooLate(List<PlanStep> back) {
        if (irreversible.isEmpty()) {
            steps.addAll(back);
        }
    }

    /** Repeats a wait for agreement, unless the rollback has not changed anything yet. */
    void awaitAgain(PlanStep.AwaitAgreement agreement) {
        if (!steps.isEmpty()) {
            steps.add(agreement);
        }
    }

    /** Undoes an orderly failover. A forced one is irreversible, because the old master may be dead or lack writes. */
    void failBack(PlanStep.Failover failover) {
        if (failover.mode() == FailoverMode.ORDERLY) {
            steps.add(new PlanStep.Failover(failover.master(), failover.replica(), FailoverMode.ORDERLY));
        } else {
            irreversible.add(failover);
        }
    }

    /** Undoes an orderly Sentinel failover. The old master is an ordinary replica by then, so it temporarily gets the best priority. */
    void failBack(SentinelStep.FailOver failover) {
        if (failover.mode() != FailoverMode.ORDERLY) {
            irreversible.add(failover);
            return;
        }
        String name = failover.name();
        NodeId old = failover.master();
        int usual = failover.masterPriority();
        int first = SentinelStep.FIRST_CHOICE;
        steps.add(new SentinelStep.Prefer(name, old, first, usual, false, failover.sentinels()));
        steps.add(new SentinelStep.FailOver(
                name, old, failover.replica(), FailoverMode.ORDERLY, usual, failover.isOpen(), failover.sentinels()));
        steps.add(new SentinelStep.Prefer(name, old, usual, first, true, failover.sentinels()));
    }

    void followAgain(PlanStep.Replicate replicate) {
        ClusterNode earlier = then.node(replicate.node()).orElse(null);
        if (earlier != null && earlier.masterId().equals(Optional.of(replicate.master()))) {
            // the node already followed this master: nothing to undo
            return;
        }
        if (earlier != null && earlier.masterId().isPresent()) {
            follow(replicate.node(), earlier.masterId().orElseThrow());
        } else if (before.node(replicate.node()).isPresent()) {
            irreversible.add(replicate);
        } else if (!before.has(Capability.BUS)) {
            steps.add(new PlanStep.Detach(replicate.node(), replicate.master()));
        }
    }

    void follow(NodeId node, NodeId master) {
        steps.add(new PlanStep.Replicate(node, master));
        steps.add(new PlanStep.AwaitReplica(node, master));
    }

    /** Removes those of the nodes that were not members before the plan. */
    void removeNewNodes(NodeId... nodes) {
        for (NodeId node : nodes) {
            if (before.node(node).isEmpty()) {
                if (steps.stream()
                        .anyMatch(step -> step instanceof PlanStep.MoveSlots moved
                                && moved.move().source().equals(node))) {
                    steps.add(new PlanStep.AwaitClients(node));
                }
                steps.add(new PlanStep.Forget(node, members));
                steps.add(new PlanStep.Reset(node, false));
            }
        }
    }
}
