package org.clusterarium.model.health;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.FixPlanner.FixPlan;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.plan.MisplacedKeys;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;

/**
 * A survey of a deployment, with the stray keys and the repair plan derived from it. Computing one takes a while for hundreds of nodes.
 *
 * @param strayKeys keys that are not where clients look for them; taken from an earlier survey if this one has not counted keys
 * @param repair what a plan could repair; empty outside a cluster
 */
public record SurveyResult(
        ClusterSurvey survey, boolean hasCountedKeys, List<Finding> strayKeys, Optional<Repair> repair) {
    /** A repair plan and the survey that it is based on. */
    public record Repair(FixPlan fix, ClusterSurvey survey) {}

    /** @param before stray keys from an earlier survey, used if this one has not counted keys */
    public static SurveyResult of(ClusterSurvey survey, boolean hasCountedKeys, List<Finding> before) {
        if (!survey.picture().topology().has(Capability.SLOTS)) {
            return new SurveyResult(survey, hasCountedKeys, List.of(), Optional.empty());
        }
        FixRequest request = new FixRequest(survey.observation(), survey.holdings(), Set.of());
        List<Finding> strays =
                hasCountedKeys ? MisplacedKeys.strayKeys(survey.observation(), survey.holdings()) : before;
        return new SurveyResult(
                survey,
                hasCountedKeys,
                Stream.concat(
                                MisplacedKeys.brokenMoves(survey.observation(), survey.holdings(), SlotSet.EMPTY)
                                        .stream(),
                                strays.stream())
                        .toList(),
                Optional.of(new Repair(FixPlanner.plan(request), survey)));
    }

    /**
     * Returns a copy that judges these slots more strictly.
     *
     * @param broken slots whose move broke off, and about which no repair has decided since. Their stray keys count as stranded
     * @param stalled open slots that no move is passing through
     */
    SurveyResult after(SlotSet broken, SlotSet stalled) {
        Stream<Finding> strays = strayKeys.stream()
                .flatMap(finding -> finding instanceof SlotFinding.StrayKeys stray
                        ? Stream.of(stray.slots().minus(broken).isEmpty() ? asStranded(stray) : stray)
                        : Stream.empty());
        List<Finding> ofOpenSlots = repair.isEmpty()
                ? List.of()
                : MisplacedKeys.brokenMoves(survey.observation(), survey.holdings(), stalled);
        return new SurveyResult(
                survey,
                hasCountedKeys,
                Stream.concat(ofOpenSlots.stream(), strays).toList(),
                repair);
    }

    private Finding asStranded(SlotFinding.StrayKeys stray) {
        return survey.picture().topology().owners().stream()
                .filter(owner -> !owner.slots().and(stray.slots()).isEmpty())
                .findFirst()
                .<Finding>map(
                        owner -> new SlotFinding.KeysStranded(stray.node(), owner.id(), stray.slots(), stray.keys()))
                .orElse(stray);
    }

    /** Takes a survey only for a verdict, and plans no repair. */
    public static SurveyResult brief(ClusterSurvey survey) {
        return new SurveyResult(survey, false, List.of(), Optional.empty());
    }

    /** Whether a new survey would probably find the same. Views are compared by identity, because the live timeline shares equal views. */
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
                && (before.hosts().equals(now.hosts())
                        || FailureDomains.of(before).equals(FailureDomains.of(now)))
                && (!now.views().isEmpty() || hasSameRoles(before.topology(), now.topology()))
                && before.nodes().keySet().equals(now.nodes().keySet())
                && before.nodes().values().stream().allMatch(status -> {
                    NodeStatus after = now.nodes().get(status.id());
                    return after != null && status.withoutFigures().equals(after.withoutFigures());
                });
    }

    /** Servers outside a cluster have no views, so only the topology shows a promotion. */
    private static boolean hasSameRoles(ClusterTopology before, ClusterTopology now) {
        return now.nodes().stream()
                .allMatch(node ->
                        before.node(node.id()).map(ClusterNode::masterId).equals(Optional.of(node.masterId())));
    }
}
