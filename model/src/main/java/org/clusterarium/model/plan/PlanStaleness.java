package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * How a cluster differs from the one a plan was made for. A difference is blocking if a step of the plan no longer does what it was meant to do; others are only
 * reported: an epoch that advanced, or slots that moved where the plan does not touch them.
 *
 * @param differences in a fixed order; empty for an unchanged cluster
 */
public record PlanStaleness(List<Difference> differences) {
    public PlanStaleness {
        differences = List.copyOf(differences);
    }

    /** One difference. */
    public record Difference(boolean blocking, Reason reason) {}

    /** Whether the plan must not be applied. */
    public boolean isBlocking() {
        return differences.stream().anyMatch(Difference::blocking);
    }

    /**
     * Compares a plan with the current cluster. A CREATE plan is only checked step by step, because its nodes need not know each other yet.
     *
     * @param now each node as it describes itself
     * @param answers whether a node answers this program
     */
    public static PlanStaleness of(Plan plan, ClusterTopology now, Predicate<NodeId> answers) {
        List<Difference> differences = new ArrayList<>();
        if (plan.kind() != PlanKind.CREATE) {
            compare(plan, now, differences);
        }
        Stream.of(
                        Premises.violations(plan, now, answers),
                        Premises.slotsOpenedSince(plan, now, answers),
                        Premises.newMasterLost(plan, now, answers))
                .flatMap(List::stream)
                .forEach(reason -> differences.add(new Difference(true, reason)));
        // not the projection: it no longer lists a forgotten node at its reset
        SoleSurvivor survivor = new SoleSurvivor(
                plan, now, node -> answers.test(node) ? Optional.of(ServerState.UNKNOWN) : Optional.empty());
        ClusterTopology projected = now;
        for (PlanStep step : plan.steps()) {
            step.rule().violation(projected).ifPresent(reason -> differences.add(new Difference(true, reason)));
            survivor.harmedBy(step).ifPresent(reason -> differences.add(new Difference(true, reason)));
            projected = Projection.after(projected, plan, List.of(step));
        }
        return new PlanStaleness(differences.stream().distinct().toList());
    }

    private static void compare(Plan plan, ClusterTopology now, List<Difference> differences) {
        DeploymentIdentity then = plan.madeFor();
        DeploymentIdentity current = DeploymentIdentity.of(now);
        compareMembers(then, current, differences);
        if (current.epoch() < then.epoch()) {
            differences.add(difference(true, Drift.EPOCH_BACK, then.epoch(), current.epoch()));
        } else if (current.epoch() > then.epoch()) {
            differences.add(difference(false, Drift.EPOCH_ADVANCED, then.epoch(), current.epoch()));
        }
        // the views can differ about slots that need a claim, and a poll and a survey may take different ones
        boolean isComparable = plan.steps().stream().noneMatch(PlanStep.ClaimSlots.class::isInstance);
        if (isComparable && current.slotMapHash() != then.slotMapHash()) {
            differences.add(difference(false, Drift.SLOTS_CHANGED));
        }
    }

    private static Difference difference(boolean blocking, ReasonCode what, Object... facts) {
        return new Difference(blocking, Reason.of(what, facts));
    }

    private static void compareMembers(
            DeploymentIdentity then, DeploymentIdentity current, List<Difference> differences) {
        Set<NodeId> gone = new TreeSet<>(then.nodes());
        gone.removeAll(new TreeSet<>(current.nodes()));
        Set<NodeId> joined = new TreeSet<>(current.nodes());
        joined.removeAll(new TreeSet<>(then.nodes()));
        if (gone.size() == then.nodes().size() && !gone.isEmpty()) {
            differences.add(difference(true, Drift.OTHER_CLUSTER));
            return;
        }
        gone.forEach(node -> differences.add(difference(true, Drift.NODE_LEFT, node)));
        joined.forEach(node -> differences.add(difference(false, Drift.NODE_JOINED, node)));
    }

    /**
     * Leaves out the silent servers that a plan does not know. Outside a cluster, a monitor remembers a dead replica that a fresh survey no longer finds.
     * Such a server has not joined since the plan was made.
     */
    public static ClusterTopology withoutSilentStrangers(Plan plan, ClusterTopology now, Predicate<NodeId> answers) {
        return now.has(Capability.BUS)
                ? now
                : now.with(now.nodes().stream()
                        .filter(node -> answers.test(node.id())
                                || plan.madeFor().nodes().contains(node.id()))
                        .toList());
    }

    /**
     * Returns a copy that also blocks by what polls show: a restart during a plan with premises, a repair by another tool, new keys that it would delete, or a silent end of a move or candidate of a failover.
     * It also reports a target that refuses writes, and replicas that have failed or returned.
     *
     * @param then the survey of the plan
     */
    public PlanStaleness withPolls(Plan plan, ClusterPicture then, DeploymentSnapshot now) {
        List<Reason> restarts = Premises.restarts(
                plan,
                node -> Optional.ofNullable(now.nodes().get(node.id()))
                        .filter(NodeStatus::reachable)
                        .map(NodeStatus::runId)
                        .orElse(""));
        Stream<Difference> changes = Stream.of(
                        restarts,
                        Premises.slotsClosedSince(plan, then.topology(), now),
                        Premises.keysWrittenSince(plan, then, now::hasKeys),
                        Premises.keysLostSince(plan, then, now::hasKeys, now::answers))
                .flatMap(List::stream)
                .map(reason -> new Difference(true, reason));
        Stream<NodeId> candidates = plan.steps().stream()
                .filter(any -> plan.kind() == PlanKind.FAILOVER)
                .flatMap(step -> step instanceof PlanStep.Failover it ? Stream.of(it.replica()) : Stream.empty());
        Stream<Difference> silent = Stream.concat(
                        candidates, plan.moves().stream().flatMap(move -> Stream.of(move.source(), move.target())))
                .filter(node -> now.nodes().containsKey(node) && !now.answers(node))
                .map(node -> difference(true, PlanObstacle.UNREACHABLE, node));
        Stream<Difference> refusing = plan.moves().stream()
                .map(SlotMove::target)
                .filter(now.refusals()::containsKey)
                .map(target -> difference(false, Drift.REFUSES_WRITES_NOW, target));
        return new PlanStaleness(
                Stream.of(differences.stream(), changes, silent, refusing, changedReplicas(plan, then, now))
                        .flatMap(some -> some)
                        .distinct()
                        .toList());
    }

    /** The risks of a move depend on the replicas that could take over. */
    private static Stream<Difference> changedReplicas(Plan plan, ClusterPicture then, DeploymentSnapshot now) {
        return then.topology().nodes().stream()
                .filter(node -> !plan.moves().isEmpty()
                        && node.isReplica()
                        && now.nodes().containsKey(node.id()))
                .map(ClusterNode::id)
                .filter(node -> then.facts().containsKey(node) != now.answers(node))
                .map(node -> difference(
                        false, now.answers(node) ? Drift.LOST_NODE_ANSWERS : PlanObstacle.UNREACHABLE, node));
    }
}
