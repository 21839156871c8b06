package org.clusterarium.app.engine.monitor.poll;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.investigate.CommandStatistics;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Logs in again after someone may have changed a password. Open connections outlive a change, so the polls would go on while every new client is refused. Thread-safe;
 * no method blocks.
 */
final class LoginWatch implements CommandCounts.Reader {
    /** Servers before 7.0 count all subcommands as one, so each survey causes a login there. */
    private static final Set<String> CHANGES = Set.of("config", "config|set", "acl", "acl|setuser", "acl|load");

    private final ClusterGateway gateway;
    private final Runnable refused;
    private final Map<NodeId, Long> changes = new ConcurrentHashMap<>();

    /** @param refused called after a master has refused the login, and its polls have lost their connection */
    LoginWatch(ClusterGateway gateway, Runnable refused) {
        this.gateway = gateway;
        this.refused = refused;
    }

    @Override
    public void noteCounts(NodeId master, NodeAddress address, List<CommandStatistics> counts) {
        long now = CommandCounts.calls(counts, CHANGES);
        if (Objects.requireNonNullElse(changes.put(master, now), 0L) != now) {
            gateway.sendOnSeparateConnection(address, NodeCommand.of("PING")).thenAccept(reply -> {
                if (isRefusal(reply)) {
                    gateway.reconnect(address);
                    refused.run();
                } else if (!reply.answered()) {
                    // the next count logs in again
                    changes.remove(master);
                }
            });
        }
    }

    private static boolean isRefusal(NodeReply reply) {
        return reply instanceof NodeReply.Unreachable lost && lost.kind().isLoginFailure()
                || reply instanceof NodeReply.Error error
                        && TroubleKind.ofError(error.message()).isLoginFailure();
    }
}
