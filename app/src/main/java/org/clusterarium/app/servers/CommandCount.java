package org.clusterarium.app.servers;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.clusterarium.model.deployment.ClusterGateway.OwnCommands;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.NodeAddress;

/** Counts what the nodes do for this program. */
final class CommandCount {
    /** With these, keys move, or a program watches how servers move them. */
    private static final Set<String> MOVING = Set.of(
            "MIGRATE",
            "RESTORE-ASKING",
            "DEL",
            "CLUSTER MIGRATESLOTS",
            "CLUSTER GETSLOTMIGRATIONS",
            "CLUSTER MIGRATION");

    private final Map<String, AtomicLong> answered = new ConcurrentHashMap<>();
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong ended = new AtomicLong();

    void sending(List<NodeCommand> commands) {
        if (isMoving(commands)) {
            begun.incrementAndGet();
        }
    }

    void answered(NodeAddress node, List<NodeCommand> commands, int replies) {
        answered.computeIfAbsent(node.hostAndPort(), first -> new AtomicLong()).addAndGet(replies);
        if (isMoving(commands)) {
            ended.incrementAndGet();
        }
    }

    OwnCommands of(NodeAddress node) {
        AtomicLong count = answered.get(node.hostAndPort());
        // what ends between the two reads still counts as under way
        long over = ended.get();
        return new OwnCommands(count == null ? 0 : count.get(), begun.get(), over);
    }

    private static boolean isMoving(List<NodeCommand> commands) {
        return commands.stream()
                .anyMatch(command -> MOVING.contains(
                        command.name().equals("CLUSTER") ? "CLUSTER " + command.subcommand() : command.name()));
    }
}
