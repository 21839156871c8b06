package org.clusterarium.app.engine.operation.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;

class AgreementStepTest {
    @Test
    void anUnclaimedMovedSlotIsAssignedToItsNewOwnerAgain() {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.OPERATION)) {
            NodeId target = new NodeId(cluster.send(1, "CLUSTER", "MYID").text().orElseThrow());
            ClusterTopology now = ClusterNodesParser.parse(
                    cluster.send(0, "CLUSTER", "NODES").text().orElseThrow());
            // the old owner has let it go, the new one does not know
            assertThat(cluster.send(0, "CLUSTER", "SETSLOT", "7", "NODE", target.value()))
                    .isEqualTo(NodeReply.Text.of("OK"));
            RunningStep step = step(
                    gateway,
                    now,
                    List.of(),
                    new PlanStep.MoveSlots(
                            new SlotMove(now.myself().orElseThrow().id(), target, SlotSet.ofSlots(List.of(7)))));
            Await.until("the nodes agree", step::isFinished);
            assertThat(step.failure()).isEmpty();
            assertThat(cluster.send(1, "CLUSTER", "NODES").text().orElseThrow()).contains("connected 7 8192-16383");
        }
    }

    /** The one MEET of a repair is lost on nodes that were told to forget the stranger a moment ago. */
    @Test
    void membersMeetANewNodeUntilTheyKnowIt() {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                RedisProcess stranger = RedisProcess.start("--cluster-enabled", "yes");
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
            RunningStep step = step(gateway, now, List.of(planned), new PlanStep.Meet(member, itself.id()));
            Await.until("the nodes agree", step::isFinished);
            assertThat(step.failure()).isEmpty();
            assertThat(cluster.send(1, "CLUSTER", "NODES").text().orElseThrow())
                    .contains(itself.id().value());
        }
    }

    /** Gossip brings a dead node back to whoever had forgotten it long before the others. */
    @Test
    void aNodeThatLearnsOfARemovedNodeForgetsItAgain() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1);
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.OPERATION)) {
            NodeId dead = new NodeId(cluster.send(3, "CLUSTER", "MYID").text().orElseThrow());
            ClusterTopology now = ClusterNodesParser.parse(
                    cluster.send(0, "CLUSTER", "NODES").text().orElseThrow());
            cluster.server(3).kill();
            RunningStep step = step(gateway, now, List.of(), new PlanStep.Forget(dead, List.of()));
            Await.until("the nodes agree", step::isFinished);
            assertThat(step.failure()).isEmpty();
            for (int i = 0; i < 3; i++) {
                assertThat(cluster.send(i, "CLUSTER", "NODES").text().orElseThrow())
                        .doesNotContain(dead.value());
            }
        }
    }

    /** The wait after a step that the journal calls done. */
    private static RunningStep step(
            ServerGateway gateway, ClusterTopology now, List<PlannedNode> newcomers, PlanStep done) {
        Plan plan = new Plan(PlanKind.RESHARD, DeploymentIdentity.of(now), newcomers, List.of(done));
        OperationContext servers = new OperationContext(gateway.forSteps(), SecretSupplier.NONE, gateway, Path.of(""));
        StepContext context = new StepContext(servers, plan, now, ServerCapabilities.MINIMAL, RunnerOptions.DEFAULT);
        context.follow(
                OperationState.of(Operation.prepare("test", plan, now, 1))
                        .after(new OperationEvent.Begun(0))
                        .after(new OperationEvent.Done(0)),
                Runnable::run);
        return RunningStep.start(context, new AgreementStep(context));
    }
}
