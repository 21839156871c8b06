package org.clusterarium.app.engine.operation.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;

class DeleteSlotsStepTest {
    @Test
    void aSlotWithKeysInAnotherDatabaseKeepsItsOwner() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.VALKEY_9, 2, 0, "--cluster-databases", "3");
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.OPERATION)) {
            ClusterTopology now = ClusterNodesParser.parse(
                    cluster.send(0, "CLUSTER", "NODES").text().orElseThrow());
            NodeId owner = new NodeId(cluster.send(0, "CLUSTER", "MYID").text().orElseThrow());
            int slot = HashSlot.of("bar".getBytes(StandardCharsets.US_ASCII));
            cluster.send(0, "SELECT", "2");
            assertThat(cluster.send(0, "SET", "bar", "1")).isEqualTo(NodeReply.Text.of("OK"));

            RunningStep full = step(gateway, now, owner, slot);
            RunningStep empty = step(gateway, now, owner, slot + 1);

            assertThat(full.failure()).isPresent();
            assertThat(empty.failure()).isEmpty();
            assertThat(cluster.send(0, "CLUSTER", "NODES").text().orElseThrow())
                    .contains("connected 0-" + slot + " " + (slot + 2) + "-8191");
        }
    }

    private static RunningStep step(ServerGateway gateway, ClusterTopology now, NodeId owner, int slot) {
        PlanStep.DeleteSlots planned = new PlanStep.DeleteSlots(owner, SlotSet.ofSlots(List.of(slot)));
        Plan plan = new Plan(PlanKind.UNDO, DeploymentIdentity.of(now), List.of(), List.of(planned));
        OperationContext servers = new OperationContext(gateway.forSteps(), SecretSupplier.NONE, gateway, Path.of(""));
        RunningStep step = RunningStep.start(
                StepContext.ask(servers, plan, now, RunnerOptions.DEFAULT), new DeleteSlotsStep(planned));
        Await.until("the step ends", step::isFinished);
        return step;
    }
}
