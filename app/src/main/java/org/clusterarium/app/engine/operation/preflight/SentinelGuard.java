package org.clusterarium.app.engine.operation.preflight;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.survey.SentinelFinder;
import org.clusterarium.app.engine.monitor.survey.SentinelTrials;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.SentinelReplyParser;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.PromotionCheck;

/**
 * Preflight checks for servers that Sentinels monitor. Blocks.
 *
 * <p>A plan must not change roles without the Sentinels. They would send clients to a read-only server for 20 s or longer, then revert the roles or fail over again.
 * A Sentinel is detected by the names it gives its connections to each server it monitors ({@code sentinel.c}, sentinelSetClientName).
 */
final class SentinelGuard {
    private static final NodeCommand CONNECTIONS = NodeCommand.of("CLIENT", "LIST", "TYPE", "pubsub");

    private SentinelGuard() {}

    /**
     * Refuses if a Sentinel monitors a server whose role the plan changes. Rollbacks and failovers through the Sentinels are exempt.
     *
     * @throws RefusedException naming the Sentinel's host, and what to do instead
     */
    static void require(ClusterGateway gateway, Plan plan, ClusterTopology now) {
        boolean isSentinelFailover = plan.steps().stream().anyMatch(SentinelStep.FailOver.class::isInstance);
        if (plan.kind() == PlanKind.UNDO || isSentinelFailover) {
            return;
        }
        Set<NodeId> promoted = new LinkedHashSet<>();
        Set<NodeId> repointed = new LinkedHashSet<>();
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.Failover failover) {
                // a master that is replaced without its help would only let us wait, and Sentinels watch its replica
                // too
                if (failover.mode() == FailoverMode.ORDERLY) {
                    promoted.add(failover.master());
                }
                promoted.add(failover.replica());
            } else if (step instanceof PlanStep.Detach detach) {
                repointed.add(detach.node());
            } else if (step instanceof PlanStep.Replicate replicate
                    && !now.follows(replicate.node(), replicate.master())) {
                // a replica that is restarted and keeps its master is what the Sentinels want, too
                repointed.add(replicate.node());
            }
        }
        promoted.forEach(node -> require(gateway, now, node, SentinelObstacle.SENTINEL_PROMOTES));
        for (NodeId node : repointed) {
            boolean isMaster = now.node(node).filter(ClusterNode::isMaster).isPresent();
            require(gateway, now, node, isMaster ? SentinelObstacle.SENTINEL_DEMOTES : SentinelObstacle.SENTINEL_LEADS);
        }
    }

    private static void require(ClusterGateway gateway, ClusterTopology now, NodeId node, ReasonCode obstacle) {
        now.node(node)
                .flatMap(server -> SentinelFinder.hosts(
                                ServerQuery.send(gateway, server.address(), List.of(CONNECTIONS))
                                        .toCompletableFuture()
                                        .join()
                                        .get(0)
                                        .text()
                                        .orElse(""))
                        .values()
                        .stream()
                        .findFirst())
                .ifPresent(host -> {
                    throw new RefusedException(obstacle, node, host);
                });
    }

    /** @throws RefusedException naming a server that would reject the Sentinels' commands, and the rights that they lack */
    static void requireSentinelRights(ClusterGateway gateway, List<PlanStep> steps, ClusterTopology now) {
        List<NodeAddress> servers = steps.stream()
                .flatMap(step -> step instanceof SentinelStep.FailOver failover ? Stream.of(failover) : Stream.empty())
                .flatMap(failover -> now.nodes().stream()
                        .filter(node -> node.id().equals(failover.master())
                                || node.id().equals(failover.replica())
                                || node.masterId()
                                        .filter(failover.master()::equals)
                                        .isPresent()))
                .filter(ClusterNode::isUsable)
                .map(ClusterNode::address)
                .distinct()
                .toList();
        for (Map.Entry<NodeAddress, PromotionCheck> asked :
                SentinelTrials.ask(gateway, Time.REAL, servers).entrySet()) {
            PromotionCheck trial = asked.getValue();
            if (!trial.denied().isEmpty()) {
                throw new RefusedException(
                        SentinelObstacle.SENTINELS_LACK_RIGHTS,
                        asked.getKey().hostAndPort(),
                        trial.user(),
                        trial.grant());
            }
        }
    }

    /** @throws RefusedException naming servers that the Sentinels would forget, and that may come back as masters */
    static void requireNothingForgotten(ClusterGateway gateway, Plan plan) {
        for (PlanStep step : plan.steps()) {
            if (step instanceof SentinelStep.Reset reset) {
                NodeReply replicas = gateway.ask(reset.sentinel(), NodeCommand.of("SENTINEL", "SLAVES", reset.name()));
                if (replicas.isUnknownCommand()
                        || replicas instanceof NodeReply.Error error && error.forbidsCommand()) {
                    throw new RefusedException(
                            SentinelObstacle.SERVERS_UNLISTED, reset.sentinel().hostAndPort());
                }
                List<String> lost = namedMaster(gateway, reset.sentinel(), reset.name()).stream()
                        .flatMap(present -> SentinelReplyParser.replicas(replicas).stream()
                                .filter(replica -> replica.mayReturnAsMaster(present)))
                        .map(replica -> replica.instance().address().hostAndPort())
                        .toList();
                if (!lost.isEmpty()) {
                    throw new RefusedException(
                            SentinelObstacle.SERVER_FORGOTTEN, String.join(", ", lost), reset.name());
                }
            }
        }
    }

    /** @throws RefusedException if a plan points Sentinels at another master, and one has switched since. REMOVE would delete the epoch of its failover. */
    static void requireNoSwitch(ClusterGateway gateway, Plan plan) {
        for (PlanStep step : plan.steps()) {
            if (step instanceof SentinelStep.Remove remove
                    && plan.repointedMaster().isPresent()) {
                namedMaster(gateway, remove.sentinel(), remove.name())
                        .map(NodeAddress::hostAndPort)
                        .filter(now -> !now.equals(remove.master().hostAndPort()))
                        .ifPresent(now -> {
                            throw new RefusedException(
                                    SentinelObstacle.SENTINEL_HAS_SWITCHED,
                                    remove.sentinel().hostAndPort(),
                                    now);
                        });
            }
        }
    }

    private static Optional<NodeAddress> namedMaster(ClusterGateway gateway, NodeAddress sentinel, String name) {
        return SentinelReplyParser.address(
                gateway.ask(sentinel, NodeCommand.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name)));
    }
}
