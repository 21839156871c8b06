package org.clusterarium.app.operation.preflight;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.app.operation.ServerQuery;
import org.clusterarium.app.servers.survey.SentinelFinder;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Keeps plans from changing the roles of servers behind a Sentinel's back. It would send clients to a server that takes no writes any more, for 20 s and
 * longer, and then change the roles back or fail over again. A Sentinel shows itself to every server that it watches: it names its connections after itself
 * ({@code sentinel.c}, sentinelSetClientName).
 */
public final class SentinelGuard {
    private static final NodeCommand CONNECTIONS = NodeCommand.of("CLIENT", "LIST", "TYPE", "pubsub");

    private SentinelGuard() {}

    /**
     * Blocks for one answer of each server whose role the plan changes. A plan that takes back what another one did is not held up, and neither is one that lets
     * the Sentinels fail over: what follows then is what they want too.
     *
     * @throws RefusedException naming the Sentinel's host, and what to do instead
     */
    public static void require(ClusterGateway gateway, Plan plan, ClusterTopology now) {
        boolean isTheirs = plan.steps().stream().anyMatch(SentinelStep.FailOver.class::isInstance);
        if (now.has(Capability.BUS) || plan.kind() == PlanKind.UNDO || isTheirs) {
            return;
        }
        Set<NodeId> promoted = new LinkedHashSet<>();
        Set<NodeId> led = new LinkedHashSet<>();
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.Failover failover) {
                Stream.of(failover.master(), failover.replica()).forEach(promoted::add);
            } else if (step instanceof PlanStep.Detach detach) {
                led.add(detach.node());
            } else if (step instanceof PlanStep.Replicate replicate && !follows(replicate, now)) {
                led.add(replicate.node());
            }
        }
        promoted.forEach(node -> require(gateway, now, node, PlanObstacle.SENTINEL_PROMOTES));
        led.forEach(node -> require(gateway, now, node, PlanObstacle.SENTINEL_LEADS));
    }

    /** A replica that is restarted and keeps its master is what the Sentinels want, too. */
    private static boolean follows(PlanStep.Replicate replicate, ClusterTopology now) {
        return now.node(replicate.node())
                .flatMap(ClusterNode::masterId)
                .filter(replicate.master()::equals)
                .isPresent();
    }

    private static void require(ClusterGateway gateway, ClusterTopology now, NodeId node, PlanObstacle obstacle) {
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
}
