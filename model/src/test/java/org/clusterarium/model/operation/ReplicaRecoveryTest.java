package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stopped operations that move or remove replica 3. Masters 0, 1 and 2 have the replicas 3, 4 and 5. */
class ReplicaRecoveryTest {
    private static final ClusterTopology BEFORE = Clusters.fresh(3, 0, 1);
    private static final Plan MOVE =
            plan(PlanKind.REPLICATE, new PlanStep.Replicate(id(3), id(1)), new PlanStep.AwaitReplica(id(3), id(1)));
    private static final Plan REMOVAL = plan(
            PlanKind.REMOVE_NODE,
            new PlanStep.Forget(id(3), List.of(id(0), id(1), id(2), id(4), id(5))),
            new PlanStep.Reset(id(3), false));
    private static final ClusterTopology SYNCING = noFailover(Projection.after(BEFORE, MOVE), 3);
    private static final ClusterTopology FORGOTTEN = BEFORE.with(
            BEFORE.nodes().stream().filter(node -> !node.id().equals(id(3))).toList());

    @Test
    void theBlockNeedsAnotherCandidateAndLeavesTheUsersSettingAlone() {
        assertThat(ReplicatePlanner.blocksFailover(id(3), MOVE, BEFORE)).isTrue();
        assertThat(ReplicatePlanner.blocksFailover(id(3), MOVE, noFailover(BEFORE, 4)))
                .isFalse();
        assertThat(ReplicatePlanner.blocksFailover(id(3), MOVE, noFailover(BEFORE, 3)))
                .isFalse();
        assertThat(ReplicatePlanner.blocksFailover(id(3), MOVE, Projection.after(BEFORE, MOVE)))
                .isFalse();
    }

    @Test
    void theFirstReplicaToArriveIsACandidateForTheSecond() {
        Plan both =
                plan(PlanKind.REPLICATE, new PlanStep.Replicate(id(5), id(1))).after(MOVE);

        assertThat(ReplicatePlanner.blocksFailover(id(3), both, noFailover(BEFORE, 4)))
                .isFalse();
        assertThat(ReplicatePlanner.blocksFailover(id(5), both, noFailover(BEFORE, 4)))
                .isTrue();
    }

    @Test
    void aRecoveryReleasesThePinsThatACrashHasLeft() {
        Plan drain =
                plan(PlanKind.RESHARD, new PlanStep.MoveSlots(new Plan.SlotMove(id(0), id(1), BEFORE.slotsOf(id(0)))));
        OperationState crashed = after(0, drain, BEFORE)
                .after(new OperationEvent.Pinned(id(0), true))
                .after(new OperationEvent.Pinned(id(3), true))
                .after(new OperationEvent.Pinned(id(0), false));

        Recovery recovery = RecoveryAdvisor.advise(crashed, views(BEFORE, 0, 1, 2, 3, 4, 5));

        assertThat(recovery.left()).containsExactly(Reason.of(Leftover.STILL_PINNED, id(3)));
        assertThat(recovery.preparation())
                .containsExactly(new PlanStep.Configure(id(3), RolePin.SETTING, "yes", "no", false, false))
                .isEqualTo(recovery.rollBack().steps());
        assertThat(RecoveryAdvisor.advise(crashed, views(BEFORE, 0, 1, 2, 4, 5)).preparation())
                .as("a silent node must not hold up the recovery")
                .isEmpty();
    }

    @Test
    void aWaitForASyncSaysNothingOfTheSpeedOfSlots() {
        Plan slots = plan(
                PlanKind.RESHARD,
                new PlanStep.MoveSlots(new Plan.SlotMove(id(0), id(1), SlotSet.of(new SlotRange(7, 7)))));

        assertThat(List.of(after(1, slots, BEFORE), after(3, MOVE.after(slots), BEFORE)))
                .map(done -> new OperationProgress(done, 1, 1, 0, 900, OptionalLong.empty(), OperationPace.FULL, false)
                        .showsFullSpeed())
                .containsExactly(true, false);
    }

    @Test
    void onlyAStopDuringTheSyncWarnsOfTheBlock() {
        assertThat(FailoverBlock.warnings(after(0, MOVE, BEFORE))).isEmpty();
        assertThat(FailoverBlock.warnings(after(1, MOVE, BEFORE))).hasSize(1);
        assertThat(FailoverBlock.warnings(after(2, MOVE, BEFORE))).isEmpty();
    }

