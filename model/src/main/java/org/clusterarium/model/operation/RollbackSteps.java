package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Adapts a rollback plan to the current cluster. A master that lost its last slot may have become a replica of the new owner. It is made a master again before its
 * slots return, and its replicas are reattached afterwards.
 */
final class RollbackSteps {
    private final Plan undo;
    private final ClusterTopology before;
    private final ClusterTopology now;

    /** The steps that can be carried out. */
    final List<PlanStep> steps = new ArrayList<>();

    /** The steps for which no node is left. */
    final List<PlanStep> impossible = new ArrayList<>();

    private final Set<NodeId> restoredMasters = new TreeSet<>();

    /** The cluster as it will be after the steps that were added so far. */
    private ClusterTopology then;

    /**
     * @param undo the rollback as it was planned
     * @param toComplete half-done moves to complete first
     * @param before the cluster when the operation was prepared
     */
    RollbackSteps(Plan undo, List<PlanStep> toComplete, ClusterTopology before, ClusterTopology now) {
        this.undo = undo;
        this.before = before;
        this.now = now;
        this.then = now;
        toComplete.forEach(this::add);
        undo.steps().forEach(this::revise);
        reattachReplicas();
        // a replica could not return before its master was restored, but has been reattached since
        impossible.removeIf(step -> step instanceof PlanStep.Replicate it && then.follows(it.node(), it.master()));
    }

    private void add(PlanStep step) {
        steps.add(step);
        then = Projection.after(then, undo, List.of(step));
    }

    private void revise(PlanStep step) {
        if (step instanceof PlanStep.MoveSlots moved) {
            move(moved);
            return;
        }
        if (isGone(step) || step instanceof PlanStep.AwaitReplica wait && cannotReturn(wait.replica())) {
            return;
        }
        if (step instanceof PlanStep.Forget forget) {
            sendReplicasHome(forget.node());
        } else if (step instanceof PlanStep.Reset reset
                && then.node(reset.node()).isPresent()) {
            // the others could not forget it, and a member that knows no slots would disagree with them
            impossible.add(step);
            return;
        }
        StepRevision revision = StepRevision.of(step, undo, before, now, then);
        if (revision.obstacle().isPresent()) {
            impossible.add(step);
        } else if (revision.needed()) {
            add(revision.step());
        }
    }

    /** Lifts a {@link FailoverBlock} at the end, when the replica is in sync with its old shard again. */
    void liftBlock(NodeId replica) {
        if (now.isUsable(replica) && !cannotReturn(replica)) {
            add(FailoverBlock.liftStep(replica));
        }
    }

    private boolean cannotReturn(NodeId replica) {
        return impossible.stream()
                .anyMatch(step ->
                        step instanceof PlanStep.Replicate it && it.node().equals(replica));
    }

    /** A spare replica migrates to a new master by itself, and no replica can forget its own master. */
    private void sendReplicasHome(NodeId leaving) {
        if (!then.slotsOf(leaving).isEmpty()) {
            return;
        }
        for (ClusterNode replica : then.replicasOf(leaving)) {
            before.node(replica.id())
                    .flatMap(ClusterNode::masterId)
                    .flatMap(master -> Successor.of(master, before, then))
                    .filter(home -> !home.slots().isEmpty())
                    .or(() ->
                            then.owners().stream().filter(ClusterNode::isUsable).findFirst())
                    .filter(home -> replica.isUsable())
                    .ifPresent(home -> {
                        add(new PlanStep.Replicate(replica.id(), home.id()));
                        add(new PlanStep.AwaitReplica(replica.id(), home.id()));
                    });
        }
    }

    /** Whether the step removes a node that no member knows any more. */
    private boolean isGone(PlanStep step) {
        return step instanceof PlanStep.Forget forget && now.node(forget.node()).isEmpty()
                || step instanceof PlanStep.Reset reset
                        && now.node(reset.node()).isEmpty();
    }

    private void move(PlanStep.MoveSlots moved) {
        SlotMove move = moved.move();
        Optional<ClusterNode> home = then.node(move.target()).filter(ClusterNode::isUsable);
        if (home.isEmpty()
                || then.node(move.source()).filter(ClusterNode::isUsable).isEmpty()) {
            impossible.add(moved);
            return;
        }
        if (home.get().slots().isEmpty() && !restoredMasters.contains(move.target()) && mayBeReplica(move.target())) {
            restoreAsMaster(move.target(), move.source());
        }
        add(moved);
    }

    /** Whether the node is a replica, or may become one when its last slots have left. */
    private boolean mayBeReplica(NodeId node) {
        return now.node(node)
                .filter(one -> one.isReplica() || !one.slots().isEmpty())
                .isPresent();
    }

    private void restoreAsMaster(NodeId node, NodeId other) {
        int members = then.memberCount();
        restoredMasters.add(node);
        steps.add(new PlanStep.Reset(node, false));
        steps.add(new PlanStep.Meet(node, other));
        steps.add(new PlanStep.AwaitAgreement(members));
        then = then.with(then.nodes().stream()
                .map(one -> one.id().equals(node) ? one.asMaster(one.slots()) : one)
                .toList());
    }

    /** Reattaches the replicas of restored masters. When a master loses its last slot, its replicas follow the new owner. */
    private void reattachReplicas() {
        for (NodeId master : restoredMasters) {
            for (ClusterNode replica : before.replicasOf(master)) {
                boolean followsOtherMaster = then.node(replica.id())
                        .filter(one -> one.isUsable() && one.isReplica())
                        .flatMap(ClusterNode::masterId)
                        .filter(followed -> !followed.equals(master))
                        .isPresent();
                if (followsOtherMaster) {
                    add(new PlanStep.Replicate(replica.id(), master));
                    add(new PlanStep.AwaitReplica(replica.id(), master));
                }
            }
        }
    }
}
