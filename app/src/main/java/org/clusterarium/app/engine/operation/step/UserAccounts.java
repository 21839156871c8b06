package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.AclEntry;
import org.clusterarium.model.plan.ConfigObstacle;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Where a user has passwords, and who logs in as that user. It is read before each stage, because servers can restart or join between them.
 *
 * @param labels of the user's passwords at each server, and at each Sentinel that shares one with the servers
 * @param isUsedBySentinels whether the Sentinels log in at the servers as this user
 */
record UserAccounts(
        Map<NodeId, NodeAddress> servers, Map<NodeAddress, List<String>> labels, boolean isUsedBySentinels) {
    private static final NodeCommand USERS = NodeCommand.of("ACL", "LIST");
    private static final NodeCommand SUBSCRIBERS = NodeCommand.of("CLIENT", "LIST", "TYPE", "pubsub");
    private static final Pattern SENTINEL = Pattern.compile(" name=sentinel-(\\w+)-pubsub .* user=(\\S+)");
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** The members of the deployment now, and those of the plan that have vanished outside a cluster, where nobody lists a dead replica. */
    static List<NodeId> members(StepContext context) {
        return Stream.concat(
                        context.now().nodes().stream()
                                .filter(ClusterNode::isMember)
                                .map(ClusterNode::id),
                        context.plan().nodes().stream().map(PlannedNode::id).filter(_ -> !context.isCluster()))
                .distinct()
                .toList();
    }

    /** @throws RefusedException if a server or Sentinel does not answer, or a server lacks the user */
    static UserAccounts read(StepIo io, PlanStep.ChangePassword step) {
        Map<NodeId, NodeAddress> servers = new LinkedHashMap<>();

        members(io.context()).forEach(node -> servers.put(node, io.context().addressOf(node)));
        Map<NodeAddress, List<String>> labels = labelsAt(io, servers.values(), step.user());
        servers.forEach((node, server) -> {
            if (labels.getOrDefault(server, List.of()).isEmpty()) {
                throw new RefusedException(ConfigObstacle.NO_PASSWORD_TO_CHANGE, node, step.user());
            }
        });
        List<String> ofServers = labels.values().stream().flatMap(List::stream).toList();
        for (NodeAddress sentinel : step.sentinels()) {
            // Sentinels have users since 6.2
            List<String> own = io.ask(sentinel, USERS).isUnknownCommand()
                    ? List.of()
                    : labels(require(io, sentinel, USERS), step.user());
            if (!Collections.disjoint(own, ofServers)) {
                labels.put(sentinel, own);
            }
        }
        return new UserAccounts(
                servers,
                labels,
                !io.context().isCluster() && isUsedBySentinels(io, step, List.copyOf(servers.values())));
    }

    static Map<NodeAddress, List<String>> labelsAt(StepIo io, Collection<NodeAddress> servers, String user) {
        Map<NodeAddress, List<String>> labels = new LinkedHashMap<>();
        requireEach(io, servers, USERS).forEach((server, users) -> labels.put(server, labels(users, user)));
        return labels;
    }

    private static List<String> labels(NodeReply users, String user) {
        return AclEntry.allOf(users).stream()
                .filter(entry -> entry.name().equals(user))
                .flatMap(entry -> entry.passwords().stream())
                .toList();
    }

    /** No Sentinel tells its {@code auth-user}, but the servers list its connections. */
    private static boolean isUsedBySentinels(StepIo io, PlanStep.ChangePassword step, List<NodeAddress> servers) {
        Deadline deadline = io.deadline(RECONNECT_TIMEOUT);
        while (true) {
            Map<String, String> users = new HashMap<>();
            for (NodeReply clients : requireEach(io, servers, SUBSCRIBERS).values()) {
                SENTINEL.matcher(clients.text().orElse(""))
                        .results()
                        .forEach(found -> users.put(found.group(1), found.group(2)));
            }
            int watching = step.names().isEmpty() ? 0 : step.sentinels().size();
            int asUser = Collections.frequency(users.values(), step.user());
            if (asUser == 0 ? users.size() >= watching : asUser == watching && users.size() == watching) {
                return asUser > 0;
            }
            deadline.retry(Reason.of(ConfigObstacle.SENTINEL_LOGINS_UNCLEAR));
        }
    }

    /** Sends a command that a server or Sentinel must accept. */
    static NodeReply require(StepIo io, NodeAddress server, NodeCommand command) {
        return accepted(server, command, io.ask(server, command));
    }

    /** Sends a command that all must accept, in one round trip. The replies are in the order of the servers. */
    static Map<NodeAddress, NodeReply> requireEach(StepIo io, Collection<NodeAddress> servers, NodeCommand command) {
        Iterator<NodeReply> replies = io.askEach(List.copyOf(servers), command).iterator();
        Map<NodeAddress, NodeReply> byServer = new LinkedHashMap<>();
        servers.forEach(server -> byServer.put(server, accepted(server, command, replies.next())));
        return byServer;
    }

    private static NodeReply accepted(NodeAddress server, NodeCommand command, NodeReply reply) {
        if (!reply.isOk()) {
            throw new RefusedException(
                    StepObstacle.REFUSES, server.hostAndPort(), command.words(), Reason.fromReply(reply));
        }
        return reply;
    }

    /** The servers and Sentinels that accept the password with this label, or those that do not. */
    List<NodeAddress> thatAccept(String label, boolean isAccepted) {
        return labels.keySet().stream()
                .filter(server -> accepts(server, label) == isAccepted)
                .toList();
    }

    /** Whether a server or Sentinel accepts the password with this label. */
    boolean accepts(NodeAddress server, String label) {
        return labels.getOrDefault(server, List.of()).contains(label);
    }
}
