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
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The user has asked to keep the values of the target. */
class KeepTargetTest {
    private static final NodeId SOURCE = new NodeId("a".repeat(NodeId.LENGTH));
    private static final NodeId TARGET = new NodeId("b".repeat(NodeId.LENGTH));
    private static final NodeId SUCCESSOR = new NodeId("c".repeat(NodeId.LENGTH));
    private static final ClusterTopology CLUSTER =
            ClusterNodesParser.parse(SOURCE + " 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-16383\n" + TARGET
                    + " 10.0.0.2:6379@16379 master - 0 0 2 connected\n");
    private static final SlotMove MOVE = new SlotMove(SOURCE, TARGET, SlotSet.ofSlots(List.of(0)));
    private static final Plan PLAN = new Plan(
            Plan.PlanKind.RESHARD, DeploymentIdentity.of(CLUSTER), List.of(), List.of(new PlanStep.MoveSlots(MOVE)));
    private static final OperationState STATE = OperationState.of(Operation.prepare("test", PLAN, CLUSTER, 1));

    @AutoClose
    private final ServerGateway gateway =
            new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);

    @Test
    void aTargetThatHasRestartedNeverWins() {
        assertThat(context(false, afterRestartOf(MOVE.source())).keepsTarget(MOVE))
                .isTrue();
        assertThat(context(false, afterRestartOf(MOVE.target())).keepsTarget(MOVE))
                .isFalse();
    }

    @Test
    void ownCopiesWinOnlyAgainstASuccessorOfTheSource() {
        StepContext context = context(true, STATE);

        assertThat(context.keepsTarget(MOVE)).isFalse();
        assertThat(context.keepsTarget(new SlotMove(SUCCESSOR, MOVE.target(), MOVE.slots())))
                .isTrue();
    }

    private static OperationState afterRestartOf(NodeId master) {
        return STATE.after(
                new OperationEvent.Verified(0, Verification.unverified(CheckResult.CHECK_TARGET_RESTARTED, master)));
    }

    private StepContext context(boolean ownCopies, OperationState state) {
        RunnerOptions options = RunnerOptions.DEFAULT
                .withMove(RunnerOptions.DEFAULT.move().withOwnCopies(ownCopies))
                .withKeepTarget(true);
        OperationContext servers = new OperationContext(gateway.forSteps(), SecretSupplier.NONE, gateway, Path.of(""));
        StepContext context = new StepContext(servers, PLAN, CLUSTER, ServerCapabilities.MINIMAL, options);
        context.follow(state, Runnable::run);
        return context;
    }
}
