package org.clusterarium.model.operation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.parse.ConfigValue;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ConfigObstacle;
import org.clusterarium.model.plan.Reason;

/** Checks whether a new configuration value has harmed a node, by comparing its state before and after the change. */
public final class SettingTrial {
    /** The queries before and after the change. PING shows whether a server refuses writes because it cannot save; INFO does not. */
    public static final List<NodeCommand> QUESTIONS =
            List.of(NodeCommand.of("PING"), NodeCommand.of("CONFIG", "GET", "min-*-to-write"), NodeCommand.of("INFO"));

    /** How long to watch after the change. Servers act on some options only in a task that runs once per second. */
    public static final long WATCH_MILLIS = 1_200;

    /** Obstacles that are not blamed on the option. Clients cause the first two. The others stop no write, and the step waits for the AOF itself. */
    private static final Set<WriteObstacle> NOT_FROM_OPTIONS = Set.of(
            WriteObstacle.CLIENTS_WAIT, WriteObstacle.PAUSED, WriteObstacle.AOF_REWRITE, WriteObstacle.AOF_MISSING);

    private final boolean tookWrites;
    private final NodeReply before;

    /** @param replies to {@link #QUESTIONS}, before the change */
    public SettingTrial(List<NodeReply> replies) {
        tookWrites = takesWrites(replies);
        before = replies.getLast();
    }

    /**
     * What has got worse; empty if nothing has.
     *
     * @param replies to {@link #QUESTIONS}, after the change
     */
    public Optional<Reason> harm(List<NodeReply> replies) {
        NodeReply now = replies.getLast();
        if (!now.isOk() || !before.isOk()) {
            return Optional.of(Reason.fromReply(now.isOk() ? before : now));
        }
        NodeInfo info = NodeInfo.parse(now.exact());
        Set<WriteObstacle> obstacles = new TreeSet<>(info.obstacles());
        if (!info.master()) {
            // a replica needs no replicas of its own until it is promoted
            obstacles.remove(WriteObstacle.REPLICAS);
        }
        obstacles.removeAll(NodeInfo.parse(before.exact()).obstacles());
        obstacles.removeAll(NOT_FROM_OPTIONS);
        if (increaseOf(now, "evicted_keys") > 0 && !wasFull()) {
            return Optional.of(Reason.of(ConfigObstacle.TRIAL_EVICTS, increaseOf(now, "evicted_keys")));
        } else if (obstacles.contains(WriteObstacle.CONNECTIONS) || obstacles.contains(WriteObstacle.NO_CONNECTIONS)) {
            return Optional.of(Reason.of(ConfigObstacle.TRIAL_NO_CONNECTIONS));
        } else if (!obstacles.isEmpty() || tookWrites && !takesWrites(replies)) {
            return Optional.of(Reason.of(ConfigObstacle.TRIAL_NO_WRITES));
        }
        return increaseOf(now, "connected_slaves") < 0
                ? Optional.of(Reason.of(ConfigObstacle.TRIAL_LOSES_REPLICA))
                : Optional.empty();
    }

    private static boolean takesWrites(List<NodeReply> replies) {
        NodeInfo info = NodeInfo.of(InfoReply.of(replies.getLast()));
        long minReplicas = replies.get(1).items().stream()
                .skip(1)
                .findFirst()
                .map(value -> ConfigValue.bytes(value.exact()).orElse(0))
                .orElse(0L);
        boolean lacksReplicas = info.master() && ServerState.of(info, false).lacksReplicas(minReplicas);
        return replies.getFirst().isOk() && !lacksReplicas;
    }

    /** A nearly full master evicts keys with any value of the option. A replica usually evicts nothing, however full it is. */
    private boolean wasFull() {
        NodeInfo info = NodeInfo.parse(before.exact());
        return info.master() && NodeInfo.isNearlyFull(info.usedMemoryBytes(), info.maxMemoryBytes());
    }

    private long increaseOf(NodeReply now, String field) {
        return number(now, field) - number(before, field);
    }

    private static long number(NodeReply info, String field) {
        return InfoReply.of(info).number(field).orElse(0);
    }
}
