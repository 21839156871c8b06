package org.clusterarium.app.engine.operation.preflight;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.RelayCommands;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.app.engine.operation.step.RequiredRights;
import org.clusterarium.app.engine.operation.step.RequiredRights.Need;
import org.clusterarium.app.engine.operation.step.StepContext;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.NodeAddress;

/** Checks that the servers' ACL lets this user run the steps. Done before the first step, so that nothing is left half done. Blocks. */
public final class Rights {
    /** The rights needed to relay slots with few keys, which is faster: see {@link SlotRelay}. */
    private static final List<String> FOR_RELAY = List.of(
            "asking",
            "cluster|countkeysinslot",
            "cluster|getkeysinslot",
            "cluster|setslot",
            "command|info",
            "del",
            "dump",
            "eval",
            "exec",
            "exists",
            "info",
            "mget",
            "multi",
            "pttl",
            "restore-asking",
            "unwatch",
            "watch");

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

    /** The risk of a slower move for want of rights. Empty if no right is missing, or if another reason rules a relay out as well. */
    public static Optional<Risk> slowerMoveRisk(StepContext context) {
        ServerCapabilities capabilities = context.capabilities();
        Optional<SlotMove> slow = context.plan().moves().stream()
                .filter(move -> !capabilities.driver(move).isAtomic() && !capabilities.canRelay(move))
                .findFirst();
        if (slow.isEmpty() || capabilities.databases() > 1) {
            return Optional.empty();
        }
        List<NodeAddress> ends = Stream.of(slow.get().source(), slow.get().target())
                .map(context.routes()::addressOf)
                .toList();
        boolean supportsRelay = ends.stream()
                .allMatch(end -> context.gateway()
                        .sendAll(end, List.of(RelayCommands.VERSION_CHECK, RelayCommands.SUPPORT_CHECKS.get(0)))
                        .thenApply(replies -> RelayCommands.versionSupportsRelay(replies.get(0))
                                && RelayCommands.isPossible(replies.get(1)))
                        .exceptionally(refused -> false)
                        .toCompletableFuture()
                        .join());
        if (!supportsRelay) {
            return Optional.empty();
        }
        SecretSupplier secrets = context.servers().secrets();
        Set<String> lacking = new TreeSet<>();
        ends.forEach(end -> lacking.addAll(
                ask(context.gateway(), secrets, end, Need.of(FOR_RELAY)).join().lacking()));
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of(new Risk.SlowerMethod(AclRights.grant(login(secrets, ends.getFirst()), lacking, true)));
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
