package org.clusterarium.app.engine.operation.step;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * The commands that steps send to each node, as ACL names such as {@code cluster|setslot}.
 * Optional ones are left out: measuring big keys, SETSLOT at masters that also learn owners by gossip, and the epochs of a new cluster.
 */
public final class RequiredRights {
    private final StepContext context;
    private final Map<NodeAddress, Need> needed = new LinkedHashMap<>();
    private final Map<TemporarySetting, NodeReply> settings = new LinkedHashMap<>();

    /**
     * What is needed at a node.
     *
     * @param databases in which commands on data are sent
     */
    public record Need(SortedSet<String> rights, SortedSet<Integer> databases) {
        /** Returns rights that are needed in the first database only. */
        public static Need of(List<String> rights) {
            return new Need(new TreeSet<>(rights), new TreeSet<>());
        }
    }

    private RequiredRights(StepContext context) {
        this.context = context;
    }

    /** What the steps need, by the addresses that nodes announce. */
    public static Map<NodeAddress, Need> of(StepContext context, List<PlanStep> steps) {
        RequiredRights rights = new RequiredRights(context);
        steps.forEach(step -> Step.of(context, step).needs(rights));
        return rights.needed;
    }

    RequiredRights at(NodeId node, String... commands) {
        return at(context.routes().addressOf(node), commands);
    }

    RequiredRights at(NodeAddress node, String... commands) {
        need(node).rights().addAll(List.of(commands));
        return this;
    }

    /** Whether a node answers that it lacks an ability, so that a step sends other commands. Blocks. */
    boolean lacks(NodeId node, Ability ability) {
        List<NodeReply> replies = ask(node, Abilities.QUESTIONS);
        return replies.stream().allMatch(NodeReply::answered)
                && !Abilities.of(replies).has(ability);
    }

    /** Asks a node what decides on the commands of a step. Blocks. */
    List<NodeReply> ask(NodeId node, List<NodeCommand> questions) {
        return ServerQuery.send(context.gateway(), context.addressOf(node), questions)
                .toCompletableFuture()
                .join();
    }

    /** Asks a node for a setting, once for all steps. Blocks. */
    NodeReply ask(TemporarySetting setting) {
        return settings.computeIfAbsent(
                setting,
                first -> ask(setting.node(), List.of(setting.question())).getFirst());
    }

    RequiredRights atEach(List<NodeId> nodes, String... commands) {
        nodes.forEach(node -> at(node, commands));
        return this;
    }

    /** Requires CLUSTER NODES at every member: one that refuses it would be overlooked. */
    RequiredRights viewOfAll() {
        return atEach(context.routes().nodesExcept(List.of()), "cluster|nodes");
    }

    /** Requires the commands that the source of a MIGRATE sends to the target, with this user's credentials ({@code cluster.c}, migrateCommand). */
    RequiredRights asMigrateTarget(NodeId target) {
        return at(target, "select", "restore-asking").allDatabases(target);
    }

    /** Requires the rights in every database of the node, because a slot can have keys in all of them. */
    RequiredRights allDatabases(NodeId node) {
        IntStream.range(0, context.capabilities().databases())
                .forEach(database -> database(context.routes().addressOf(node), database));
        return this;
    }

    RequiredRights database(NodeAddress node, int database) {
        need(node).databases().add(database);
        return database > 0 ? at(node, "select") : this;
    }

    private Need need(NodeAddress node) {
        return needed.computeIfAbsent(node, first -> Need.of(List.of()));
    }
}
