package org.clusterarium.model.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.clusterarium.model.deployment.SecretParameters;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** Plans the same value of a configuration option for several nodes. */
public final class ConfigurationPlanner {
    private ConfigurationPlanner() {}

    /**
     * The fullest master gets the value first. Each step is a trial. The plan has no steps if all nodes have the value already.
     *
     * @param before the value that each of the nodes has now
     * @throws RefusedException if the option is a secret, which would appear in plans and journals
     */
    public static Plan plan(ClusterPicture picture, String option, String value, SortedMap<NodeId, String> before) {
        SortedMap<NodeId, String> differing = new TreeMap<>(before);
        // a server reads a TLS file again when it gets the same path
        if (!option.matches("tls-.*-file")) {
            differing.values().removeIf(value::equals);
        }
        return planForEach(picture, option, value, differing);
    }

    /** As {@link #plan}, but a node that has the value already gets a step too, which saves it. */
    public static Plan planForEach(
            ClusterPicture picture, String option, String value, SortedMap<NodeId, String> before) {
        requireNoSecret(option);
        PlanBuilder plan = PlanBuilder.of(PlanKind.CONFIGURE, picture);
        List<Map.Entry<NodeId, String>> changing = before.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(fullestMasterFirst(picture)))
                .toList();
        changing.forEach(
                node -> plan.add(new PlanStep.Configure(node.getKey(), option, value, node.getValue(), true, true)));
        return plan.build();
    }

    private static Comparator<NodeId> fullestMasterFirst(ClusterPicture picture) {
        return Comparator.comparing((NodeId id) -> picture.topology()
                        .node(id)
                        .filter(ClusterNode::isMaster)
                        .isEmpty())
                .thenComparing(id -> -picture.factsOf(id).usedMemoryBytes());
    }

    /** @throws RefusedException if the option is a secret; lets callers check that before they read its value */
    public static void requireNoSecret(String option) {
        if (SecretParameters.isSecret(option)) {
            throw new RefusedException(ConfigObstacle.SECRET_SETTING, option, "CONFIG SET");
        }
    }
}
