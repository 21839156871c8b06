package org.clusterarium.app.engine.monitor.remote;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.survey.MasterProbes;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Permission;
import org.clusterarium.model.deployment.Permission.Purpose;
import org.clusterarium.model.topology.NodeAddress;

/** Finds the commands that the application needs but this user may not run, with ACL DRYRUN (Redis 7.0 and newer; {@code acl.c}, aclCommand). */
final class PermissionCheck {
    private static final List<String> WATCHING = List.of(
            "info",
            "cluster|nodes",
            "cluster|info",
            "cluster|myid",
            "cluster|shards",
            "cluster|slots",
            "role",
            "dbsize");
    private static final List<String> OPERATING = List.of(
            "cluster|addslotsrange",
            "cluster|delslotsrange",
            "cluster|meet",
            "cluster|forget",
            "cluster|replicate",
            "cluster|failover",
            "cluster|reset",
            "cluster|bumpepoch",
            "cluster|set-config-epoch",
            "config|get",
            "config|set",
            "replicaof",
            "sync");

    private static final List<String> MOVING_KEYS = List.of(
            "cluster|setslot",
            "cluster|getkeysinslot",
            "cluster|countkeysinslot",
            "migrate",
            // the source of a MIGRATE sends these to the target (cluster.c, migrateCommand)
            "select",
            "restore-asking");
    /** The commands of atomic slot migration, by the CLUSTER subcommand that a server must have for them. */
    private static final Map<String, List<String>> MOVING_SLOTS = Map.of(
            "MIGRATION",
            List.of("cluster|migration"),
            "MIGRATESLOTS",
            List.of("cluster|migrateslots", "cluster|getslotmigrations", "cluster|cancelslotmigrations"));

    private final ClusterGateway gateway;
    private final NodeAddress node;

    /** @param node the address at which the gateway reaches the node */
    PermissionCheck(ClusterGateway gateway, NodeAddress node) {
        this.gateway = gateway;
        this.node = node;
    }

    /** Returns the missing permissions, or empty if they are unknown: older servers lack ACL DRYRUN, and others may deny it. */
    CompletionStage<Optional<List<Permission>>> missing() {
        return notOffered()
                .thenCombine(
                        denied(),
                        (blocked, denied) -> blocked.isEmpty()
                                ? denied
                                : Optional.of(Stream.concat(blocked.stream(), denied.orElse(List.of()).stream())
                                        .toList()));
    }

    /** Returns MIGRATE, REPLICAOF and SYNC if the server lacks them: COMMAND INFO then answers nil. SLAVEOF counts as REPLICAOF, for Redis 4.0. */
    private CompletionStage<List<Permission>> notOffered() {
        return gateway.send(node, NodeCommand.of("COMMAND", "INFO", "migrate", "replicaof", "slaveof", "sync"))
                .thenCompose(reply -> {
                    if (reply.isUnknownCommand()) {
                        return gateway.send(node, AclRights.MALFORMED_SYNC)
                                .thenApply(answer ->
                                        notOffered(answer.isUnknownCommand() ? Stream.of("sync") : Stream.empty()));
                    }
                    IntPredicate lacks = index -> reply.items().size() == 4
                            && reply.items().get(index).items().isEmpty();
                    Map<String, Boolean> isMissing = new TreeMap<>(Map.of(
                            "migrate",
                            lacks.test(0),
                            "replicaof",
                            lacks.test(1) && lacks.test(2),
                            "sync",
                            lacks.test(3)));
                    return CompletableFuture.completedFuture(
                            notOffered(isMissing.keySet().stream().filter(isMissing::get)));
                });
    }

    private static List<Permission> notOffered(Stream<String> commands) {
        return commands.map(command -> new Permission(command, Purpose.NOT_OFFERED))
                .toList();
    }

    private CompletionStage<Optional<List<Permission>>> denied() {
        return gateway.sendAll(node, List.of(NodeCommand.of("ACL", "WHOAMI"), MasterProbes.SLOT_MOVE_QUESTION))
                .thenCompose(replies -> replies.get(0)
                        .text()
                        .map(user -> missing(user, MasterProbes.slotMoveCommands(replies.get(1))))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
    }

    /** @param migrations the server's subcommands for atomic slot migration; with one of them, only repairs need the commands that move keys */
    private CompletionStage<Optional<List<Permission>>> missing(String user, Set<String> migrations) {
        List<String> operating = new ArrayList<>(OPERATING);
        migrations.forEach(name -> operating.addAll(MOVING_SLOTS.getOrDefault(name, List.of())));
        Map<Purpose, List<String>> asked = new EnumMap<>(Purpose.class);
        asked.put(Purpose.WATCH, WATCHING);
        asked.put(Purpose.OPERATE, operating);
        if (migrations.isEmpty()) {
            operating.addAll(MOVING_KEYS);
        } else {
            asked.put(Purpose.REPAIR, MOVING_KEYS);
        }
        List<Permission> all = new ArrayList<>();
        asked.forEach((purpose, rights) -> rights.forEach(right -> all.add(new Permission(right, purpose))));
        List<NodeCommand> questions =
                all.stream().map(one -> AclRights.dryRun(user, one.command())).toList();
        return gateway.sendAll(node, questions)
                .thenCompose(answers -> {
                    // only servers since 7.0 name the subcommand, and only their scripts can test rights
                    boolean mayNotAsk = answers.getFirst() instanceof NodeReply.Error error
                            && error.message().contains("acl|dryrun");
                    return mayNotAsk
                            ? gateway.sendAll(
                                    node,
                                    all.stream()
                                            .map(one -> AclRights.script(one.command()))
                                            .toList())
                            : CompletableFuture.completedFuture(answers);
                })
                .thenApply(answers -> deniedAmong(all, answers));
    }

    /** @param answers of ACL DRYRUN or of the script, one for each permission. An error means that the command does not exist, or that asking failed */
    private static Optional<List<Permission>> deniedAmong(List<Permission> asked, List<NodeReply> answers) {
        if (!(answers.getFirst() instanceof NodeReply.Text || answers.getFirst() instanceof NodeReply.Int)) {
            return Optional.empty();
        }
        return Optional.of(IntStream.range(0, asked.size())
                .filter(i -> switch (answers.get(i)) {
                    case NodeReply.Text text -> !text.equals(NodeReply.Text.of("OK"));
                    case NodeReply.Int allowed -> allowed.value() == 0;
                    default -> false;
                })
                .mapToObj(asked::get)
                .toList());
    }
}
