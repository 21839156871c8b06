package org.clusterarium.app.operation.preflight;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.app.servers.survey.SentinelTrials;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.SentinelReplyParser;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.OrderTrial;

/** What must hold before Sentinels are told to do something: servers obey them, and none is forgotten that may come back as a master. Blocks. */
public final class SentinelRights {
    private SentinelRights() {}

    /** @throws RefusedException naming a server that would refuse the orders of the Sentinels, and the rights that they lack */
    static void require(ClusterGateway gateway, List<PlanStep> steps, ClusterTopology now) {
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
        for (Map.Entry<NodeAddress, OrderTrial> asked :
                SentinelTrials.ask(gateway, servers).entrySet()) {
            OrderTrial trial = asked.getValue();
            if (!trial.denied().isEmpty()) {
                throw new RefusedException(
                        PlanObstacle.SENTINELS_LACK_RIGHTS, asked.getKey().hostAndPort(), trial.user(), trial.grant());
            }
        }
    }

    /** @throws RefusedException naming servers that the Sentinels would forget, and that may come back as masters */
    public static void requireNothingForgotten(ClusterGateway gateway, Plan plan) {
        for (PlanStep step : plan.steps()) {
            if (step instanceof SentinelStep.Reset reset) {
                NodeReply replicas = gateway.ask(reset.sentinel(), NodeCommand.of("SENTINEL", "SLAVES", reset.name()));
                NodeReply master = gateway.ask(
                        reset.sentinel(), NodeCommand.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", reset.name()));
                List<String> lost = SentinelReplyParser.address(master).stream()
                        .flatMap(present -> SentinelReplyParser.replicas(replicas).stream()
                                .filter(replica -> replica.mayReturnAsMaster(present)))
                        .map(replica -> replica.instance().address().hostAndPort())
                        .toList();
                if (!lost.isEmpty()) {
                    throw new RefusedException(PlanObstacle.SERVER_FORGOTTEN, String.join(", ", lost), reset.name());
                }
            }
        }
    }
}
