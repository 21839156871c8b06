package org.clusterarium.app.engine.operation.preflight;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.operation.step.RequiredRights;
import org.clusterarium.app.engine.operation.step.RequiredRights.Need;
import org.clusterarium.app.engine.operation.step.StepContext;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;

/** Checks that the servers' ACL lets this user run the steps. Done before the first step, so that nothing is left half done. Blocks. */
public final class Rights {

    private Rights() {}

    /**
     * Checks the rights for these steps. Servers that cannot report them (before 7.0), or refuse to, are trusted.
     *
     * @param steps of the plan that are to be carried out
     * @throws IllegalStateException naming what is missing, and where
     */
    public static void require(StepContext context, List<PlanStep> steps) {
        require(context.gateway(), context.servers().secrets(), RequiredRights.of(context, steps));
        if (steps.stream().anyMatch(PlanStep.OfSentinels.class::isInstance)) {
            SentinelGuard.requireSentinelRights(context.gateway(), steps, context.now());
        }
    }

    /**
     * Checks that the user has these rights at several nodes. Rights to keys are not checked.
     *
     * @throws IllegalStateException naming what is missing, and where
     */
    public static void require(
            ClusterGateway gateway, SecretSupplier secrets, List<NodeAddress> nodes, List<String> rights) {
        Map<NodeAddress, Need> needed = new LinkedHashMap<>();
        nodes.forEach(node -> needed.put(node, Need.of(rights)));
        require(gateway, secrets, needed);
    }

    private static void require(ClusterGateway gateway, SecretSupplier secrets, Map<NodeAddress, Need> needed) {
        Map<NodeAddress, CompletableFuture<NodeRights.Answer>> answers = new LinkedHashMap<>();
        needed.forEach((node, need) -> answers.put(node, ask(gateway, secrets, node, need)));
        Map<String, MissingRights> lacks = new LinkedHashMap<>();
        answers.forEach((node, asked) -> {
            NodeRights.Answer answer = asked.join();
            // ignore an unknown FUNCTION command: a server without it has no functions to copy
            List<String> unknown = answer.unknown().stream()
                    .filter(command -> !command.startsWith("function"))
                    .toList();
            if (!unknown.isEmpty()) {
                throw new RefusedException(PlanObstacle.NO_COMMAND, node.hostAndPort(), String.join(", ", unknown));
            }
            if (!answer.lacking().isEmpty()) {
                lacks.computeIfAbsent(answer.user(), first -> new MissingRights())
                        .add(node, answer);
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

    private static String login(SecretSupplier secrets, NodeAddress node) {
        return secrets.secretFor(node).flatMap(NodeSecret::user).orElse("default");
    }

    private static CompletableFuture<NodeRights.Answer> ask(
            ClusterGateway gateway, SecretSupplier secrets, NodeAddress node, Need need) {
        String login = login(secrets, node);
        return CompletableFuture.supplyAsync(
                        () -> NodeRights.ask(gateway, node, login, need), Thread::startVirtualThread)
                .exceptionally(silent -> new NodeRights.Answer(login, Set.of(), Set.of(), true));
    }

    /** The rights that one user lacks, and on which nodes. All nodes of a cluster have the same users, so one ACL line fixes them all. */
    private static final class MissingRights {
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
}
