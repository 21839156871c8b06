package org.clusterarium.app.operation.preflight;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.clusterarium.app.operation.NodeRoutes;
import org.clusterarium.app.operation.OperationContext;
import org.clusterarium.app.operation.ServerCapabilities;
import org.clusterarium.app.servers.NodeSecret;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.parse.RelaySupport;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/** Rights without which slots with few keys travel by a slower way, although the servers could do better. Blocks. */
public final class RelayRights {
    private static final List<String> RIGHTS = List.of(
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

    private RelayRights() {}

    /** The command that grants what is missing; empty if nothing is, or another reason stands in the way as well. */
    public static Optional<String> missing(
            OperationContext context, Plan plan, ClusterTopology now, ServerCapabilities capabilities) {
        Optional<SlotMove> slow = plan.moves().stream()
                .filter(move -> !capabilities.driver(move).isAtomic() && !capabilities.canRelay(move))
                .findFirst();
        if (slow.isEmpty() || capabilities.databases() > 1) {
            return Optional.empty();
        }
        NodeRoutes routes = new NodeRoutes(now, plan.nodes(), context.secrets());
        List<NodeAddress> ends = Stream.of(slow.get().source(), slow.get().target())
                .map(routes::addressOf)
                .toList();
        boolean couldDo = ends.stream()
                .allMatch(end -> context.gateway()
                        .sendAll(end, List.of(RelaySupport.FIRST_QUESTION, RelaySupport.QUESTIONS.get(0)))
                        .thenApply(told -> RelaySupport.withstands(told.get(0)) && RelaySupport.isPossible(told.get(1)))
                        .exceptionally(refused -> false)
                        .toCompletableFuture()
                        .join());
        return couldDo ? lacking(context, ends) : Optional.empty();
    }

    private static Optional<String> lacking(OperationContext context, List<NodeAddress> ends) {
        NodeRights.Need need = new NodeRights.Need(new TreeSet<>(RIGHTS), new TreeSet<>());
        String login = context.secrets()
                .secretFor(ends.get(0))
                .flatMap(NodeSecret::user)
                .orElse("default");
        Set<String> lacking = new TreeSet<>();
        ends.stream()
                .map(end -> NodeRights.ask(context.gateway(), end, login, need).toCompletableFuture())
                .map(CompletableFuture::join)
                .forEach(answer -> lacking.addAll(answer.lacking()));
        return lacking.isEmpty() ? Optional.empty() : Optional.of(AclRights.grant(login, lacking, true));
    }
}
