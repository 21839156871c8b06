package org.clusterarium.model.preview;

import java.util.IntSummaryStatistics;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;

/** Something that an operator on Kubernetes does to bring servers back to their declared state. */
public enum OperatorHabit {
    EVENS_SLOTS,
    REMOVES_SHARDS,
    FILLS_EMPTY_MASTERS,
    ADDS_MEMBERS,
    RESTORES_ROLES,
    /** Shuts a server down whose role differs from the view of the Sentinels. */
    STOPS_OTHER_ROLES,
    RESTORES_MONITORS,
    RESTORES_OPTIONS,
    /** It is not known what the operator undoes. */
    UNKNOWN;

    /** Whether the plan makes a change that this habit undoes. */
    boolean undoes(Plan plan, ClusterTopology before, ClusterTopology after) {
        return switch (this) {
            case EVENS_SLOTS -> !plan.moves().isEmpty() && isUneven(after);
            case REMOVES_SHARDS ->
                plan.kind() != PlanKind.CREATE
                        && after.masters().size() > before.masters().size();
            case FILLS_EMPTY_MASTERS -> emptyMasters(after) > emptyMasters(before);
            case ADDS_MEMBERS -> plan.kind().removesNodes();
            case RESTORES_ROLES, STOPS_OTHER_ROLES ->
                plan.steps().stream().anyMatch(step -> bypassesSentinels(step, plan));
            case RESTORES_MONITORS ->
                plan.steps().stream()
                        .anyMatch(step -> step instanceof SentinelStep.Monitor
                                || step instanceof SentinelStep.Remove
                                || step instanceof SentinelStep.Set);
            case RESTORES_OPTIONS -> plan.kind() == PlanKind.CONFIGURE && !plan.isEmpty();
            case UNKNOWN -> plan.steps().stream().anyMatch(step -> !(step instanceof PlanStep.Passive));
        };
    }

    private static boolean isUneven(ClusterTopology cluster) {
        IntSummaryStatistics slots = cluster.masters().stream()
                .mapToInt(master -> master.slots().size())
                .summaryStatistics();
        return slots.getMax() - slots.getMin() > 1;
    }

    private static long emptyMasters(ClusterTopology cluster) {
        return cluster.has(Capability.SLOTS)
                ? cluster.masters().size() - cluster.owners().size()
                : 0;
    }

    /** Maintenance only tells a restarted replica again which master it had. */
    private static boolean bypassesSentinels(PlanStep step, Plan plan) {
        return step instanceof PlanStep.Failover
                || step instanceof PlanStep.Detach
                || step instanceof PlanStep.Replicate && plan.kind() != PlanKind.MAINTENANCE;
    }
}
