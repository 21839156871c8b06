package org.clusterarium.app.operation.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.clusterarium.app.operation.NodeRoutes;
import org.clusterarium.app.operation.OperationContext;
import org.clusterarium.app.operation.RunnerOptions;
import org.clusterarium.app.operation.ServerCapabilities;
import org.clusterarium.app.operation.StepContext;
import org.clusterarium.app.operation.Throttle;
import org.clusterarium.app.servers.GatewayOptions.GatewayLimits;
import org.clusterarium.app.servers.NodeSecret.SecretSupplier;
import org.clusterarium.app.servers.ServerGateway;
import org.clusterarium.app.support.Eventually;
import org.clusterarium.app.support.RealCluster;
import org.clusterarium.app.support.RealRedis;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class AgreementStepTest {
    @Test
    void aMovedSlotThatNobodyClaimsGoesToItsNewOwnerAgain() {
        try (RealCluster cluster = RealCluster.start(2, 0);
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.OPERATION)) {
            NodeId target = new NodeId(cluster.send(1, "CLUSTER", "MYID").text().orElseThrow());
            ClusterTopology now = ClusterNodesParser.parse(
                    cluster.send(0, "CLUSTER", "NODES").text().orElseThrow());
            // the old owner has let it go, the new one does not know
            assertThat(cluster.send(0, "CLUSTER", "SETSLOT", "7", "NODE", target.value()))
                    .isEqualTo(NodeReply.Text.of("OK"));
            AgreementStep step = new AgreementStep(
                    context(gateway, new NodeRoutes(now, List.of(), SecretSupplier.NONE)),
                    List.of(),
                    Map.of(target, SlotSet.ofSlots(List.of(7))),
                    Map.of(),
                    new TreeSet<>(),
                    List.of());
            step.begin();
            Eventually.isTrue("the nodes agree", step::isFinished);
            assertThat(step.failure()).isEmpty();
            assertThat(cluster.send(1, "CLUSTER", "NODES").text().orElseThrow()).contains("connected 7 8192-16383");
        }
    }

    /** The one MEET of a repair is lost on nodes that were told to forget the stranger a moment ago. */
    @Test
    void membersMeetAStrangerUntilTheyKnowIt() {
        try (RealCluster cluster = RealCluster.start(2, 0);
                RealRedis stranger = RealRedis.start("--cluster-enabled", "yes");
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.OPERATION)) {
            ClusterTopology now = ClusterNodesParser.parse(
                    cluster.send(0, "CLUSTER", "NODES").text().orElseThrow());
            ClusterNode itself = ClusterNodesParser.parse(
                            gateway.send(stranger.address(), NodeCommand.of("CLUSTER", "NODES"))
                                    .toCompletableFuture()
                                    .join()
                                    .text()
                                    .orElseThrow())
                    .nodes()
                    .get(0);
            PlannedNode planned = new PlannedNode(itself.id(), stranger.address(), "");
            NodeId member = now.nodes().get(0).id();
            AgreementStep step = new AgreementStep(
                    context(gateway, new NodeRoutes(now, List.of(planned), SecretSupplier.NONE)),
                    List.of(),
                    Map.of(),
                    Map.of(member, itself.id()),
                    new TreeSet<>(),
                    List.of());
            step.begin();
            Eventually.isTrue("the nodes agree", step::isFinished);
            assertThat(step.failure()).isEmpty();
            assertThat(cluster.send(1, "CLUSTER", "NODES").text().orElseThrow())
                    .contains(itself.id().value());
        }
    }

    /** Gossip brings a dead node back to whoever had forgotten it long before the others. */
    @Test
    void whoLearnsOfADepartedNodeAgainForgetsItAgain() {
        try (RealCluster cluster = RealCluster.start(3, 1);
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.OPERATION)) {
            NodeId dead = new NodeId(cluster.send(3, "CLUSTER", "MYID").text().orElseThrow());
            ClusterTopology now = ClusterNodesParser.parse(
                    cluster.send(0, "CLUSTER", "NODES").text().orElseThrow());
            cluster.server(3).kill();
            AgreementStep step = new AgreementStep(
                    context(gateway, new NodeRoutes(now, List.of(), SecretSupplier.NONE)),
                    List.of(dead),
                    Map.of(),
                    Map.of(),
                    new TreeSet<>(),
                    List.of(dead));
            step.begin();
            Eventually.isTrue("the nodes agree", step::isFinished);
            assertThat(step.failure()).isEmpty();
            for (int i = 0; i < 3; i++) {
                assertThat(cluster.send(i, "CLUSTER", "NODES").text().orElseThrow())
                        .doesNotContain(dead.value());
            }
        }
    }

    private static StepContext context(ServerGateway gateway, NodeRoutes routes) {
        return new StepContext(
                new OperationContext(gateway.carryingOut(), SecretSupplier.NONE, gateway, Path.of("")),
                routes,
                ServerCapabilities.LEAST,
                RunnerOptions.DEFAULT,
                new Throttle(),
                Runnable::run);
    }
}
