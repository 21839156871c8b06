package org.clusterarium.app.operation.verify;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.topology.NodeId;

/**
 * Watches {@code unexpected_error_replies} at a master and its replicas. A server counts there each command of its master, or of an atomic slot migration, that it
 * refuses. Nothing else tells of that: the sender reports success, and the link stays up. Blocks.
 */
final class RefusedCommands {
    private static final String COUNTER = "unexpected_error_replies";
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration REPLICA_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

    private final ServerReader reader;
    private final NodeId master;
    private final Set<NodeId> behind;
    private final InfoReply masterBefore;
    private final Map<NodeId, InfoReply> replicasBefore = new TreeMap<>();

    /**
     * Reads the counters.
     *
     * @param behind replicas that an earlier check has waited for in vain; this check adds to them
     */
    RefusedCommands(ServerReader reader, NodeId master, List<NodeId> replicas, Set<NodeId> behind) {
        this.reader = reader;
        this.master = master;
        this.behind = behind;
        masterBefore = reader.info(reader.routes().addressOf(master));
        replicas.forEach(replica -> replicasBefore.put(replica, askReplica(replica)));
    }

    /** Reads the counters again, when the replicas have all that the master has now. Empty for servers before 6.0, which have no counter. */
    Optional<Verification> check() {
        InfoReply now = reader.info(reader.routes().addressOf(master));
        if (now.number(COUNTER).isEmpty()) {
            return Optional.empty();
        }
        Verification result = compare(master, masterBefore, now);
        for (Map.Entry<NodeId, InfoReply> replica : replicasBefore.entrySet()) {
            result = result.or(awaitOffset(
                            replica.getKey(), now.number("master_repl_offset").orElse(0))
                    .map(info -> compare(replica.getKey(), replica.getValue(), info))
                    .orElse(Verification.unverified(PlanObstacle.CHECK_REPLICA_BEHIND, replica.getKey())));
        }
        return Optional.of(result);
    }

    private static Verification compare(NodeId node, InfoReply before, InfoReply now) {
        long more = now.number(COUNTER).orElse(0) - before.number(COUNTER).orElse(0);
        if (more < 0 || before.number(COUNTER).isEmpty() && more > 0) {
            // a restart or CONFIG RESETSTAT clears the counter
            return Verification.unverified(PlanObstacle.CHECK_UNANSWERED, node, COUNTER);
        }
        return more > 0
                ? Verification.failed(PlanObstacle.COMMANDS_REFUSED, node, more)
                : Verification.passed(PlanObstacle.CHECKED_REPLICAS);
    }

    private Optional<InfoReply> awaitOffset(NodeId replica, long offset) {
        long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
        for (long pause = POLL_INTERVAL.toNanos(); !behind.contains(replica); pause += pause / 2) {
            InfoReply info = askReplica(replica);
            if (info.text("master_link_status").equals(Optional.of("up"))
                    && info.number("slave_repl_offset").orElse(-1) >= offset) {
                return Optional.of(info);
            } else if (System.nanoTime() - deadline > 0) {
                behind.add(replica);
            }
            LockSupport.parkNanos(pause);
        }
        return Optional.empty();
    }

    /** A replica that hangs must not hold up the move. */
    private InfoReply askReplica(NodeId replica) {
        NodeReply silence = new NodeReply.Nothing();
        return InfoReply.of(
                behind.contains(replica)
                        ? silence
                        : reader.gateway()
                                .send(reader.routes().addressOf(replica), NodeCommand.of("INFO"))
                                .exceptionally(lost -> silence)
                                .toCompletableFuture()
                                .copy()
                                .completeOnTimeout(silence, REPLICA_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                                .join());
    }
}
