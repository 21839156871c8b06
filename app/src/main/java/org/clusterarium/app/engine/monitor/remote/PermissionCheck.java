package org.clusterarium.app.engine.monitor.remote;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
            "replicaof");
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
                .thenCompose(blocked ->
                        blocked.isEmpty() ? denied() : CompletableFuture.completedFuture(Optional.of(blocked)));
    }

    /** Returns MIGRATE and REPLICAOF if the server lacks them: COMMAND INFO then answers nil. SLAVEOF counts as REPLICAOF, for Redis 4.0. */
    private CompletionStage<List<Permission>> notOffered() {
        return gateway.send(node, NodeCommand.of("COMMAND", "INFO", "migrate", "replicaof", "slaveof"))
                .thenApply(reply -> {
                    List<Boolean> isMissing = reply.items().stream()
                            .map(command -> command.items().isEmpty())
                            .toList();
                    List<Permission> blocked = new ArrayList<>();
                    if (isMissing.size() == 3 && isMissing.get(0)) {
                        blocked.add(new Permission("migrate", Purpose.NOT_OFFERED));
                    }
                    if (isMissing.size() == 3 && isMissing.get(1) && isMissing.get(2)) {
                        blocked.add(new Permission("replicaof", Purpose.NOT_OFFERED));
                    }
                    return blocked;
                });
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
        return gateway.sendAll(node, questions).thenApply(answers -> {
            if (!answers.stream().allMatch(NodeReply.Text.class::isInstance)) {
                return Optional.empty();
            }
            List<Permission> missing = new ArrayList<>();
            for (int i = 0; i < answers.size(); i++) {
                if (!answers.get(i).equals(NodeReply.Text.of("OK"))) {
                    missing.add(all.get(i));
                }
            }
            return Optional.of(missing);
        });
    }
}
