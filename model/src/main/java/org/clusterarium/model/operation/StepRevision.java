package org.clusterarium.model.operation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.FixObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Adapts a step that moves no slots to a cluster that has changed since planning. It uses the successors of replaced nodes and drops removed ones.
 *
 * @param step as it is to be carried out
 * @param obstacle why it cannot be, empty if it can
 * @param needed whether there is still something that it could do
 */
record StepRevision(PlanStep step, Optional<Reason> obstacle, boolean needed) {
    /**
     * Revises a step of a plan.
     *
     * @param before the cluster when the plan was made, and nodes that have joined since
     * @param now the cluster as it is
     * @param then the cluster when the step's turn comes
     */
    static StepRevision of(
            PlanStep step, Plan plan, ClusterTopology before, ClusterTopology now, ClusterTopology then) {
        return new Reviser(step, plan, before, now, then).revise();
    }

    private static StepRevision runAs(PlanStep step) {
        return new StepRevision(step, Optional.empty(), true);
    }

    private record Reviser(
            PlanStep step, Plan plan, ClusterTopology before, ClusterTopology now, ClusterTopology then) {
        StepRevision revise() {
            return switch (step) {
                case PlanStep.Meet meet -> meet(meet);
                case PlanStep.Replicate replicate -> replicate(replicate);
                case PlanStep.AwaitReplica wait -> awaitReplica(wait);
                case PlanStep.Failover failover -> failOver(failover);
                case PlanStep.Forget forget when !forget.by().isEmpty() -> forget(forget);
                case PlanStep.Reset(var node, var hard) -> reset(node);
                case PlanStep.AwaitAgreement wait -> runAs(new PlanStep.AwaitAgreement(then.memberCount()));
                case PlanStep.HandOver(var host, var nodes) -> runAs(new PlanStep.HandOver(host, currentIds(nodes)));
                case PlanStep.Evict(var pod, var host, var nodes) ->
                    runAs(new PlanStep.Evict(pod, host, currentIds(nodes)));
                case PlanStep.AwaitReturn(var nodes) -> {
                    List<NodeId> known = currentIds(nodes);
                    yield known.isEmpty() ? notNeeded() : runAs(new PlanStep.AwaitReturn(known));
                }
                case PlanStep.VerifyRestart(var version, var nodes) -> {
                    List<NodeId> known = currentIds(nodes);
                    yield known.isEmpty() ? notNeeded() : runAs(new PlanStep.VerifyRestart(version, known));
                }
                case PlanStep.AddSlots(var node, var slots) -> {
                    SlotSet taken = slots.and(then.assignedSlots()).minus(then.slotsOf(node));
                    yield taken.isEmpty() ? ifReachable(node) : blocked(Drift.SLOTS_OWNED, taken);
                }
                // no successor has the writes that only this master accepted
                case PlanStep.SaveData save when plan.kind() == Plan.PlanKind.REPLICATE -> ifReachable(save.node());
                case PlanStep.SaveData save -> saveData(save);
                case PlanStep.MoveKeys(var source, var owner, var slots) -> ifReachable(owner, source);
                case PlanStep.DeleteCopies(var node, var owner, var slots, var differing) -> ifReachable(owner, node);
                case PlanStep.ClaimSlots(var node, var slots) -> ifReachable(node);
                case PlanStep.YieldSlots(var node, var owner, var slots) -> ifReachable(node);
                case PlanStep.CloseSlots(var node, var slots) -> ifReachable(node);
                case PlanStep.DeleteSlots(var node, var slots) -> ifReachable(node);
                case PlanStep.Detach(var node, var master) ->
                    step.rule().violation(now).isPresent() ? blocked(Drift.ROLE_CHANGED, node) : ifReachable(node);
                // unchanged: if a node is missing by now, the step itself reports that
                default -> runAs(step);
            };
        }

        private List<NodeId> currentIds(List<NodeId> nodes) {
            return nodes.stream()
                    .map(this::currentId)
                    .filter(node -> then.node(node).isPresent())
                    .toList();
        }

        /** Returns the node's current id. A server that lost its {@code nodes.conf} rejoins with a new id, so it is matched by address. */
        private NodeId currentId(NodeId node) {
            boolean isThere = then.isUsable(node);
            return isThere
                    ? node
                    : plan.node(node)
                            .flatMap(planned -> now.nodes().stream()
                                    .filter(other -> other.isUsable()
                                            && other.address()
                                                    .hostAndPort()
                                                    .equals(planned.address().hostAndPort()))
                                    .findFirst())
                            .map(ClusterNode::id)
                            .orElse(node);
        }

        /** Revises a reset. An unlisted node may still run and consider itself a member, so the step is kept. */
        private StepRevision reset(NodeId node) {
            SlotSet owned = then.slotsOf(node);
            boolean isThere = now.node(node).map(ClusterNode::isUsable).orElse(true);
            return !isThere ? notNeeded() : owned.isEmpty() ? runAs(step) : ownsSlots(node, owned);
        }

        /** Revises a meet. If the planned contact is gone, any other member will do. */
        private StepRevision meet(PlanStep.Meet meet) {
            if (isDead(meet.node())) {
                return blocked(PlanObstacle.UNREACHABLE, meet.node());
            }
            if (!isDead(meet.other()) && !isGone(meet.other())) {
                return runAs(meet);
            }
            return then.nodes().stream()
                    .filter(node -> node.isUsable() && !node.id().equals(meet.node()))
                    .findFirst()
                    .map(other -> runAs(new PlanStep.Meet(meet.node(), other.id())))
                    .orElseGet(() -> blocked(PlanObstacle.UNREACHABLE, meet.other()));
        }

        private StepRevision replicate(PlanStep.Replicate replicate) {
            NodeId node = replicate.node();
            if (isDead(node) || isGone(node)) {
                return withoutReplica(node);
            }
            SlotSet owned = then.slotsOf(node);
            if (!owned.isEmpty()) {
                return ownsSlots(node, owned);
            }
            return Successor.of(replicate.master(), before, then)
                    .map(ClusterNode::id)
                    .filter(master -> !master.equals(node))
                    .map(master -> runAs(new PlanStep.Replicate(node, master)))
                    .orElseGet(() -> blocked(Drift.MASTER_GONE, replicate.master()));
        }

        /** Revises the wait for a replica, which the previous step may have attached to another master. */
        private StepRevision awaitReplica(PlanStep.AwaitReplica wait) {
            NodeId node = wait.replica();
            if (isDead(node) || isGone(node)) {
                return withoutReplica(node);
            }
            Optional<NodeId> master = then.node(node).flatMap(ClusterNode::masterId);
            return master.map(followed -> isDead(followed) || isGone(followed)
                            ? blocked(Drift.MASTER_GONE, followed)
                            : runAs(new PlanStep.AwaitReplica(node, followed)))
                    .orElseGet(() -> then.isUsable(wait.master())
                            ? blocked(Drift.REPLICA_GONE, node, wait.master())
                            : blocked(Drift.MASTER_GONE, wait.master()));
        }

        private StepRevision failOver(PlanStep.Failover failover) {
            NodeId successor = currentId(failover.replica());
            if (isDead(successor) || isGone(successor)) {
                return blocked(PlanObstacle.UNREACHABLE, successor);
            }
            Optional<NodeId> followed = then.node(successor).flatMap(ClusterNode::masterId);
            if (followed.isEmpty()) {
                return notNeeded();
            }
            NodeId master = followed.get();
            if (!then.has(Capability.BUS)) {
                return then.isHeir(successor, failover.master())
                        ? runAs(failover)
                        : blocked(Drift.REPLICA_GONE, successor, master);
            }
            // a replica that now follows another shard would take over the wrong slots
            boolean isSameShard = master.equals(failover.master())
                    || Successor.of(failover.master(), before, then)
                            .filter(now -> now.id().equals(master))
                            .isPresent();
            if (!isSameShard) {
                return blocked(Drift.REPLICA_GONE, successor, failover.master());
            }
            FailoverMode mode = !isDead(master)
                    ? FailoverMode.ORDERLY
                    : failover.mode() == FailoverMode.ORDERLY ? FailoverMode.FORCE : failover.mode();
            return runAs(new PlanStep.Failover(successor, master, mode));
        }

        /** Revises a forget step: all current nodes must forget the node, and it must have no slots or usable replicas. */
        private StepRevision forget(PlanStep.Forget forget) {
            NodeId node = forget.node();
            SlotSet owned = then.slotsOf(node);
            if (!owned.isEmpty()) {
                return ownsSlots(node, owned);
            }
            if (then.replicasOf(node).stream().anyMatch(ClusterNode::isUsable)) {
                return blocked(FixObstacle.GHOST_FOLLOWED, node);
            }
            Optional<ClusterNode> suspected = then.nodes().stream()
                    .filter(other -> !other.has(NodeFlag.FAIL)
                            && other.has(NodeFlag.PFAIL)
                            && !other.id().equals(node))
                    .findFirst();
            if (suspected.isPresent()) {
                // that node may be alive, and would gossip the forgotten node back to the others
                return blocked(PlanObstacle.UNREACHABLE, suspected.get().id());
            }
            List<NodeId> others = then.nodes().stream()
                    .filter(other -> other.isUsable() && !other.id().equals(node))
                    .map(ClusterNode::id)
                    .toList();
            return others.isEmpty() ? blocked(PlanObstacle.NO_OTHER_NODE) : runAs(new PlanStep.Forget(node, others));
        }

        /** Revises a save step. If its node is gone, the shard's current master saves the data. */
        private StepRevision saveData(PlanStep.SaveData save) {
            // a step that kept a replaced master would blame each of its failures on that failover, and be repeated
            // without end
            boolean isReplaced = Successor.of(save.master(), before, then)
                    .filter(master -> !master.id().equals(save.master()))
                    .isPresent();
            if (!isDead(save.node()) && !isGone(save.node()) && !isReplaced) {
                return runAs(save);
            }
            return Successor.of(save.master(), before, then)
                    .map(master -> runAs(new PlanStep.SaveData(master.id(), master.id())))
                    .orElseGet(() -> blocked(StepObstacle.HEIR_MISSING, save.master()));
        }

        /** Returns the step unchanged if all the nodes are reachable; otherwise it is blocked. */
        private StepRevision ifReachable(NodeId... nodes) {
            return Stream.of(nodes)
                    .filter(node -> isDead(node) || isGone(node))
                    .findFirst()
                    .map(node -> blocked(PlanObstacle.UNREACHABLE, node))
                    .orElseGet(() -> runAs(step));
        }

        /** Handles a dead or removed replica. In a node removal its step is incidental and is skipped; otherwise the step is blocked. */
        private StepRevision withoutReplica(NodeId replica) {
            boolean isIncidental = plan.kind() == PlanKind.REMOVE_NODE;
            return isIncidental ? notNeeded() : blocked(PlanObstacle.UNREACHABLE, replica);
        }

        private boolean isDead(NodeId node) {
            return then.node(node).filter(one -> !one.isUsable()).isPresent();
        }

        /** Whether a former member has been forgotten by all nodes. New nodes of the plan that have not joined yet do not count. */
        private boolean isGone(NodeId node) {
            return before.node(node).isPresent() && then.node(node).isEmpty();
        }

        /** Names the slots that the node has at present. Earlier steps may add to them. */
        private StepRevision ownsSlots(NodeId node, SlotSet atItsTurn) {
            return blocked(Drift.OWNS_BY_NOW, node, now.slotsOf(node).isEmpty() ? atItsTurn : now.slotsOf(node));
        }

        private StepRevision notNeeded() {
            return new StepRevision(step, Optional.empty(), false);
        }

        private StepRevision blocked(ReasonCode what, Object... facts) {
            return new StepRevision(step, Optional.of(Reason.of(what, facts)), true);
        }
    }
}
