package org.clusterarium.model.plan;

import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.NodeAddress;

/** Brings the keys of a server outside the cluster into it, as {@code redis-cli --cluster import} does. */
public final class ImportPlanner {
    private ImportPlanner() {}

    /**
     * @param databases maps each source database to a database of the cluster; a cluster has only 0, unless its servers have {@code cluster-databases}
     * @param copy whether the source keeps its keys; without it they are gone there
     * @param replace whether keys that exist in the cluster are overwritten; without it the import stops at the first such key
     * @throws RefusedException if slots are open or not covered, or the source is a member itself
     */
    public static Plan plan(
            ClusterPicture picture,
            NodeAddress source,
            SortedMap<Integer, Integer> databases,
            boolean copy,
            boolean replace) {
        picture.requireAllSlots();
        boolean isMember = picture.topology().nodes().stream()
                .anyMatch(node -> node.address().hostAndPort().equals(source.hostAndPort()));
        if (isMember) {
            throw new RefusedException(CopyObstacle.SOURCE_IS_MEMBER, source.hostAndPort());
        }
        PlanBuilder plan = PlanBuilder.of(PlanKind.IMPORT, picture);
        databases.forEach((from, into) -> plan.add(new PlanStep.ImportKeys(source, copy, replace, from, into)));
        return plan.build();
    }

    /**
     * Maps a server's databases to a cluster's. A chosen database keeps its number, or goes to 0 if the cluster lacks it. Without a choice, all non-empty ones keep
     * their numbers if the cluster has them all; otherwise only 0 is imported.
     *
     * @param filled the server's databases that have keys
     * @param chosen empty for no choice
     * @param clusterDatabases how many databases the cluster has
     */
    public static SortedMap<Integer, Integer> databases(Set<Integer> filled, OptionalInt chosen, int clusterDatabases) {
        SortedMap<Integer, Integer> mapping = new TreeMap<>();
        if (chosen.isPresent()) {
            mapping.putAll(databases(Set.of(chosen.getAsInt()), clusterDatabases));
        } else if (filled.stream().allMatch(database -> database < clusterDatabases)) {
            filled.forEach(database -> mapping.put(database, database));
        }
        return mapping.isEmpty() ? new TreeMap<>(Map.of(0, 0)) : mapping;
    }

    /** Maps each chosen database to the same number, or to 0 if the cluster lacks it. */
    public static SortedMap<Integer, Integer> databases(Set<Integer> chosen, int clusterDatabases) {
        SortedMap<Integer, Integer> mapping = new TreeMap<>();
        chosen.forEach(from -> mapping.put(from, from < clusterDatabases ? from : 0));
        return mapping;
    }

    /** Returns the smallest number of databases that any node of the cluster has. */
    public static int databases(ClusterObservation cluster) {
        return cluster.configuration().values().stream()
                .map(values -> values.getOrDefault(ConfigurationCheck.DATABASES, "1"))
                .mapToInt(number -> number.matches("[1-9][0-9]{0,6}") ? Integer.parseInt(number) : 1)
                .min()
                .orElse(1);
    }
}
