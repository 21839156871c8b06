package org.clusterarium.model.preview;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Finds the shards that give a replica away before they get another one. */
final class CopyGaps {
    private CopyGaps() {}

    static Optional<Risk> of(Plan plan, ClusterTopology before) {
        // a shard is named by its master at the start
        Map<NodeId, NodeId> shards = new HashMap<>();
        Map<NodeId, Integer> gained = new HashMap<>();
        Set<NodeId> lacking = new LinkedHashSet<>();
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.Replicate(var node, var master)) {
                NodeId to = shards.getOrDefault(master, before.topMaster(master));
                NodeId from = shards.getOrDefault(node, before.topMaster(node));
                if (gained.getOrDefault(to, 0) < 0 && !before.slotsOf(to).isEmpty()) {
                    lacking.add(to);
                }
                gained.merge(to, 1, Integer::sum);
                gained.merge(from, -1, Integer::sum);
                shards.put(node, to);
            }
        }
        return lacking.isEmpty() || !plan.kind().isLayout()
                ? Optional.empty()
                : Optional.of(new Risk.FewerCopies(List.copyOf(lacking)));
    }
}
