package org.clusterarium.app.engine.operation.verify;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Watches {@code unexpected_error_replies} at a master and its replicas. A server counts there each command of its master, or of an atomic slot migration, that it
 * refuses. Nothing else reveals this: the sender reports success, and the link stays up. Blocks.
 */
public final class RefusedCommands {
    private static final String COUNTER = "unexpected_error_replies";
    private static final NodeReply SILENCE = new NodeReply.Nil();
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
        replicas.forEach(replica -> replicasBefore.put(
                replica,
                behind.contains(replica)
                        ? InfoReply.of(SILENCE)
                        : ask(reader.gateway(), reader.routes().addressOf(replica))));
    }

    /** Reads the counters again, when the replicas have all that the master has now. Empty for servers before 6.0, which have no counter. */
    Optional<Verification> check() {
        return check(behind);
    }

    /** @param behind replicas that are not waited for; the check adds to them */
    Optional<Verification> check(Set<NodeId> behind) {
        InfoReply now = reader.info(reader.routes().addressOf(master));
        if (now.number(COUNTER).isEmpty()) {
            return Optional.empty();
        }
        Verification result = compare(master, masterBefore, now);
        for (Map.Entry<NodeId, InfoReply> replica : replicasBefore.entrySet()) {
            result = result.worseOf(caughtUp(replica.getKey(), now, behind)
                    .map(info -> compare(replica.getKey(), replica.getValue(), info))
                    .orElse(Verification.unverified(CheckResult.CHECK_REPLICA_BEHIND, replica.getKey())));
        }
        return Optional.of(result);
    }

    private static Verification compare(NodeId node, InfoReply before, InfoReply now) {
        long more = now.number(COUNTER).orElse(0) - before.number(COUNTER).orElse(0);
        if (more < 0 || before.number(COUNTER).isEmpty() && more > 0) {
            // a restart or CONFIG RESETSTAT clears the counter
            return Verification.unverified(CheckResult.CHECK_UNANSWERED, node, COUNTER);
        }
        return more > 0
                ? Verification.failed(CheckResult.COMMANDS_REFUSED, node, more)
                : Verification.passed(CheckResult.CHECKED_REPLICAS);
    }

    private Optional<InfoReply> caughtUp(NodeId replica, InfoReply ofMaster, Set<NodeId> behind) {
        Optional<InfoReply> info = behind.contains(replica)
                ? Optional.empty()
                : awaitReplica(reader.gateway(), reader.routes().addressOf(replica), ofMaster);
        if (info.isEmpty()) {
            behind.add(replica);
        }
        return info;
    }

    /** The INFO of a replica, once it has all that its master had. Empty if that takes longer than five seconds, and at once if it refuses the connection. */
    public static Optional<InfoReply> awaitReplica(ClusterGateway gateway, NodeAddress replica, InfoReply ofMaster) {

        long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
        for (long pause = POLL_INTERVAL.toNanos(); ; pause += pause / 2) {
            NodeReply reply = sendInfo(gateway, replica);
            InfoReply info = InfoReply.of(reply);
            if (hasCaughtUp(info, ofMaster)) {
                return Optional.of(info);
            } else if (hasEnded(reply) || System.nanoTime() - deadline > 0) {
                return Optional.empty();
            }
            LockSupport.parkNanos(pause);
        }
    }

    /** Whether a replica is linked, and has all that its master had. Both arguments are replies to INFO. */
    public static boolean hasCaughtUp(InfoReply ofReplica, InfoReply ofMaster) {
        return ofReplica.text("master_link_status").equals(Optional.of("up"))
                && ofReplica.number("slave_repl_offset").orElse(-1)
                        >= ofMaster.number("master_repl_offset").orElse(0);
    }

    /** Whether a server has refused the connection, which shows that its process has ended. */
    public static boolean hasEnded(NodeReply reply) {
        return reply instanceof NodeReply.Unreachable silence && silence.kind() == TroubleKind.REFUSED;
    }

    /** The INFO of a server. It has no fields if the server does not answer within two seconds: a replica that hangs must not hold up the work. */
    public static InfoReply ask(ClusterGateway gateway, NodeAddress server) {
        return InfoReply.of(sendInfo(gateway, server));
    }

    private static NodeReply sendInfo(ClusterGateway gateway, NodeAddress server) {
        return gateway.send(server, NodeCommand.of("INFO"))
                .exceptionally(lost -> SILENCE)
                .toCompletableFuture()
                .copy()
                .completeOnTimeout(SILENCE, REPLICA_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
