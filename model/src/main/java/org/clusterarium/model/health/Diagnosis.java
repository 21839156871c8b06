package org.clusterarium.model.health;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ConfigurationFinding;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotSet;

/**
 * The result of checking a deployment: the findings and the data behind them.
 *
 * @param timeMicros of the observation, by the clock of the deployment
 * @param observation empty if no server answers
 * @param findings the worst first, otherwise in the order of the check
 * @param past when each recent finding that no longer applies was last seen
 * @param repair what a plan could repair; empty where the keys in question were not counted
 * @param troubles of nodes that answered only in part or not at all
 * @param sentinels their reports; empty if there are none
 * @param unsettled areas that the running operation changes temporarily; they get no verdict
 * @param hasOwnViews false if one topology stands in for the views of all nodes: then it is unknown whether they agreed
 */
public record Diagnosis(
        long timeMicros,
        Optional<ClusterObservation> observation,
        List<Finding> findings,
        Map<Finding, Long> past,
        Optional<SurveyResult.Repair> repair,
        List<Trouble> troubles,
        SentinelReports sentinels,
        Set<Area> unsettled,
        boolean hasOwnViews) {
    public Diagnosis {
        findings = findings.stream()
                .distinct()
                .sorted(Comparator.comparing(Finding::state))
                .toList();
        past = new LinkedHashMap<>(past);
        troubles = List.copyOf(troubles);
        unsettled = Set.copyOf(unsettled);
    }

    /** Returns a copy with further findings. */
    public Diagnosis plus(List<Finding> further) {
        List<Finding> all = Stream.concat(further.stream(), findings.stream()).toList();
        return new Diagnosis(timeMicros, observation, all, past, repair, troubles, sentinels, unsettled, hasOwnViews);
    }

    /** Returns the topology merged from the views of all servers; empty if none answers. */
    public ClusterTopology merged() {
        return observation.map(known -> MergedView.of(known.views())).orElse(ClusterTopology.EMPTY);
    }

    /** Returns a copy without the findings that the running operation causes, and without a repair, which would interfere with it. */
    public Diagnosis during(OperationState operation) {
        OperationEffects effects = OperationEffects.of(operation);
        ClusterTopology merged = merged();
        Set<NodeAddress> away = merged.nodes().stream()
                .filter(node -> effects.away().contains(node.id()))
                .map(ClusterNode::address)
                .collect(Collectors.toSet());
        Map<Boolean, List<Finding>> explained =
                findings.stream().collect(Collectors.partitioningBy(finding -> effects.explains(finding, merged)));
        return new Diagnosis(
                timeMicros,
                observation,
                explained.getOrDefault(false, List.of()),
                past,
                Optional.empty(),
                troubles.stream()
                        .filter(trouble -> !away.contains(trouble.node()))
                        .toList(),
                sentinels,
                explained.getOrDefault(true, List.of()).stream()
                        .map(Finding::area)
                        .collect(Collectors.toSet()),
                hasOwnViews);
    }

    /** Whether the observation has the data needed to check this area. */
    public boolean covers(Area area) {
        return observation.filter(known -> covers(known, area)).isPresent();
    }

    private boolean covers(ClusterObservation known, Area area) {
        return switch (area) {
            case EPOCHS -> !known.currentEpochs().isEmpty();
            // without permission, nodes return no configuration
            case CONFIGURATION ->
                !known.configuration().isEmpty()
                        && known.configuration().values().stream().noneMatch(Map::isEmpty);
            case SERVICE, REPLICATION -> !known.facts().isEmpty();
            case SENTINELS -> !sentinels.isEmpty();
            case VIEWS -> hasOwnViews;
            case SLOTS, MEMBERS, PLACEMENT -> true;
        };
    }

    public List<Finding> of(Area area) {
        return findings.stream().filter(finding -> finding.area() == area).toList();
    }

    /**
     * The intended, temporary effects of a running operation on a cluster.
     *
     * @param moved slots that the operation moves, or whose keys it moves
     * @param away nodes that are under manual maintenance, rejoining, or changing their role
     * @param isMaintenance whether this is a maintenance plan, in which masters leave their hosts and come back
     */
    private record OperationEffects(SlotSet moved, Set<NodeId> away, boolean isMaintenance) {
        static OperationEffects of(OperationState operation) {
            Set<NodeId> away = new TreeSet<>();
            for (OperationStep begun : operation.steps(StepStatus.BEGUN)) {
                switch (begun.step()) {
                    case PlanStep.Restart step -> away.addAll(step.nodes());
                    case PlanStep.AwaitReturn step -> away.addAll(step.nodes());
                    case PlanStep.VerifyRestart step -> away.addAll(step.nodes());
                    case PlanStep.AwaitReplica step -> away.add(step.replica());
                    case PlanStep.Replicate step -> away.add(step.node());
                    case PlanStep.Failover step -> away.addAll(Set.of(step.replica(), step.master()));
                    default -> {}
                }
            }
            var plan = operation.operation().plan();
            SlotSet marked = plan.steps().stream()
                    .map(step -> switch (step) {
                        case PlanStep.MoveKeys keys -> keys.slots();
                        case PlanStep.DeleteCopies copies -> copies.slots();
                        default -> SlotSet.EMPTY;
                    })
                    .reduce(plan.movedSlots(), SlotSet::plus);
            return new OperationEffects(marked, away, plan.kind() == PlanKind.MAINTENANCE);
        }

        /** Whether the operation causes this finding. Unserved slots are never attributed to it. */
        boolean explains(Finding finding, ClusterTopology cluster) {
            return switch (finding) {
                case SlotFinding.OfOpenSlot f -> moved.contains(f.slot().slot());
                case SlotFinding.SlotsDisputed f -> f.slots().minus(moved).isEmpty();
                case SlotFinding.StrayKeys f -> f.slots().minus(moved).isEmpty();
                // where they disagree about other slots, those are disputed too
                case SlotFinding.ViewsDisagree f -> !moved.isEmpty();
                case MembershipFinding.NodeFailed f -> away.contains(f.node());
                case MembershipFinding.NodeSuspected f -> away.contains(f.node());
                case MembershipFinding.NotAsked f -> away.contains(f.node());
                case MembershipFinding.LinkDown f -> away.contains(f.from()) || away.containsAll(f.to());
                case MembershipFinding.StillFlagged f -> away.contains(f.node());
                case MembershipFinding.BusPortClosed f -> away.contains(f.node());
                case ReplicationFinding.ReplicaLinkDown f -> away.contains(f.replica());
                case ReplicationFinding.ReplicaCopies f -> away.contains(f.replica());
                case ReplicationFinding.ReplicaLags f -> away.contains(f.replica());
                case ReplicationFinding.CopyRepeats f -> away.contains(f.replica());
                case PlacementFinding.MasterWithoutReplica f ->
                    cluster.replicasOf(f.master()).stream().anyMatch(replica -> away.contains(replica.id()));
                case PlacementFinding.MajorityInOneZone _, PlacementFinding.ReplicasInZoneOfMaster _ -> isMaintenance;
                case PlacementFinding.MajorityOnOneHost f -> isMaintenance;
                case PlacementFinding.ReplicasOnHostOfMaster f -> isMaintenance;
                case PlacementFinding.ReplicaBesideMaster f -> isMaintenance;
                case ConfigurationFinding.ConfigurationDiffers f -> isMaintenance;
                default -> false;
            };
        }
    }
}
