package org.clusterarium.views.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.SampleDeployment.HOST01_6381;
import static org.clusterarium.views.SampleDeployment.HOST03_6381;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.junit.jupiter.api.Test;

class MovingSlotsTest {
    private final SampleOperations port = new SampleOperations();
    private final MomentViewModel moment = new MomentViewModel();
    private final OperationsViewModel operations =
            new OperationsViewModel(moment, new SelectionViewModel(), Runnable::run);

    MovingSlotsTest() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START).offering(port)));
    }

    private List<SlotMove> moves(ClusterTopology topology) {
        operations.running().pulse(0);
        return MovingSlots.of(
                moment.snapshot().get().with(topology),
                topology,
                operations.running().shown().get());
    }

    @Test
    void remainingSlotsCountAsMovingUntilTheOperationIsOver() {
        ClusterTopology topology = moment.snapshot().get().topology();
        operations.staged().stageSlots(SlotSet.of(new SlotRange(0, 299)), HOST03_6381);
        operations.apply();
        assertThat(moves(topology)).containsExactly(move(0, 299));

        port.finishSteps(1);
        assertThat(moves(topology)).containsExactly(move(128, 299));

        port.happens(new OperationEvent.Begun(1));
        SlotSet arrived = SlotSet.of(new SlotRange(128, 199));
        assertThat(moves(changed(topology, HOST01_6381, arrived, List.of())))
                .as("of the step under way, the slots that still belong to the source")
                .containsExactly(move(200, 299));

        port.happens(new OperationEvent.Done(1));
        port.finishSteps(1);
        assertThat(moves(topology)).isEmpty();
    }

    @Test
    void noKeysFlowWhileTheOperationWaits() {
        operations.staged().stageSlots(SlotSet.of(new SlotRange(0, 9)), HOST03_6381);
        operations.apply();
        OperationProgress running = port.current().orElseThrow();
        OperationProgress waiting = new OperationProgress(
                running.state(),
                0,
                10,
                Map.of(),
                0,
                0,
                0,
                OptionalLong.empty(),
                running.pace(),
                false,
                false,
                Optional.of(Reason.of(StepObstacle.HIDES_ITS_VIEW, HOST03_6381, "connection refused")),
                Optional.empty());
        DeploymentSnapshot now = moment.snapshot().get();

        assertThat(MovingSlots.of(now, now.topology(), Optional.of(OperationSummary.of(running))))
                .isNotEmpty();
        assertThat(MovingSlots.of(now, now.topology(), Optional.of(OperationSummary.of(waiting))))
                .isEmpty();
        ClusterTopology earlier = now.topology()
                .with(now.topology().nodes().stream()
                        .map(node -> node.id().equals(HOST01_6381) ? node.withSlots(SlotSet.ALL) : node)
                        .toList());
        assertThat(MovingSlots.of(now, earlier, Optional.of(OperationSummary.of(waiting))))
                .as("slots arrive, so another move waits")
                .containsExactly(move(0, 9));
    }

    @Test
    void aSourceThatWaitsForItsTurnSendsNothing() {
        ClusterTopology topology = moment.snapshot().get().topology();
        operations.staged().stageSlots(SlotSet.of(new SlotRange(0, 9), new SlotRange(6_000, 6_009)), HOST03_6381);
        operations.apply();
        port.happens(new OperationEvent.Begun(0));
        assertThat(moves(topology)).containsExactly(move(0, 9));

        port.happens(new OperationEvent.Begun(1));
        assertThat(moves(topology)).hasSize(2);
    }

    @Test
    void openSlotsCountAsMovingOnlyWhileOthersArrive() {
        ClusterTopology topology = moment.snapshot().get().topology();
        topology = changed(
                topology,
                HOST01_6381,
                SlotSet.EMPTY,
                List.of(
                        new OpenSlot(7, OpenSlot.Direction.MIGRATING, HOST03_6381),
                        new OpenSlot(8, OpenSlot.Direction.MIGRATING, HOST03_6381)));
        topology = changed(
                topology,
                HOST03_6381,
                SlotSet.EMPTY,
                List.of(new OpenSlot(7, OpenSlot.Direction.IMPORTING, HOST01_6381)));

        DeploymentSnapshot now = moment.snapshot().get().with(topology);
        assertThat(MovingSlots.of(now, topology, Optional.empty())).as("stuck").isEmpty();
        ClusterTopology earlier = topology.with(topology.nodes().stream()
                .map(node -> node.id().equals(HOST01_6381) ? node.withSlots(SlotSet.ALL) : node)
                .toList());
        assertThat(MovingSlots.of(now, earlier, Optional.empty())).containsExactly(move(7, 8));
    }

    @Test
    void noKeysFlowToADeadTargetAndThenTheyFlowToItsSuccessor() {
        SlotSet slots = SlotSet.of(new SlotRange(0, 299));
        operations.staged().stageSlots(slots, SampleDeployment.HOST02_6381);
        operations.apply();
        operations.running().pulse(0);
        Optional<OperationSummary> running = operations.running().shown().get();
        Timeline past = new SampleDeployment(SampleDeployment.END).timeline();

        DeploymentSnapshot dead = past.snapshotAt(SampleDeployment.FAIL);
        assertThat(MovingSlots.of(dead, dead.topology(), running)).isEmpty();
        DeploymentSnapshot replaced = past.snapshotAt(SampleDeployment.BOOT - 1);
        assertThat(MovingSlots.of(replaced, replaced.topology(), running))
                .containsExactly(new SlotMove(HOST01_6381, SampleDeployment.HOST01_6382, slots));
    }

    @Test
    void aMoveNamesTheSuccessorOfItsTargetUnlessItHadEndedBefore() {
        operations.staged().stageSlots(SlotSet.of(new SlotRange(0, 9)), SampleDeployment.HOST02_6381);
        operations.apply();
        OperationSummary running = OperationSummary.of(port.current().orElseThrow());
        port.finishSteps(1);
        OperationSummary done = OperationSummary.of(port.current().orElseThrow());
        Timeline past = new SampleDeployment(SampleDeployment.END).timeline();
        DeploymentSnapshot replaced = past.snapshotAt(SampleDeployment.BOOT - 1);

        assertThat(done.withSuccessors(running, replaced.topology())
                        .lines()
                        .getFirst()
                        .successors())
                .isEqualTo(Map.of(SampleDeployment.HOST02_6381, SampleDeployment.HOST01_6382));
        assertThat(done.withSuccessors(done, replaced.topology())
                        .lines()
                        .getFirst()
                        .successors())
                .isEmpty();
        assertThat(running.needsLostMaster(past.snapshotAt(SampleDeployment.FAIL)))
                .isTrue();
        assertThat(running.needsLostMaster(replaced)).isFalse();
    }

    private static SlotMove move(int first, int last) {
        return new SlotMove(HOST01_6381, HOST03_6381, SlotSet.of(new SlotRange(first, last)));
    }

    private static ClusterTopology changed(ClusterTopology topology, NodeId id, SlotSet gone, List<OpenSlot> open) {
        return new ClusterTopology(
                Shape.CLUSTER,
                topology.nodes().stream()
                        .map(node -> !node.id().equals(id)
                                ? node
                                : new ClusterNode(
                                        node.id(),
                                        node.address(),
                                        node.hostname(),
                                        node.flags(),
                                        node.masterId(),
                                        node.pingSentMillis(),
                                        node.pongReceivedMillis(),
                                        node.configEpoch(),
                                        node.linkConnected(),
                                        node.slots().minus(gone),
                                        open))
                        .toList());
    }
}
