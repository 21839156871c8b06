package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.Plan.Standing;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * What a plan takes for granted if it was made during a failure or outside a cluster: which nodes are silent, and which are masters. Such a plan drops the data of some node, or goes on
 * without its consent. It must not run once those facts have changed, although its steps would still succeed.
 */
public final class Premises {
    private static final Set<PlanKind> KINDS = EnumSet.of(
            PlanKind.FIX,
            PlanKind.FAILOVER,
            PlanKind.REPLICATE,
            PlanKind.ADD_NODE,
            PlanKind.REMOVE_NODE,
            PlanKind.REMOVE_SHARD,
            PlanKind.REPLACE_HOST);

    private Premises() {}

    /** Whether a plan of this kind has premises: a node is silent, or the servers are outside a cluster. There, no slots keep a step from harming a master. */
    static boolean matter(PlanKind kind, ClusterPicture picture) {
        ClusterTopology topology = picture.topology();
        boolean hasSilentNode = topology.nodes().stream()
                .filter(ClusterNode::isMember)
                .anyMatch(node -> !picture.facts().containsKey(node.id()));
        // a node that joins a cluster takes nothing from a silent one
        boolean countsOnSilence = hasSilentNode && kind != PlanKind.ADD_NODE;
        // a backup only needs the run ids: it must not save a shard that has just restarted empty
        return kind == PlanKind.BACKUP
                || KINDS.contains(kind)
                        && !picture.facts().isEmpty()
                        && (countsOnSilence || !topology.has(Capability.SHARDS));
    }

    /** Describes a node with all that a plan takes for granted about it. */
    static PlannedNode node(ClusterNode node, ClusterPicture picture) {
        return new PlannedNode(
                node.id(),
                node.address(),
                picture.hostOf(node),
                Optional.of(standing(node, picture.facts().containsKey(node.id()))),
                picture.factsOf(node.id()).info().map(NodeInfo::runId).filter(runId -> !runId.isEmpty()));
    }

    /**
     * Names the nodes that have restarted since a plan with premises was made.
     *
     * @param runIds gives the {@code run_id} that a node has now; an empty text if that is unknown
     */
    public static List<Reason> restarts(Plan plan, Function<PlannedNode, String> runIds) {
        return plan.nodes().stream()
                .filter(node -> KINDS.contains(plan.kind()) && node.runId().isPresent())
                .filter(node -> !List.of("", node.runId().orElseThrow()).contains(runIds.apply(node)))
                .map(node -> Reason.of(Drift.RESTARTED_SINCE, node.id()))
                .toList();
    }

    private static Standing standing(ClusterNode node, boolean answers) {
        return !answers ? Standing.SILENT : node.isMaster() ? Standing.MASTER : Standing.REPLICA;
    }

    /** Why the premises of a plan no longer hold; empty if they do. A further silent node does not count, because the steps that need it fail by themselves. */
    static List<Reason> violations(Plan plan, ClusterTopology now, Predicate<NodeId> answers) {
        if (!KINDS.contains(plan.kind())) {
            // an undo keeps the nodes of the plan that it takes back
            return List.of();
        }
        List<Reason> reasons = new ArrayList<>();
        for (PlannedNode planned : plan.nodes()) {
            Standing found = now.node(planned.id())
                    .map(node -> standing(node, answers.test(node.id())))
                    .orElse(Standing.SILENT);
            planned.standing()
                    .filter(then -> found != Standing.SILENT && found != then)
                    .map(then -> then == Standing.SILENT ? Drift.LOST_NODE_ANSWERS : Drift.ROLE_CHANGED)
                    .ifPresent(what -> reasons.add(Reason.of(what, planned.id())));
        }
        return reasons;
    }

    /** Why Sentinels must no longer be pointed at the master of a plan: it is silent, or a replica. Empty for other plans. */
    static List<Reason> newMasterLost(Plan plan, ClusterTopology now, Predicate<NodeId> answers) {
        return plan.repointedMaster().stream()
                .flatMap(master -> !answers.test(master)
                        ? Stream.of(Reason.of(PlanObstacle.UNREACHABLE, master))
                        : now
                                .node(master)
                                .filter(ClusterNode::isReplica)
                                .map(replica -> Reason.of(Drift.ROLE_CHANGED, master))
                                .stream())
                .toList();
    }

