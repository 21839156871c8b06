package org.clusterarium.views.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.SampleDeployment.HOST01_6381;
import static org.clusterarium.views.SampleDeployment.HOST02_6381;
import static org.clusterarium.views.SampleDeployment.HOST03_6381;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterSettings;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.check.UserLogins;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.wizard.catalog.WizardGate;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.junit.jupiter.api.Test;

class RunningOperationViewModelTest {
    private static final SlotSet SLOTS = SlotSet.of(new SlotRange(0, 299));

    private final SampleOperations port = new SampleOperations();
    private final SampleDeployment sample = new SampleDeployment(SampleDeployment.START).offering(port);
    private final MomentViewModel moment = new MomentViewModel();
    private final OperationsViewModel operations =
            new OperationsViewModel(moment, new SelectionViewModel(), Runnable::run);
    private final RunningOperationViewModel running = operations.running();

    RunningOperationViewModelTest() {
        moment.deployment().set(Optional.of(sample));
        operations.staged().stageSlots(SLOTS, HOST02_6381);
        operations.apply();
    }

    private OperationSummary shown() {
        return running.shown().get().orElseThrow();
    }

    private void happens(OperationEvent... events) {
        port.happens(events);
        running.pulse(0);
    }

    @Test
    void stepsOfOnePairAreOneLineWithItsProgressAndWhatMovesNow() {
        port.finishSteps(1);
        happens(new OperationEvent.Begun(1));

        OperationSummary.Line line = shown().lines().getFirst();
        assertThat(line.what()).isEqualTo(new PlanStep.MoveSlots(new SlotMove(HOST01_6381, HOST02_6381, SLOTS)));
        assertThat(line.done()).isEqualTo(128);
        assertThat(line.all()).isEqualTo(300);
        assertThat(line.status()).isEqualTo(StepStatus.BEGUN);
        assertThat(shown().moving()).isEqualTo(Map.of(HOST02_6381, SlotSet.of(new SlotRange(128, 255))));
        assertThat(shown().fraction()).isBetween(0.42, 0.43);
    }

    @Test
    void pauseResumeCancelAndPaceReachThePort() {
        running.pause();
        running.resume();
        running.setPace(new OperationPace(1_000));
        running.cancel();

        assertThat(port.asked()).endsWith("pause", "resume", "pace 1000", "cancel");
        assertThat(shown().progress().pace().keysPerSecond()).isEqualTo(1_000);
    }

    @Test
    void thereIsNoPaceWhereTheServersMoveSlotsThemselves() {
        assertThat(running.hasPace()).isTrue();

        port.serversMoveSlots();
        running.refresh();
        assertThat(running.hasPace()).isFalse();
        port.finishSteps(1);
        running.refresh();
        assertThat(running.hasPace()).isFalse();
    }

    @Test
    void aLabBeginsAtAPaceThatPeopleCanFollow() {
        assertThat(operations.pace().get().millisFor(5_461 / 3)).isBetween(9_000L, 11_000L);
    }

    @Test
    void aFailedOperationIsNoWorkAndLocksNothing() {
        happens(new OperationEvent.Begun(0), new OperationEvent.Failed(0, Reason.of(StepObstacle.SAID, "BUSYKEY")));
        operations.staged().stageSlots(SlotSet.of(new SlotRange(400, 409)), HOST02_6381);

        assertThat(running.underWay()).isEmpty();
        assertThat(MovingSlots.of(
                        moment.snapshot().get(),
                        ClusterTopology.EMPTY,
                        running.shown().get()))
                .isEmpty();
        assertThat(new WizardGate(moment, Optional::empty, Locale.ENGLISH).obstacle(WizardKind.RESHARD))
                .isEmpty();
        assertThat(operations.obstacleToApply()).isEmpty();
    }

    @Test
    void aFailureIsReportedWithItsReasonAndARollbackEndsItFirst() {
        port.finishSteps(1);
        happens(new OperationEvent.Begun(1), new OperationEvent.Failed(1, Reason.of(StepObstacle.SAID, "BUSYKEY")));
        assertThat(shown().phase()).isEqualTo(OperationPhase.FAILED);
        assertThat(shown().isStopped()).isTrue();
        assertThat(shown().lines().getFirst().reason()).contains(Reason.of(StepObstacle.SAID, "BUSYKEY"));

        moved(SlotSet.of(new SlotRange(0, 127)));
        running.stageUndo();

        assertThat(port.asked()).contains("cancel");
        assertThat(operations.staged().staged().get().orElseThrow().plan().moves())
                .containsExactly(new SlotMove(HOST02_6381, HOST01_6381, SlotSet.of(new SlotRange(0, 127))));
    }

