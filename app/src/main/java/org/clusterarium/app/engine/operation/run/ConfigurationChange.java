package org.clusterarium.app.engine.operation.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.investigate.ConfigurationComparison;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ConfigObstacle;
import org.clusterarium.model.plan.ConfigurationPlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** Plans setting a configuration option to one value on several nodes, based on their current values. */
public final class ConfigurationChange {
    private ConfigurationChange() {}

    private interface Planner {
        Plan plan(SortedMap<NodeId, String> before);
    }

    /**
     * Asks the nodes for their values, and plans.
     *
     * @param nodes the reachable nodes that should get the value
     * @param isIncluded whether a member that does not answer should get it too
     * @throws RefusedException if the option is a secret, no server has it, or only nodes that report no value may need the change
     */
    public static Plan plan(
            ClusterGateway watcher,
            ClusterPicture picture,
            Collection<NodeObservation> nodes,
            Predicate<NodeId> isIncluded,
            String option,
            String value) {
        return plan(
                watcher,
                picture,
                nodes,
                isIncluded,
                option,
                before -> ConfigurationPlanner.plan(picture, option, value, before));
    }

    /** Plans a step for each of these nodes, so that one that has the value already saves it too. */
    public static Plan planForEach(
            ClusterGateway watcher,
            ClusterPicture picture,
            Collection<NodeObservation> nodes,
            String option,
            String value) {
        return plan(
                watcher,
                picture,
                nodes,
                _ -> true,
                option,
                before -> ConfigurationPlanner.planForEach(picture, option, value, before));
    }

    private static Plan plan(
            ClusterGateway watcher,
            ClusterPicture picture,
            Collection<NodeObservation> nodes,
            Predicate<NodeId> isIncluded,
            String option,
            Planner planner) {
        ConfigurationPlanner.requireNoSecret(option);
        SortedMap<NodeId, String> before = new TreeMap<>();
        List<NodeId> unreached = picture.topology().nodes().stream()
                .filter(ClusterNode::isMember)
                .map(ClusterNode::id)
                .filter(isIncluded.and(id -> !picture.facts().containsKey(id)))
                .collect(Collectors.toCollection(ArrayList::new));
        List<String> withoutConfig = new ArrayList<>();
        List<NodeId> withoutOption = new ArrayList<>();
        for (NodeObservation node : nodes) {
            // a server of another version can lack the option
            NodeReply reply = watcher.ask(node.address(), NodeCommand.of("CONFIG", "GET", option));
            Optional.ofNullable(ConfigurationComparison.parse(reply).get(option))
                    .ifPresent(now -> before.put(node.id().orElseThrow(), now));
            if (reply.isUnknownCommand()) {
                withoutConfig.add(node.address().hostAndPort());
            }
            if (!reply.isOk()) {
                unreached.add(node.id().orElseThrow());
            } else if (!before.containsKey(node.id().orElseThrow())) {
                withoutOption.add(node.id().orElseThrow());
            }
        }
        if (before.isEmpty() && !withoutConfig.isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_COMMAND, withoutConfig.getFirst(), "config");
        } else if (before.isEmpty() && unreached.isEmpty()) {
            throw new RefusedException(ConfigObstacle.NO_SUCH_OPTION, option);
        }
        unreached.addAll(withoutOption);
        Plan plan = planner.plan(before).withUnreached(unreached);
        boolean harms = PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks().stream()
                .anyMatch(risk -> risk instanceof Risk.Setting && risk.level() == Risk.Level.HIGH);
        return harms ? plan.withoutTrial() : plan;
    }
}