    /** Why a repair no longer closes its slots on all masters: one has opened them since. Empty for other plans. */
    static List<Reason> slotsOpenedSince(Plan plan, ClusterTopology now, Predicate<NodeId> answers) {
        if (plan.kind() != PlanKind.FIX) {
            return List.of();
        }
        SlotSet repaired = repairedSlots(plan);
        return Projection.after(now, plan).masters().stream()
                .filter(master -> answers.test(master.id())
                        && !master.markedSlots().and(repaired).isEmpty())
                .map(master -> Reason.of(
                        Drift.OPENED_SINCE, master.id(), master.markedSlots().and(repaired)))
                .toList();
    }

    /**
     * Why a repair is out of date: a master has closed slots that the repair found open. Empty for other plans.
     *
     * @param then the topology of the plan's survey
     */
    static List<Reason> slotsClosedSince(Plan plan, ClusterTopology then, DeploymentSnapshot now) {
        SlotSet repaired = plan.kind() == PlanKind.FIX ? repairedSlots(plan) : SlotSet.EMPTY;
        return ClusterObservation.mergedTopology(now).masters().stream()
                .filter(master -> now.answers(master.id()))
                .flatMap(master -> then
                        .node(master.id())
                        .map(before -> before.markedSlots().and(repaired).minus(master.markedSlots()))
                        .filter(closed -> !closed.isEmpty())
                        .map(closed -> Reason.of(Drift.CLOSED_SINCE, master.id(), closed))
                        .stream())
                .toList();
    }

    /** Why a plan would delete keys of which its preview did not warn, judged by a later survey. */
    public static List<Reason> keysChangedSince(Plan plan, ClusterPicture then, ClusterPicture now) {
        Predicate<NodeId> hasKeys = node -> now.factsOf(node).keys() > 0;
        return Stream.concat(
                        keysWrittenSince(plan, then, hasKeys).stream(),
                        keysLostSince(plan, then, hasKeys, now.facts()::containsKey).stream())
                .toList();
    }

    /** Names the masters that a plan makes replicas, and that have got their first keys since its survey. Its preview does not warn of their loss. */
    static List<Reason> keysWrittenSince(Plan plan, ClusterPicture then, Predicate<NodeId> hasKeys) {
        return plan.steps().stream()
                .flatMap(step -> step instanceof PlanStep.Replicate it && plan.kind() == PlanKind.REPLICATE
                        ? then.topology().node(it.node()).stream()
                        : Stream.empty())
                .filter(node -> node.isMaster() && then.factsOf(node.id()).keys() == 0 && hasKeys.test(node.id()))
                .map(node -> Reason.of(Drift.KEYS_SINCE, node.id()))
                .toList();
    }

    /** Names the future masters that have lost all their keys since the survey of a plan. Their new replicas would delete the last copies. */
    static List<Reason> keysLostSince(
            Plan plan, ClusterPicture then, Predicate<NodeId> hasKeys, Predicate<NodeId> answers) {
        return plan.steps().stream()
                .flatMap(step -> step instanceof PlanStep.Replicate it
                                && plan.kind() == PlanKind.REPLICATE
                                && hasKeys.test(it.node())
                        ? Stream.of(it.master())
                        : Stream.empty())
                .filter(master -> then.factsOf(master).keys() > 0 && answers.test(master) && !hasKeys.test(master))
                .map(master -> Reason.of(Drift.EMPTIED_SINCE, master))
                .toList();
    }

    private static SlotSet repairedSlots(Plan plan) {
        return plan.steps().stream()
                .map(step -> step instanceof PlanStep.CloseSlots close ? close.slots() : SlotSet.EMPTY)
                .reduce(plan.movedSlots(), SlotSet::plus);
    }
}
