package org.clusterarium.views.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.SampleDeployment.HOST01_6381;
import static org.clusterarium.views.SampleDeployment.HOST03_6381;
import static org.clusterarium.views.SampleDeployment.HOST03_6382;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationsViewModelTest {
    private static final SlotSet SOME = SlotSet.of(new SlotRange(11_000, 11_099));

    private final SampleOperations port = new SampleOperations();
    private final MomentViewModel moment = new MomentViewModel();
    private final OperationsViewModel operations =
            new OperationsViewModel(moment, new SelectionViewModel(), Runnable::run);

    private SampleRemote connect(ConnectionLabel label) {
        SampleRemote remote = new SampleRemote(label).offering(port);
        moment.deployment().set(Optional.of(remote));
        port.showing(SampleOperations.survey(moment.snapshot().get()));
        return remote;
    }

    @Test
    void observingIsEnoughToPlanButNotToApply() {
        SampleRemote remote = connect(ConnectionLabel.DEV);
        operations.staged().stageSlots(SOME, HOST01_6381);
        assertThat(operations.obstacleToPlan()).isEmpty();
        assertThat(operations.obstacleToApply()).contains(Obstacle.OBSERVE);
        operations.apply();
        assertThat(port.started()).isEmpty();

        remote.switchMode(ConnectionMode.OPERATE, "");
        operations.pace().set(new OperationPace(500));
        operations.apply();

        assertThat(port.asked()).endsWith("start RESHARD 500");
        assertThat(operations.staged().staged().get()).isEmpty();
        assertThat(operations.running().isUnderWay()).isTrue();
        operations.staged().stageSlots(SOME, HOST01_6381);
        assertThat(operations.obstacleToApply()).contains(Obstacle.UNDER_WAY);
    }

    @Test
    void productionAsksForItsNameToBeTyped() {
        connect(ConnectionLabel.PROD).switchMode(ConnectionMode.OPERATE, "shop");
        operations.staged().stageSlots(SOME, HOST01_6381);

        operations.apply();
        assertThat(operations.confirmation().get().orElseThrow().production()).isTrue();
        operations.typed().set("shup");
        operations.confirm();
        assertThat(port.started()).isEmpty();
        operations.decline();
        assertThat(operations.confirmation().get()).isEmpty();

        operations.apply();
        operations.typed().set(" shop ");
        operations.confirm();
        assertThat(port.started()).hasSize(1);
    }

    @Test
    void productionStillAsksButNotForANameThatWasJustTyped() {
        connect(ConnectionLabel.PROD).switchMode(ConnectionMode.OPERATE, "shop");
        operations.nameWasTyped();
        operations.staged().stageSlots(SOME, HOST01_6381);

        operations.apply();
        assertThat(port.started()).isEmpty();
        assertThat(operations.canConfirm()).isTrue();

        connect(ConnectionLabel.PROD).switchMode(ConnectionMode.OPERATE, "shop");
        operations.staged().stageSlots(SOME, HOST01_6381);
        operations.apply();
        assertThat(operations.confirmation().get().orElseThrow().needsName())
                .as("for another connection")
                .isTrue();
    }

    @Test
    void aConfirmedMoveWaitsForFreshFigures() {
        connect(ConnectionLabel.PROD).switchMode(ConnectionMode.OPERATE, "shop");
        ClusterSurvey seen = SampleOperations.survey(moment.snapshot().get());
        port.showing(new ClusterSurvey(
                seen.timeMicros() - 60_000_000, seen.observation(), seen.picture(), seen.holdings(), List.of()));
        operations.staged().stageSlots(SOME, HOST01_6381);
        operations.apply();
        operations.typed().set("shop");
        port.hold();

        operations.confirm();

        assertThat(port.started()).isEmpty();
        port.release();
        assertThat(port.started()).hasSize(1);
    }

    @Test
    void anUndoInProductionAsksWithoutTheName() {
        connect(ConnectionLabel.PROD).switchMode(ConnectionMode.OPERATE, "shop");
        operations.staged().stage(setting(PlanKind.UNDO, "hz", "10"));

        operations.apply();
        assertThat(port.started()).isEmpty();
        operations.confirm();

        assertThat(port.started()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"maxmemory, 1, 2, EVICT", "min-replicas-to-write, 8, 9, STOP_WRITES"})
    void aHarmNeedsItsOwnConsentForEachPlan(String option, String first, String second, Harm harm) {
        connect(ConnectionLabel.DEV).switchMode(ConnectionMode.OPERATE, "");
        operations.staged().stage(setting(PlanKind.CONFIGURE, option, first));
        operations.accept(Harm.LOSE_WRITES, true);
        operations.apply();
        assertThat(operations.obstacleToApply()).contains(Obstacle.UNACCEPTED);
        assertThat(operations.confirmation().get()).isEmpty();

        operations.accept(harm, true);
        assertThat(operations.obstacleToApply()).isEmpty();

        operations.staged().stage(setting(PlanKind.CONFIGURE, option, second));
        operations.staged().answerReplacement(true);
        assertThat(operations.obstacleToApply()).contains(Obstacle.UNACCEPTED);
    }

    @Test
    void aHarmThatOnlyTheStartFindsCanBeAccepted() {
        connect(ConnectionLabel.DEV).switchMode(ConnectionMode.OPERATE, "");
        port.neededConsent = Optional.of(new RefusedException(PlanObstacle.MEMORY_UNKNOWN, HOST01_6381));
        operations.staged().stage(setting(PlanKind.CONFIGURE, "timeout", "5"));

        operations.apply();
        assertThat(operations.harms()).containsExactly(Harm.EVICT);
        assertThat(operations.obstacleToApply()).contains(Obstacle.UNACCEPTED);

        operations.accept(Harm.EVICT, true);
        operations.apply();
        assertThat(port.acceptedHarms).containsExactly(Harm.EVICT);
        assertThat(operations.staged().staged().get()).isEmpty();
    }

    private Plan setting(PlanKind kind, String option, String value) {
        DeploymentIdentity cluster =
                DeploymentIdentity.of(moment.snapshot().get().topology());
        return new Plan(kind, cluster, List.of(), List.of(new PlanStep.Configure(HOST01_6381, option, value, "0")));
    }

    @Test
    void aPlanThatMayLoseDataAsksEvenInALab() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START).offering(port)));
        DeploymentIdentity cluster =
                DeploymentIdentity.of(moment.snapshot().get().topology());
        operations
                .staged()
                .stage(new Plan(
                        PlanKind.FIX, cluster, List.of(), List.of(new PlanStep.DeleteSlots(HOST03_6381, SOME))));

        operations.apply();

        assertThat(operations.confirmation().get().orElseThrow().dangers()).isNotEmpty();
        assertThat(port.started()).isEmpty();
    }

    @Test
    void anOperationThatIsNotBegunLeavesThePlanAndSaysWhy() {
        connect(ConnectionLabel.DEV).switchMode(ConnectionMode.OPERATE, "");
        operations.staged().stageReplica(HOST03_6382, HOST03_6381);
        port.refusing("another window is at work");

        operations.apply();

        assertThat(operations.staged().problem().get())
                .contains(new StagingProblem(
                        StagingProblem.Kind.NOT_STARTED,
                        Optional.of(Reason.of(StepObstacle.SAID, "another window is at work"))));
        assertThat(operations.staged().staged().get()).isPresent();
        assertThat(operations.starting().get()).isFalse();
    }

    @Test
    void everyObstacleIsNamed() {
        assertThat(operations.obstacleToPlan()).contains(Obstacle.NO_DEPLOYMENT);
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));
        assertThat(operations.obstacleToPlan()).contains(Obstacle.NO_OPERATIONS);
        connect(ConnectionLabel.DEV);
        assertThat(operations.obstacleToApply()).contains(Obstacle.NOTHING_STAGED);
        moment.seek(SampleDeployment.KILL);
        assertThat(operations.obstacleToPlan()).contains(Obstacle.NOT_LIVE);
    }

    @Test
    void aRefusalNamesANewNodeByItsAddress() {
        connect(ConnectionLabel.DEV);
        operations.staged().stageSlots(SOME, SampleDeployment.HOST01_6381);
        Plan move = operations.staged().staged().get().orElseThrow().plan();
        NodeId newcomer = new NodeId("e".repeat(NodeId.LENGTH));
        List<Plan.PlannedNode> nodes = new ArrayList<>(move.nodes());
        nodes.add(new Plan.PlannedNode(newcomer, NodeAddress.of("10.9.9.9", 7000), "10.9.9.9"));
        operations.staged().clear();
        operations.staged().stage(new Plan(PlanKind.ADD_NODE, move.madeFor(), nodes, move.steps()));
        StripContext context = new StripContext(
                operations,
                moment,
                Messages.of(StripContext.class, "Operation", Locale.ENGLISH),
                () -> {},
                plan -> Optional.empty(),
                plan -> Optional.empty());
        Reason why = Reason.of(StepObstacle.NOT_PROMOTED, newcomer);

        assertThat(context.describe(new StagingProblem(StagingProblem.Kind.NOT_STARTED, Optional.of(why))))
                .contains("10.9.9.9:7000");
    }
}
