package org.clusterarium.app.operation.preflight;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.clusterarium.app.operation.MoveWays;
import org.clusterarium.app.operation.OperationMeans;
import org.clusterarium.app.operation.ServerSkills;
import org.clusterarium.app.servers.NodeSecret;
import org.clusterarium.model.deployment.AclGrant;
import org.clusterarium.model.parse.RelaySkill;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.SlotMove;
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
    public static Optional<String> missing(OperationMeans means, Plan plan, ClusterTopology now, ServerSkills skills) {
        Optional<SlotMove> slow = plan.moves().stream()
                .filter(move -> !skills.driver(move).isAtomic() && !skills.canRelay(move))
                .findFirst();
        if (slow.isEmpty() || skills.databases() > 1) {
            return Optional.empty();
        }
        MoveWays ways = new MoveWays(now, plan.nodes(), means.secrets());
        List<NodeAddress> ends = Stream.of(slow.get().source(), slow.get().target())
                .map(ways::addressOf)
                .toList();
        boolean couldDo = ends.stream()
                .allMatch(end -> means.gateway()
                        .sendAll(end, List.of(RelaySkill.FIRST_QUESTION, RelaySkill.QUESTIONS.get(0)))
                        .thenApply(told -> RelaySkill.withstands(told.get(0)) && RelaySkill.isPossible(told.get(1)))
                        .exceptionally(refused -> false)
                        .toCompletableFuture()
                        .join());
        return couldDo ? lacking(means, ends) : Optional.empty();
    }

    private static Optional<String> lacking(OperationMeans means, List<NodeAddress> ends) {
        NodeRights.Need need = new NodeRights.Need(new TreeSet<>(RIGHTS), new TreeSet<>());
        String login =
                means.secrets().secretFor(ends.get(0)).flatMap(NodeSecret::user).orElse("default");
        Set<String> lacking = new TreeSet<>();
        ends.stream()
                .map(end -> NodeRights.ask(means.gateway(), end, login, need).toCompletableFuture())
                .map(CompletableFuture::join)
                .forEach(answer -> lacking.addAll(answer.lacking()));
        return lacking.isEmpty() ? Optional.empty() : Optional.of(AclGrant.line(login, lacking, true));
    }
}
