package org.clusterarium.model.plan;

import java.util.SortedMap;
import org.clusterarium.model.deployment.SecretParameters;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.NodeId;

/** Plans the same value of a configuration option for several nodes. */
public final class ConfigurationPlanner {
    private ConfigurationPlanner() {}

    /**
     * The plan has no steps if all nodes have the value already.
     *
     * @param before the value that each of the nodes has now
     * @throws RefusedException if the option is a secret, which would stand in plans and journals
     */
    public static Plan plan(ClusterPicture picture, String option, String value, SortedMap<NodeId, String> before) {
        requireNoSecret(option);
        PlanBuilder plan = PlanBuilder.of(PlanKind.CONFIGURE, picture);
        before.forEach((node, now) -> {
            if (!now.equals(value)) {
                plan.add(new PlanStep.Configure(node, option, value, now));
            }
        });
        return plan.build();
    }

    /** @throws RefusedException as {@link #plan}, for those who would first ask for the value */
    public static void requireNoSecret(String option) {
        if (SecretParameters.isSecret(option)) {
            throw new RefusedException(PlanObstacle.SECRET_SETTING, option);
        }
    }
}