    @Test
    void anUndoReplacesAStagedPlanOnlyOnRequest() {
        port.finishSteps(4);
        running.pulse(0);
        moved(SLOTS);
        StagedPlanViewModel staged = operations.staged();
        staged.stageSlots(SlotSet.of(new SlotRange(300, 309)), HOST02_6381);
        Plan next = staged.staged().get().orElseThrow().plan();

        running.stageUndo();
        staged.answerReplacement(false);
        assertThat(staged.staged().get().orElseThrow().plan()).isEqualTo(next);
        assertThat(shown().canBeUndone()).isTrue();

        running.stageUndo();
        staged.answerReplacement(true);
        assertThat(staged.staged().get().orElseThrow().plan().moves())
                .containsExactly(new SlotMove(HOST02_6381, HOST01_6381, SLOTS));
        assertThat(running.shown().get()).isEmpty();
    }

    @Test
    void anOperationThatEndedCanBeUndoneAndDismissed() {
        port.finishSteps(4);
        running.pulse(0);
        assertThat(shown().phase()).isEqualTo(OperationPhase.DONE);
        assertThat(running.isUnderWay()).isFalse();

        moved(SLOTS);
        running.stageUndo();

        StagedPlan back = operations.staged().staged().get().orElseThrow();
        assertThat(back.plan().kind()).isEqualTo(PlanKind.UNDO);
        assertThat(back.plan().moves()).containsExactly(new SlotMove(HOST02_6381, HOST01_6381, SLOTS));
        assertThat(running.shown().get()).isEmpty();
        running.pulse(1_000_000);
        assertThat(running.shown().get()).isEmpty();
    }

    @Test
    void aRepairThatLeftUnreachableKeysSaysSo() {
        var now = moment.snapshot().get();
        ClusterSurvey seen = SampleOperations.survey(now);
        SlotHoldings holdings = new SlotHoldings(Map.of(3, Map.of(HOST02_6381, 4L)));
        port.showing(
                new ClusterSurvey(seen.timeMicros(), seen.observation(), seen.picture(), holdings, seen.troubles()));
        port.finishSteps(4);
        running.pulse(0);
        assertThat(running.strayKeys().get()).as("no repair").isEmpty();

        startRepair();
        running.refresh();
        assertThat(running.strayKeys().get()).as("not over yet").isEmpty();
        port.hold();
        port.finishSteps(1);
        running.refresh();
        assertThat(running.areKeysUncounted().getValue()).isTrue();
        port.release();
        assertThat(running.areKeysUncounted().getValue()).isFalse();
        assertThat(running.strayKeys().get())
                .containsExactly(new SlotFinding.StrayKeys(HOST02_6381, SlotSet.of(new SlotRange(3, 3)), 4));

        running.dismiss();
        assertThat(running.strayKeys().get()).isEmpty();
    }

    @Test
    void figuresThatRunAreReadTenTimesASecondButAChangeOfStateAtOnce() {
        OperationSummary first = shown();
        running.setPace(new OperationPace(1));
        OperationSummary second = shown();
        assertThat(second).isNotEqualTo(first);
        port.setPace(new OperationPace(2));
        running.pulse(20_000);
        assertThat(shown()).isSameAs(second);
        running.pulse(80_000);
        assertThat(shown()).isNotSameAs(second);
        happens(new OperationEvent.Begun(0));
        assertThat(shown().phase()).isEqualTo(OperationPhase.RUNNING);
    }

