package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Finds setups that work but are unwise in production: uneven slots, no persistence, no memory limit. Not meant for labs. */
public final class BestPracticeCheck {
    /** A master has too many slots if it owns more than this multiple of an equal share. */
    private static final double UNEVEN = 1.1;

    private BestPracticeCheck() {}

    /** Returns advice on settings and slot distribution. Settings are checked only for nodes whose configuration was read. */
    public static List<Finding> check(ClusterObservation observation) {
        ClusterTopology merged = MergedView.of(observation.views());
        List<Finding> findings = new ArrayList<>();
        List<ClusterNode> masters = merged.owners();
        if (!masters.isEmpty()) {
            int share = merged.assignedSlots().size() / masters.size();
            masters.stream()
                    .max(Comparator.comparing(master -> master.slots().size()))
                    .filter(master -> master.slots().size() > share * UNEVEN)
                    .ifPresent(master -> findings.add(new PlacementFinding.SlotsUneven(
                            master.id(), master.slots().size(), share)));
        }
        // Sentinel deployments have their own check for this
        List<NodeId> withoutPersistence = having(observation, ConfigurationCheck::hasNoPersistence);
        if (merged.has(Capability.BUS) && !withoutPersistence.isEmpty()) {
            findings.add(new ConfigurationFinding.NothingSaved(withoutPersistence));
        }
        List<NodeId> unlimited = having(observation, settings -> "0".equals(settings.get("maxmemory")));
        if (!unlimited.isEmpty()) {
            findings.add(new ConfigurationFinding.NoMemoryLimit(unlimited));
        }
        return findings;
    }

    private static List<NodeId> having(ClusterObservation observation, Predicate<Map<String, String>> settings) {
        return observation.configuration().entrySet().stream()
                .filter(node -> settings.test(node.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
