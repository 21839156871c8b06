package org.clusterarium.views.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.SampleDeployment.HOST01_6381;
import static org.clusterarium.views.SampleDeployment.HOST02_6381;
import static org.clusterarium.views.SampleDeployment.HOST03_6381;
import static org.clusterarium.views.SampleDeployment.HOST03_6382;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStaleness;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.moment.MomentViewModel;
import org.junit.jupiter.api.Test;

class StagedPlanViewModelTest {
    private static final SlotSet SOME = SlotSet.of(new SlotRange(100, 199));

    private final SampleOperations port = new SampleOperations();
    private final SampleDeployment sample = new SampleDeployment(SampleDeployment.START).offering(port);
    private final MomentViewModel moment = new MomentViewModel();
    private final StagedPlanViewModel staged = new StagedPlanViewModel(moment, Runnable::run);

    StagedPlanViewModelTest() {
        moment.deployment().set(Optional.of(sample));
    }

    private StagedPlan plan() {
        return staged.staged().get().orElseThrow();
    }

    @Test
    void aPlanWaitsInItsDeploymentWhileAnotherOneIsShown() {
        staged.stageSlots(SOME, HOST02_6381);
        Plan left = plan().plan();

        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START).offering(port)));
        assertThat(staged.staged().get()).isEmpty();

        moment.deployment().set(Optional.of(sample));
        assertThat(plan().plan()).isEqualTo(left);
    }

    @Test
    void aDragSurveysTheClusterOnceAndStagesTheMoveWithItsKeysAndBytes() {
        staged.stageSlots(SOME, HOST02_6381);

        assertThat(plan().plan().moves()).containsExactly(new SlotMove(HOST01_6381, HOST02_6381, SOME));
        assertThat(plan().preview().movedKeys()).hasValue(100 * SampleOperations.KEYS_PER_SLOT);
        assertThat(plan().preview().movedBytes()).hasValue(100 * SampleOperations.BYTES_PER_SLOT);
        assertThat(plan().staleness().differences()).isEmpty();

        staged.stageSlots(SlotSet.of(new SlotRange(6_000, 6_001)), HOST02_6381);
        assertThat(port.asked()).containsExactly("survey []");
    }

    @Test
    void aClusterThatWasFilledSinceTheLastSurveyIsSurveyedAgain() {
        ClusterSurvey full = SampleOperations.survey(moment.snapshot().get());
        Map<NodeId, ServerState> empty = new TreeMap<>(full.picture().facts());
        empty.replaceAll((node, facts) -> ServerState.UNKNOWN);
        ClusterPicture before =
                new ClusterPicture(full.picture().topology(), full.picture().domains(), empty, SlotFigures.UNKNOWN);
        port.showing(
                new ClusterSurvey(full.timeMicros(), full.observation(), before, full.holdings(), full.troubles()));
        staged.stageSlots(SOME, HOST02_6381);
        assertThat(plan().preview().movedKeys()).isEmpty();

        port.showing(full);
        staged.stageSlots(SOME, HOST03_6381);
        assertThat(plan().preview().movedKeys()).hasValue(100 * SampleOperations.KEYS_PER_SLOT);
    }

    @Test
    void aLowerPaceTakesLonger() {
        staged.stageSlots(SOME, HOST02_6381);
        long keys = plan().preview().movedKeys().orElseThrow();

        assertThat(plan().time(OperationPace.FULL)).isEqualTo(plan().preview().time());
        assertThat(plan().time(new OperationPace(1)).maxMillis()).isEqualTo(keys * 1_000);
    }

    @Test
    void measuredKeysAreAddedToThePreviewAndDiscardedWithItsPlan() {
        Risk big = new Risk.BigKey(HOST01_6381, 150, "cart:7", 200_000_000, 4_000, false);
        port.setRisks(List.of(big));
        staged.stageSlots(SOME, HOST02_6381);
        assertThat(plan().preview().risks()).contains(big);

        port.setRisks(List.of());
        staged.stageSlots(SOME, HOST03_6381);
        assertThat(plan().preview().risks()).doesNotContain(big);
        assertThat(plan().preview().keysSeen()).isTrue();
    }

    @Test
    void strayKeysAtTheTargetAreARisk() {
        SlotSet first = SlotSet.ofSlots(List.of(SOME.ranges().getFirst().first()));
        staged.keyScan()
                .setFindings(() -> List.of(
                        new SlotFinding.StrayKeys(HOST02_6381, first.plus(SlotSet.ofSlots(List.of(16_000))), 7)));

        staged.stageSlots(SOME, HOST02_6381);
        assertThat(plan().preview().risks()).contains(new Risk.KeysInTheWay(HOST02_6381, first));

        staged.stageSlots(SOME, HOST03_6381);
        assertThat(plan().preview().risks()).noneMatch(Risk.KeysInTheWay.class::isInstance);
    }

    @Test
    void measuringTheKeysCanBeCancelledAndThePlanStays() {
        staged.stageSlots(SOME, HOST02_6381);
        assertThat(staged.keyScan().running().get()).isFalse();
        port.hold();
        staged.stageSlots(SOME, HOST03_6381);
        assertThat(staged.keyScan().running().get()).isTrue();

        staged.keyScan().stop();
        assertThat(staged.keyScan().running().get()).isFalse();
        assertThat(plan().plan().movedSlots()).isEqualTo(SOME);
        assertThat(plan().preview().keysSeen()).isFalse();
    }

    @Test
    void noRisksIsShownOnlyAfterTheKeysWereMeasured() {
        port.setRisks(List.of());
        staged.stageSlots(SOME, HOST02_6381);
        PlanPreview seen = plan().preview();
        PlanPreview before = PlanPreview.of(plan().plan(), plan().picture(), MoveRates.DEFAULT);

        assertThat(before.keysSeen()).isFalse();
        assertThat(seen.keysSeen()).isTrue();
    }

    @Test
    void dragsMergePairsReplaceWhatTheyContradictAndAreTakenBackOneByOne() {
        staged.stageSlots(SOME, HOST02_6381);
        staged.stageSlots(SlotSet.of(new SlotRange(200, 299)), HOST02_6381);
        staged.stageSlots(SlotSet.of(new SlotRange(150, 249)), HOST03_6381);

        assertThat(plan().plan().moves())
                .containsExactlyInAnyOrder(
                        new SlotMove(
                                HOST01_6381, HOST02_6381, SlotSet.of(new SlotRange(100, 149), new SlotRange(250, 299))),
                        new SlotMove(HOST01_6381, HOST03_6381, SlotSet.of(new SlotRange(150, 249))));
        staged.undo();
        assertThat(plan().plan().movedSlots()).isEqualTo(SlotSet.of(new SlotRange(100, 299)));
        staged.remove(plan().plan().moves().getFirst());
        assertThat(staged.staged().get()).isEmpty();
        staged.undo();
        staged.undo();
        assertThat(plan().plan().movedSlots()).isEqualTo(SOME);
        staged.undo();
        assertThat(staged.staged().get()).isEmpty();
        assertThat(staged.undoable().get()).isFalse();
    }

    @Test
    void aDragDuringASurveyIsStagedAfterwardsAndCanBeCancelled() {
        port.hold();
        staged.stageSlots(SOME, HOST02_6381);
        staged.stageReplica(HOST03_6382, HOST02_6381);
        assertThat(staged.surveying().get()).isTrue();
        assertThat(staged.staged().get()).isEmpty();

        port.release();
        assertThat(staged.surveying().get()).isFalse();
        assertThat(plan().plan().steps()).hasSize(4);

        staged.clear();
        port.hold();
        sample.setNow(SampleDeployment.START + 2 * ClusterChanges.FRESH_MICROS);
        staged.stageSlots(SOME, HOST03_6381);
        staged.clear();
        port.release();
        assertThat(staged.staged().get()).isEmpty();
    }

    @Test
    void aRefusedPlanIsReportedAndKeepsTheStagedOne() {
        staged.stageSlots(SOME, HOST02_6381);
        staged.stageSlots(SOME, HOST03_6382);

        assertThat(staged.problem().get().orElseThrow().kind()).isEqualTo(StagingProblem.Kind.IMPOSSIBLE);
        assertThat(plan().plan().movedSlots()).isEqualTo(SOME);
    }

    @Test
    void aFailedSurveyIsReportedWithItsReason() {
        port.refusing("no node answers");
        staged.stageSlots(SOME, HOST02_6381);

        assertThat(staged.problem().get())
                .contains(new StagingProblem(
                        StagingProblem.Kind.SURVEY_FAILED,
                        Optional.of(Reason.of(StepObstacle.SAID, "no node answers"))));
        assertThat(staged.surveying().get()).isFalse();
    }

    @Test
    void aPlanThatDoesMoreThanMovingSlotsReplacesTheStagedOneOnlyOnRequestAndNothingIsDraggedIntoIt() {
        staged.stageSlots(SOME, HOST02_6381);
        Plan failover = FailoverPlanner.plan(
                plan().picture(), new FailoverRequest(HOST01_6381, Optional.of(HOST03_6382), false));

        staged.stage(failover);
        assertThat(staged.replacement().get().orElseThrow().offered()).isEqualTo(failover);
        staged.answerReplacement(false);
        assertThat(plan().plan().movedSlots()).isEqualTo(SOME);

        staged.stage(failover);
        staged.answerReplacement(true);
        assertThat(staged.replacement().get()).isEmpty();
        assertThat(plan().plan()).isEqualTo(failover);

        staged.stageSlots(SOME, HOST02_6381);
        assertThat(staged.problem().get().orElseThrow().reason()).contains(Reason.of(PlanObstacle.NOT_COMBINABLE));
        assertThat(plan().plan()).isEqualTo(failover);
        staged.undo();
        assertThat(plan().plan().kind()).isEqualTo(PlanKind.RESHARD);
    }

    @Test
    void aClusterThatChangedMakesThePlanStaleUntilItIsPlannedAgain() {
        staged.stageSlots(SlotSet.of(new SlotRange(6_000, 6_099)), HOST03_6381);

        sample.setNow(SampleDeployment.COVERED);
        moment.pulse(0);
        assertThat(plan().staleness().isBlocking()).isTrue();

        port.showing(SampleOperations.survey(moment.snapshot().get()));
        staged.resurvey();
        assertThat(plan().staleness().isBlocking()).isFalse();
        assertThat(plan().plan().moves().getFirst().source()).isEqualTo(SampleDeployment.HOST01_6382);
    }

    @Test
    void anotherDeploymentStartsWithoutAPlan() {
        staged.stageSlots(SOME, HOST02_6381);

        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));
        assertThat(staged.staged().get()).isEmpty();

        staged.stageSlots(SOME, HOST02_6381);
        assertThat(staged.problem().get().orElseThrow().kind()).isEqualTo(StagingProblem.Kind.NO_OPERATIONS);
    }

    @Test
    void aFailoverIsBlockedWhileItsCandidateIsSilent() {
        Timeline past = new SampleDeployment(SampleDeployment.END).timeline();
        DeploymentSnapshot start = past.snapshotAt(SampleDeployment.START);
        ClusterPicture then = SampleOperations.survey(start).picture();
        Plan plan = SampleOperations.failoverTo(SampleDeployment.HOST02_6382);
        PlanStaleness fresh = new PlanStaleness(List.of());

        assertThat(fresh.withPolls(plan, then, start).isBlocking()).isFalse();
        assertThat(fresh.withPolls(plan, then, past.snapshotAt(SampleDeployment.FAIL))
                        .isBlocking())
                .isTrue();
    }

    @Test
    void thePlanOfAFindingIsMadeAgainFromANewSurvey() {
        PlanStager stager = new PlanStager(moment, Locale.ENGLISH, Runnable::run, problem -> {});
        stager.stageIn(staged);
        stager.plan(picture -> FailoverPlanner.plan(
                picture,
                new FailoverPlanner.FailoverRequest(
                        picture.topology().masters().stream()
                                .filter(master -> master.slots().contains(6_000))
                                .findFirst()
                                .orElseThrow()
                                .id(),
                        Optional.empty(),
                        false)));
        sample.setNow(SampleDeployment.END);
        moment.pulse(0);
        port.showing(SampleOperations.survey(moment.snapshot().get()));

        staged.resurvey();

        assertThat(((PlanStep.Failover) plan().plan().steps().getFirst()).master())
                .isEqualTo(SampleDeployment.HOST01_6382);
    }

    @Test
    void aFailureMakesTheSurveyOutdatedAndShowsInAStagedMove() {
        staged.stageSlots(SOME, HOST03_6381);
        DeploymentSnapshot failed =
                new SampleDeployment(SampleDeployment.END).timeline().snapshotAt(SampleDeployment.FAIL);

        assertThat(ClusterChanges.matches(plan().picture(), failed)).isFalse();
        assertThat(plan().seenWith(failed).staleness().differences())
                .contains(new PlanStaleness.Difference(
                        false, Reason.of(PlanObstacle.UNREACHABLE, SampleDeployment.HOST02_6382)));
    }

    @Test
    void aMoveInASplitBrainSaysThatItCannotStart() {
        SlotFinding split = new SlotFinding.SlotsClaimedTwice(List.of(HOST02_6381, HOST03_6381), SOME);
        staged.keyScan().setFindings(() -> List.of(split));

        staged.stageSlots(SOME, HOST02_6381);

        assertThat(plan().preview().risks()).contains(new Risk.MovesBlocked(split));
    }

    @Test
    void aRefusalOfTheServersIsShownBeforeApply() {
        RefusedException refusal =
                new RefusedException(PlanObstacle.KEYS_TOO_NEW, HOST01_6381, "Redis 8.8.0", HOST02_6381, "Redis 6.2.6");
        port.refuseContents(refusal);

        staged.stageSlots(SOME, HOST02_6381);

        assertThat(staged.problem().get().flatMap(StagingProblem::reason)).contains(refusal.reason());
    }
}