    @Test
    void anotherDeploymentHasNoneOfIt() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));

        assertThat(running.shown().get()).isEmpty();
        assertThat(operations.drag().refusalOf(new DragContent.Slots(SLOTS), HOST03_6381))
                .isPresent();
    }

    /** What the servers show from now on. */
    private void moved(SlotSet slots) {
        var before = moment.snapshot().get();
        ClusterTopology after = Projection.after(
                before.topology(),
                port.started().getFirst(),
                java.util.List.of(new PlanStep.MoveSlots(new SlotMove(HOST01_6381, HOST02_6381, slots))));
        port.showing(SampleOperations.survey(before, after));
    }

    @Test
    void aFailedOperationHasNoPaceAndCanBeClosed() {
        happens(new OperationEvent.Begun(0), new OperationEvent.Failed(0, Reason.of(StepObstacle.SAID, "BUSYKEY")));
        assertThat(running.hasPace()).isFalse();

        running.end();
        assertThat(port.asked()).contains("cancel");
        happens(new OperationEvent.Cancel());
        assertThat(running.shown().get()).isEmpty();
    }

    @Test
    void slotsThatArriveAfterTheirStepHasFailedAreCounted() {
        happens(new OperationEvent.Begun(0), new OperationEvent.Failed(0, Reason.of(StepObstacle.SAID, "timeout")));
        ClusterTopology later = Projection.after(
                moment.snapshot().get().topology(),
                port.started().getFirst(),
                List.of(new PlanStep.MoveSlots(
                        new SlotMove(HOST01_6381, HOST02_6381, SlotSet.of(new SlotRange(0, 85))))));

        assertThat(shown().progress().doneSlots()).isZero();
        assertThat(shown().progress().reconciledWith(later).doneSlots()).isEqualTo(86);
    }

    @Test
    void anIrreversibleOperationOffersNoUndo() {
        DeploymentIdentity cluster =
                DeploymentIdentity.of(moment.snapshot().get().topology());
        port.start(
                new Plan(PlanKind.REMOVE_NODE, cluster, List.of(), List.of(new PlanStep.Shutdown(HOST03_6381))),
                OperationPace.FULL);
        port.finishSteps(1);
        running.refresh();

        assertThat(shown().phase()).isEqualTo(OperationPhase.DONE);
        assertThat(shown().canBeUndone()).isFalse();
    }

    @Test
    void aHostIsNotFreeForWorkWhileAMasterIsDown() {
        running.cancel();
        Plan moved = port.started().getFirst();
        PlanStep free = new PlanStep.HandOver("host03", List.of(SampleDeployment.HOST03_6382));
        port.start(new Plan(PlanKind.MAINTENANCE, moved.madeFor(), moved.nodes(), List.of(free)), OperationPace.FULL);
        happens(new OperationEvent.Begun(0));
        assertThat(shown().handOver()).isPresent();
        assertThat(running.isHandOverUnsafe().getValue()).isFalse();

        sample.setNow(SampleDeployment.FAIL);
        moment.pulse(0);

        assertThat(running.isHandOverUnsafe().getValue()).isTrue();
    }

    @Test
    void aRefusedRollbackKeepsTheFailedOperation() {
        happens(new OperationEvent.Begun(0), new OperationEvent.Failed(0, Reason.of(StepObstacle.SAID, "BUSYKEY")));

        running.stageUndo();

        assertThat(operations.staged().problem().get()).isPresent();
        assertThat(port.asked()).doesNotContain("cancel");
    }

    @Test
    void aMoveCanStillBeFinishedIfTheServersForbidItsRollback() {
        Reason why = Reason.of(Leftover.UNDO_REVIVES, HOST01_6381);
        port.refuseRollback(why);
        port.finishSteps(1);
        happens(new OperationEvent.Begun(1), new OperationEvent.Failed(1, Reason.of(StepObstacle.SAID, "BUSYKEY")));
        moved(SlotSet.of(new SlotRange(0, 127)));

        running.stageUndo();

        assertThat(operations.staged().problem().get().orElseThrow().reason()).contains(why);
        assertThat(operations.staged().staged().get()).isEmpty();
        assertThat(port.asked()).doesNotContain("cancel");
    }

    @Test
    void aRefusedUndoCanBeTriedAgain() {
        port.finishSteps(4);
        running.pulse(0);

        running.stageUndo();
        assertThat(operations.staged().problem().get()).isPresent();
        assertThat(shown().canBeUndone()).isTrue();

        moved(SLOTS);
        running.stageUndo();
        assertThat(operations.staged().staged().get()).isPresent();
        assertThat(running.shown().get()).isEmpty();
    }

    @Test
    void aMoveIsNotStalledWhileItsSimulationIsPaused() {
        port.asks(Reason.of(StepObstacle.NOTHING_MOVES));

        simulateAt(0);
        assertThat(shown().progress().awaited()).isEmpty();
        simulateAt(1);
        assertThat(shown().progress().awaited()).isPresent();
    }

    private void simulateAt(double speed) {
        ClassLoader loader = getClass().getClassLoader();
        Object clock = Proxy.newProxyInstance(
                loader, new Class<?>[] {SimulationClock.class}, (proxy, method, arguments) -> speed);
        moment.deployment().set(Optional.of((Deployment) Proxy.newProxyInstance(
                loader,
                new Class<?>[] {Deployment.class},
                (proxy, method, arguments) ->
                        method.getName().equals("clock") ? Optional.of(clock) : method.invoke(sample, arguments))));
        running.refresh();
    }

    @Test
    void aRepairThatLeftHiddenKeysSaysSo() {
        ClusterSurvey seen = SampleOperations.survey(moment.snapshot().get());
        ServerState hiding = ServerState.UNKNOWN.with(new ServerState.Probes(
                0,
                false,
                Set.of(),
                0,
                7,
                Optional.empty(),
                ServerState.ConfigAccess.NOT_FORBIDDEN,
                UserLogins.UNKNOWN,
                ReplicaLogin.UNKNOWN,
                Optional.empty(),
                ClusterSettings.UNKNOWN,
                Optional.empty()));
        ClusterObservation after = new ClusterObservation(
                seen.observation().views(), Map.of(), Map.of(HOST02_6381, hiding), Map.of(), Map.of());
        port.showing(new ClusterSurvey(seen.timeMicros(), after, seen.picture(), SlotHoldings.NONE, seen.troubles()));
        port.finishSteps(4);

        startRepair();
        port.finishSteps(1);
        running.refresh();

        assertThat(running.strayKeys().get()).containsExactly(new SlotFinding.KeysHidden(HOST02_6381, 7));
    }

    private void startRepair() {
        port.start(
                new Plan(
                        PlanKind.FIX,
                        DeploymentIdentity.of(moment.snapshot().get().topology()),
                        List.of(),
                        List.of(new PlanStep.DeleteCopies(
                                HOST02_6381, HOST01_6381, SlotSet.of(new SlotRange(3, 3)), false))),
                OperationPace.FULL);
    }
}