    @Test
    void aRollbackLiftsTheBlockAfterTheSync() {
        Recovery recovery = RecoveryAdvisor.advise(after(1, MOVE, BEFORE), views(SYNCING, 0, 1, 2, 3, 4, 5));

        assertThat(recovery.left()).extracting(Reason::what).containsExactly(Leftover.STILL_NO_FAILOVER);
        assertThat(recovery.rollBack().steps())
                .containsExactly(
                        new PlanStep.Replicate(id(3), id(0)),
                        new PlanStep.AwaitReplica(id(3), id(0)),
                        FailoverBlock.liftStep(id(3)));
        assertThat(FailoverBlock.warnings(after(2, recovery.rollBack(), SYNCING)))
                .hasSize(1);
        assertThat(FailoverBlock.warnings(after(3, recovery.rollBack(), SYNCING)))
                .isEmpty();
        assertThat(RecoveryAdvisor.advise(after(3, recovery.rollBack(), SYNCING), views(BEFORE, 0, 1, 2, 3, 4, 5))
                        .rollBack()
                        .steps())
                .as("the undo of the rollback")
                .isEqualTo(MOVE.steps());
    }

    @Test
    void aReplicaThatHasGoneToAnotherShardLeavesTheResumptionUnverified() {
        ClusterTopology migrated = Clusters.change(BEFORE, id(3), node -> node.asReplicaOf(id(2)));
        ClusterTopology failedOver = Projection.after(
                SYNCING, plan(PlanKind.FAILOVER, new PlanStep.Failover(id(4), id(1), FailoverMode.ORDERLY)));

        assertThat(doubtsOfTheWait(migrated)).containsExactly(Reason.of(Drift.REPLICA_GONE, id(3), id(1)));
        assertThat(doubtsOfTheWait(failedOver)).isEmpty();
        assertThat(doubtsOfTheWait(SYNCING)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aSuccessorFromAnotherShardLeavesAMoveUnverified(int dead) {
        assertThat(doubtsOfTheMove(dead, 5)).containsExactly(Reason.of(CheckResult.FOREIGN_SUCCESSOR, id(5), id(dead)));
    }

    @Test
    void aReplacedSourceLeavesAMoveUnverified() {
        assertThat(doubtsOfTheMove(0, 3)).containsExactly(Reason.of(CheckResult.SOURCE_REPLACED, id(3), id(0)));
        assertThat(doubtsOfTheMove(1, 4))
                .as("the checks of the moved keys judge a new target")
                .isEmpty();
    }

    @Test
    void anInterruptedFailoverWhoseMasterHasFailedIsNotVerified() {
        Plan failover = plan(PlanKind.FAILOVER, new PlanStep.Failover(id(4), id(1), FailoverMode.ORDERLY));
        OperationState begun = after(0, failover, BEFORE).after(new OperationEvent.Begun(0));
        ClusterTopology swapped = Projection.after(BEFORE, failover);
        ClusterTopology failed = Clusters.failed(swapped, id(1));

        assertThat(RecoveryAdvisor.advise(begun, views(failed, 0, 2, 4))
                        .steps()
                        .getFirst()
                        .doubts(BEFORE, failed))
                .containsExactly(Reason.of(CheckResult.FAILED_IN_HANDOVER, id(1)));
        assertThat(RecoveryAdvisor.advise(begun, views(swapped, 0, 1, 2, 4))
                        .steps()
                        .getFirst()
                        .doubts(BEFORE, swapped))
                .isEmpty();
    }

    /** The doubts about a move from master 0 to master 1, after a replica has replaced one of them. */
    private static List<Reason> doubtsOfTheMove(int dead, int successor) {
        Plan move =
                plan(PlanKind.RESHARD, new PlanStep.MoveSlots(new SlotMove(id(0), id(1), SlotSet.ofSlots(List.of(0)))));
        ClusterTopology promoted =
                Clusters.change(BEFORE, id(successor), node -> node.asMaster(BEFORE.slotsOf(id(dead))));
        ClusterTopology now =
                Clusters.failed(Clusters.change(promoted, id(dead), node -> node.asMaster(SlotSet.EMPTY)), id(dead));
        return RecoveryAdvisor.advise(after(0, move, BEFORE), views(now, 1 - dead, 2, successor))
                .steps()
                .getFirst()
                .doubts(BEFORE, now);
    }

    private static List<Reason> doubtsOfTheWait(ClusterTopology now) {
        return RecoveryAdvisor.advise(after(1, MOVE, BEFORE), views(now, 0, 1, 2, 3, 4, 5))
                .steps()
                .getLast()
                .doubts(BEFORE, now);
    }

    @Test
    void slotsAtAThirdMasterMakeTheRollbackIncomplete() {
        SlotSet taken = SlotSet.of(new SlotRange(0, 4));
        Plan move = plan(PlanKind.RESHARD, moveOf(0, 1, SlotSet.of(new SlotRange(0, 9))));
        ClusterTopology now =
                Projection.after(Projection.after(BEFORE, move), plan(PlanKind.RESHARD, moveOf(1, 2, taken)));

        Recovery recovery = RecoveryAdvisor.advise(after(1, move, BEFORE), views(now, 0, 1, 2));

        assertThat(recovery.rollBack().steps()).containsExactly(moveOf(1, 0, SlotSet.of(new SlotRange(5, 9))));
        assertThat(recovery.irreversible()).containsExactly(moveOf(2, 0, taken));
        assertThat(recovery.incompleteness(after(1, move, BEFORE))).contains(Reason.of(Leftover.UNDONE_IN_PART, 1L));
    }

    @Test
    void aPausedMoveToASilentTargetIsNotTakenForUntouched() {
        SlotSet moved = SlotSet.of(new SlotRange(0, 4));
        OperationState paused = after(0, plan(PlanKind.RESHARD, moveOf(0, 1, SlotSet.of(new SlotRange(0, 9)))), BEFORE)
                .after(new OperationEvent.Begun(0))
                .after(new OperationEvent.Stopped(0));
        ClusterTopology now = Projection.after(BEFORE, plan(PlanKind.RESHARD, moveOf(0, 1, moved)));

        assertThat(RecoveryAdvisor.advise(paused, views(now, 0, 2)).left())
                .containsExactly(Reason.of(Leftover.MAY_BE_HALF_MOVED, id(1), moved));
    }

    private static PlanStep moveOf(int source, int target, SlotSet slots) {
        return new PlanStep.MoveSlots(new SlotMove(id(source), id(target), slots));
    }

    @Test
    void aRollbackToADeadMasterIsRefused() {
        List<NodeView> views = views(SYNCING, 1, 2, 3, 4, 5);

        assertThatThrownBy(() -> Rollbacks.reversed(RecoveryAdvisor.advise(after(1, MOVE, BEFORE), views), views))
                .hasMessageContaining("cannot be undone now");
    }

    @Test
    void aForgottenReplicaOfADeadMasterNeedsNoReset() {
        Recovery recovery = RecoveryAdvisor.advise(after(1, REMOVAL, BEFORE), views(FORGOTTEN, 1, 2, 4, 5));

        assertThat(recovery.left()).extracting(Reason::what).containsExactly(Leftover.FORGOTTEN_COPY);
        assertThat(recovery.rollBack().steps()).isEmpty();
    }

    @Test
    void aPausedRemovalThatSomeNodesShowIsHalfDone() {
        List<NodeView> views = List.of(new NodeView(id(0), FORGOTTEN), new NodeView(id(1), BEFORE));

        assertThat(RecoveryAdvisor.advise(after(0, REMOVAL, BEFORE), views).left())
                .extracting(Reason::what)
                .containsExactly(Leftover.HALF_FORGOTTEN);
        assertThat(RecoveryAdvisor.advise(after(0, REMOVAL, BEFORE), views(BEFORE, 0, 1))
                        .left())
                .isEmpty();
    }

    @Test
    void aFailoverThatHasLeftNoMasterIsNotRolledBackInSilence() {
        Recovery recovery = killedDuring(new PlanStep.Failover(id(3), id(0), FailoverMode.ORDERLY), true, false);

        assertThat(recovery.left()).containsExactly(Reason.of(StepObstacle.STEPPED_DOWN, id(0)));
        assertThatThrownBy(recovery::requireRollBack).hasMessageContaining("REPLICAOF NO ONE");
    }

    @Test
    void onlyAPersonChoosesBetweenTwoMastersWithoutSentinels() {
        Recovery recovery = killedDuring(new PlanStep.Failover(id(3), id(0), FailoverMode.ORDERLY), false, true);

        Reason twoMasters = Reason.of(Leftover.TWO_MASTERS, id(0), id(3));
        assertThat(recovery.left()).containsExactly(twoMasters);
        assertThat(recovery.steps().getFirst().reason()).contains(twoMasters);
        assertThatThrownBy(recovery::requireRollBack).hasMessageContaining("both masters");
    }

    @Test
    void theServerThatAnInterruptedFailoverHasCutOffIsAskedToo() {
        ClusterNode master = BEFORE.node(id(0)).orElseThrow();
        ClusterNode replica = BEFORE.node(id(3)).orElseThrow();
        ClusterTopology pair = new ClusterTopology(Shape.REPLICATION, List.of(master, replica));
        ClusterTopology alone = pair.with(List.of(master));
        OperationState planned =
                after(0, plan(PlanKind.FAILOVER, new PlanStep.Failover(id(3), id(0), FailoverMode.ORDERLY)), pair);
        OperationState begun = planned.after(new OperationEvent.Begun(0));

        assertThat(RecoveryAdvisor.unlistedServers(begun, alone)).containsExactly(replica.address());
        assertThat(RecoveryAdvisor.unlistedServers(begun, pair)).isEmpty();
        assertThat(RecoveryAdvisor.unlistedServers(planned, alone)).isEmpty();
    }

    @Test
    void anInterruptedRestoreHasLeftSomeOfItsKeys() {
        Plan restore = plan(PlanKind.RESTORE, new PlanStep.RestoreData("/backup", 5, false, Optional.empty()));

        assertThat(RecoveryAdvisor.advise(after(0, restore, BEFORE), views(BEFORE, 0, 1))
                        .left())
                .containsExactly(Reason.of(CopyObstacle.KEYS_IN_PART));
    }

    @Test
    void theSentinelsGoOnWithTheFailoverOfAKilledProgram() {
        PlanStep failover =
                new SentinelStep.FailOver("shop", id(3), id(0), FailoverMode.ORDERLY, 100, false, List.of());

        assertThat(killedDuring(failover, false, false).left()).isEmpty();

        Recovery twoMasters = killedDuring(failover, false, true);
        assertThat(twoMasters.left()).containsExactly(Reason.of(CheckResult.WRITES_NOT_PAUSED, id(0)));
        assertThat(twoMasters.irreversible()).containsExactly(failover);

        assertThat(killedDuring(failover, true, true).rollBack().steps())
                .contains(new SentinelStep.FailOver("shop", id(0), id(3), FailoverMode.ORDERLY, 100, false, List.of()));
    }

    /** The recovery of a failover from server 0 to its replica 3, outside a cluster. */
    private static Recovery killedDuring(PlanStep failover, boolean isDemoted, boolean isPromoted) {
        ClusterNode master = BEFORE.node(id(0)).orElseThrow();
        ClusterNode replica = BEFORE.node(id(3)).orElseThrow();
        ClusterTopology before = new ClusterTopology(Shape.REPLICATION, List.of(master, replica));
        ClusterTopology now = before.with(List.of(
                isDemoted ? master.asReplicaOf(id(3)) : master,
                isPromoted ? replica.asMaster(SlotSet.EMPTY) : replica));
        return RecoveryAdvisor.advise(
                after(0, plan(PlanKind.FAILOVER, failover), before).after(new OperationEvent.Begun(0)),
                views(now, 0, 3));
    }

    private static Plan plan(PlanKind kind, PlanStep... steps) {
        return new Plan(kind, DeploymentIdentity.of(BEFORE), List.of(), List.of(steps));
    }

    private static OperationState after(int steps, Plan plan, ClusterTopology before) {
        OperationState state = OperationState.of(Operation.prepare("stopped", plan, before, 100));
        for (int step = 0; step < steps; step++) {
            state = state.after(new OperationEvent.Begun(step)).after(new OperationEvent.Done(step));
        }
        return state;
    }

    private static ClusterTopology noFailover(ClusterTopology cluster, int replica) {
        return Clusters.change(cluster, id(replica), node -> Clusters.flagged(node, NodeFlag.NOFAILOVER));
    }

    private static List<NodeView> views(ClusterTopology cluster, int... observers) {
        return IntStream.of(observers)
                .mapToObj(node -> new NodeView(id(node), cluster))
                .toList();
    }
}
