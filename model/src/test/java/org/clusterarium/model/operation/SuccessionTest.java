package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.plan.BackupPlanner;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SuccessionTest {
    /** Three masters, a replica of each, and nobody else. */
    private static final ClusterTopology CLUSTER = Clusters.fresh(3, 0, 1);

    private static final NodeId SOURCE = id(0);
    private static final NodeId TARGET = id(1);
    private static final SlotMove MOVE =
            new SlotMove(SOURCE, TARGET, CLUSTER.node(SOURCE).orElseThrow().slots());
    private final StagedCluster cluster = new StagedCluster(CLUSTER, List.of());

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aMoveGoesOnWithTheSuccessorOfItsSourceOrTarget(int end) {
        cluster.die(id(end));
        assertThat(afterFailure(MOVE)).contains(new Succession(Optional.empty()));
        cluster.comeBack(id(end));
        assertThat(afterFailure(MOVE)).contains(new Succession(Optional.empty()));
        SlotMove withSuccessor = new SlotMove(end == 0 ? id(3) : SOURCE, end == 1 ? id(4) : TARGET, MOVE.slots());
        assertThat(afterFailure(withSuccessor))
                .as("it failed once more, without a failover")
                .isEmpty();
    }

    @Test
    void aMasterThatIsSilentIsWaitedForWhileAReplicaMayTakeOver() {
        cluster.hang(TARGET);
        assertThat(afterFailure(MOVE)).contains(new Succession(Optional.of(TARGET)));
        cluster.hang(id(4));
        assertThat(afterFailure(MOVE)).as("its replica hangs, too").isEmpty();
    }

    @Test
    void aSpareReplicaSucceedsTheMasterThatItHasMigratedTo() {
        cluster.die(id(4));
        cluster.wander(id(3), TARGET);
        cluster.die(TARGET);
        assertThat(successorOf(TARGET)).contains(id(3));
        assertThat(successorOf(SOURCE)).contains(SOURCE);

        cluster.hang(SOURCE);

        assertThat(successorOf(SOURCE)).as("its former replica has other slots").isEmpty();
    }

    private Optional<NodeId> successorOf(NodeId master) {
        return Successor.of(master, CLUSTER, RecoveryAdvisor.mergeSuspectingSilent(cluster.views()))
                .map(ClusterNode::id);
    }

    @Test
    void aReplicaThatMayNotTakeOverIsNotAwaited() {
        ClusterTopology configured = CLUSTER.with(CLUSTER.nodes().stream()
                .map(node -> node.isReplica() ? Clusters.flagged(node, NodeFlag.NOFAILOVER) : node)
                .toList());
        StagedCluster stubborn = new StagedCluster(configured, List.of());
        stubborn.hang(SOURCE);
        assertThat(Succession.of(failed(), Map.of(0, new PlanStep.MoveSlots(MOVE)), stubborn.views()))
                .isEmpty();
    }

    @Test
    void aFailureWithoutAFailoverEndsTheStep() {
        assertThat(afterFailure(MOVE)).isEmpty();
        cluster.die(id(2));
        assertThat(afterFailure(MOVE)).as("a third master was replaced").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"CLUSTERDOWN The cluster is down, true", "OOM command not allowed, false"})
    void aMoveFromAnotherSourceGoesOnTooIfOnlyTheOutageHasStoppedIt(String error, boolean goesOn) {
        Plan both = new Plan(
                Plan.PlanKind.REBALANCE,
                DeploymentIdentity.of(CLUSTER),
                List.of(),
                List.of(
                        new PlanStep.MoveSlots(MOVE),
                        new PlanStep.MoveSlots(new SlotMove(id(2), TARGET, CLUSTER.slotsOf(id(2))))));
        Operation operation = Operation.prepare("id", both, CLUSTER, 6_000);
        OperationState state = OperationState.of(operation)
                .after(new OperationEvent.Begun(0))
                .after(new OperationEvent.Begun(1))
                .after(new OperationEvent.Failed(0, Reason.of(StepObstacle.SAID, error)))
                .after(new OperationEvent.Failed(1, Reason.of(StepObstacle.SAID, error)));
        Map<Integer, PlanStep> steps =
                Map.of(0, both.steps().get(0), 1, both.steps().get(1));
        assertThat(Succession.of(state, steps, cluster.views())).isEmpty();

        cluster.die(SOURCE);

        assertThat(Succession.of(state, steps, cluster.views()).isPresent()).isEqualTo(goesOn);
    }

    @Test
    void aBackupGoesOnWithTheSuccessorOfAMaster() {
        PlanStep backup = new PlanStep.SaveData(SOURCE, SOURCE);
        cluster.hang(SOURCE);
        assertThat(Succession.of(failed(), Map.of(0, backup), cluster.views()))
                .contains(new Succession(Optional.of(SOURCE)));
        cluster.die(SOURCE);
        assertThat(Succession.of(failed(), Map.of(0, backup), cluster.views()))
                .contains(new Succession(Optional.empty()));
    }

    private Optional<Succession> afterFailure(SlotMove move) {
        return Succession.of(failed(), Map.of(0, new PlanStep.MoveSlots(move)), cluster.views());
    }

    private static OperationState failed() {
        Operation operation = Operation.prepare(
                "id",
                ReshardPlanner.plan(ClusterPicture.of(CLUSTER), new ReshardRequest.Chosen(TARGET, MOVE.slots())),
                CLUSTER,
                6_000);
        return OperationState.of(operation)
                .after(new OperationEvent.Begun(0))
                .after(new OperationEvent.Failed(0, Reason.of(StepObstacle.NO_REPLY, "no answer")));
    }

    @Test
    void aBackupBlamesOneFailoverOnlyOnce() {
        Operation backup = Operation.prepare("id", BackupPlanner.plan(ClusterPicture.of(CLUSTER), false), CLUSTER, 1);
        cluster.die(SOURCE);
        cluster.comeBack(SOURCE);

        PlanStep resumed = RecoveryAdvisor.advise(OperationState.of(backup), cluster.views())
                .steps()
                .getFirst()
                .resumeAs();

        assertThat(Succession.of(failed(), Map.of(0, resumed), cluster.views())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void slotsReturnToADrainedSourceThatFollowsTheSuccessorOfItsTarget(int successor) {
        cluster.carryOut(new PlanStep.MoveSlots(MOVE));
        cluster.carryOut(new PlanStep.Failover(id(successor), TARGET, FailoverMode.ORDERLY));

        Recovery recovery = RecoveryAdvisor.advise(failed(), cluster.views());

        assertThat(successorOf(TARGET)).contains(id(successor));
        assertThat(recovery.irreversible()).isEmpty();
        assertThat(recovery.rollBack().steps()).map(cluster::carryOut).containsOnly(Optional.empty());
        assertThat(cluster.slotsOf(SOURCE)).isEqualTo(MOVE.slots());
    }
}
