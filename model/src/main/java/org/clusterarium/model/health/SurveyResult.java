package org.clusterarium.model.health;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.FixPlanner.FixPlan;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;

/**
 * A close look at a deployment, and what follows from it alone. Making one takes a while for hundreds of nodes.
 *
 * @param strayKeys keys that are not where clients look for them; what an earlier look found if this one has not counted keys
 * @param repair what a plan could repair; empty outside a cluster
 */
public record SurveyResult(
        ClusterSurvey survey, boolean hasCountedKeys, List<Finding> strayKeys, Optional<Repair> repair) {
    /** A plan and the look at the cluster that it was made from. */
    public record Repair(FixPlan fix, ClusterSurvey survey) {}

    /** @param before keys that an earlier look found, for a look that has not counted any */
    public static SurveyResult of(ClusterSurvey survey, boolean hasCountedKeys, List<Finding> before) {
        if (!survey.picture().topology().has(Capability.SLOTS)) {
            return new SurveyResult(survey, hasCountedKeys, List.of(), Optional.empty());
        }
        FixRequest request = new FixRequest(survey.observation(), survey.holdings(), Set.of());
        return new SurveyResult(
                survey,
                hasCountedKeys,
                hasCountedKeys ? FixPlanner.strayKeys(survey.observation(), survey.holdings()) : before,
                Optional.of(new Repair(FixPlanner.plan(request), survey)));
    }

    /** Takes a survey only for a verdict, and plans no repair. */
    public static SurveyResult brief(ClusterSurvey survey) {
        return new SurveyResult(survey, false, List.of(), Optional.empty());
    }

    /** Whether a new look would be likely to find the same: equal views are the same objects in the live timeline. */
    public static boolean isAlike(DeploymentSnapshot before, DeploymentSnapshot now) {
        if (!before.views().keySet().equals(now.views().keySet())) {
            return false;
        }
        for (var view : now.views().entrySet()) {
            ClusterTopology old = before.views().get(view.getKey());
            if (old != view.getValue()) {
                return false;
            }
        }
        return before.health().ok() == now.health().ok()
                && before.nodes().keySet().equals(now.nodes().keySet())
                && before.nodes().values().stream().allMatch(status -> {
                    NodeStatus after = now.nodes().get(status.id());
                    return after != null && status.withoutFigures().equals(after.withoutFigures());
                });
    }
}
