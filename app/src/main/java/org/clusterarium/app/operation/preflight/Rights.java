package org.clusterarium.app.operation.preflight;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.clusterarium.app.operation.NodeRoutes;
import org.clusterarium.app.operation.OperationContext;
import org.clusterarium.app.operation.RunnerOptions;
import org.clusterarium.app.operation.ServerCapabilities;
import org.clusterarium.app.servers.NodeSecret;
import org.clusterarium.app.servers.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MoveOptions;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/** Whether the servers' ACL lets this user carry steps out: asked before the first one, so that nothing is left half done. Blocks. */
public final class Rights {
    private Rights() {}

    /**
     * To know it before a person is asked whether to begin; an operation asks in any case when it begins.
     *
     * @throws IllegalStateException naming what is missing, and where
     */
    public static void require(OperationContext context, Plan plan, ClusterTopology now) {
        ServerCapabilities capabilities = ServerCapabilities.ask(context, plan, plan.steps(), now);
        require(context, plan, plan.steps(), now, capabilities, RunnerOptions.DEFAULT.move());
    }

    /**
     * Servers that cannot tell (before 7.0), or may not tell this user, are trusted.
     *
     * @param steps of the plan that are to be carried out
     * @param how slots will be moved
     * @throws IllegalStateException naming what is missing, and where
     */
    public static void require(
            OperationContext context,
            Plan plan,
            List<PlanStep> steps,
            ClusterTopology now,
            ServerCapabilities capabilities,
            MoveOptions how) {
        NodeRoutes routes = new NodeRoutes(now, plan.nodes(), context.secrets());
        StepRights rights = new StepRights(routes, now, capabilities, how, server -> isClustered(context, server));
        steps.forEach(rights::add);
        require(context.gateway(), context.secrets(), rights.needed());
        SentinelRights.require(context.gateway(), steps, now);
    }

    /**
     * For what needs the same rights at several nodes, and no data.
     *
     * @throws IllegalStateException naming what is missing, and where
     */
    public static void require(
            ClusterGateway gateway, SecretSupplier secrets, List<NodeAddress> nodes, List<String> rights) {
        Map<NodeAddress, NodeRights.Need> needed = new LinkedHashMap<>();
        nodes.forEach(node -> needed.put(node, new NodeRights.Need(new TreeSet<>(rights), new TreeSet<>())));
        require(gateway, secrets, needed);
    }

    private static void require(
            ClusterGateway gateway, SecretSupplier secrets, Map<NodeAddress, NodeRights.Need> needed) {
        Map<NodeAddress, CompletableFuture<NodeRights.Answer>> answers = new LinkedHashMap<>();
        needed.forEach((node, need) -> answers.put(node, ask(gateway, secrets, node, need)));
        Map<String, Lack> lacks = new LinkedHashMap<>();
        answers.forEach((node, asked) -> {
            NodeRights.Answer answer = asked.join();
            // servers without functions have none to copy
            List<String> unknown = answer.unknown().stream()
                    .filter(command -> !command.startsWith("function"))
                    .toList();
            if (!unknown.isEmpty()) {
                throw new RefusedException(PlanObstacle.NO_COMMAND, node.hostAndPort(), String.join(", ", unknown));
            }
            if (!answer.lacking().isEmpty()) {
                lacks.computeIfAbsent(answer.user(), first -> new Lack()).add(node, answer);
            }
        });
        if (!lacks.isEmpty()) {
            List<RefusedException> refused = lacks.entrySet().stream()
                    .map(lack -> lack.getValue().refusal(lack.getKey()))
                    .toList();
            String all = refused.stream().map(Throwable::getMessage).collect(Collectors.joining("\n"));
            throw new RefusedException(all, refused.get(0).reason());
        }
    }

    private static CompletableFuture<NodeRights.Answer> ask(
            ClusterGateway gateway, SecretSupplier secrets, NodeAddress node, NodeRights.Need need) {
        String login = secrets.secretFor(node).flatMap(NodeSecret::user).orElse("default");
        return NodeRights.ask(gateway, node, login, need)
                .toCompletableFuture()
                .exceptionally(silent -> new NodeRights.Answer(login, Set.of(), Set.of(), true));
    }

    /** What one user lacks, and where: clusters have the same users everywhere, so that one line is for all nodes. */
    private static final class Lack {
        private final Set<String> rights = new TreeSet<>();
        private final Set<String> nodes = new TreeSet<>();
        private boolean selectors = true;

        void add(NodeAddress node, NodeRights.Answer answer) {
            rights.addAll(answer.lacking());
            nodes.add(node.hostAndPort());
            selectors &= answer.hasSelectors();
        }

        RefusedException refusal(String user) {
            String line = AclRights.grant(user, rights, selectors);
            return new RefusedException(PlanObstacle.NO_RIGHTS, line, String.join(", ", nodes));
        }
    }

    private static boolean isClustered(OperationContext context, NodeAddress server) {
        return context.gateway()
                .send(server, NodeCommand.of("INFO", "cluster"))
                .exceptionally(refused -> new NodeReply.Nothing())
                .toCompletableFuture()
                .join()
                .text()
                .flatMap(info -> InfoReply.parse(info).text("cluster_enabled"))
                .filter("1"::equals)
                .isPresent();
    }
}
