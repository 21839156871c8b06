package org.clusterarium.views.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.SampleDeployment.HOST02_6381;
import static org.clusterarium.views.SampleDeployment.HOST03_6382;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Finding.Severity;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.health.Monitor;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanDraft;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.doctor.DoctorReport.Condition;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.ReplyLatencies;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class DoctorViewModelTest {
    private static final long FRAME = 16_667;

    private final SampleOperations port = new SampleOperations();
    private final SampleDeployment sample = new SampleDeployment(SampleDeployment.START).offering(port);
    private final MomentViewModel moment = new MomentViewModel();
    private Optional<OperationState> underWay = Optional.empty();
    private final HealthViewModel health =
            new HealthViewModel(moment, new ReplyLatencies(moment), () -> underWay, Optional::empty, Runnable::run);
    private final DoctorViewModel doctor = new DoctorViewModel(
            health, moment, Messages.of(DoctorView.class, "Doctor", Locale.ENGLISH), ZoneId.of("UTC"));

    private DoctorReport report() {
        return doctor.state().get().report().orElseThrow();
    }

    private void watch(SampleDeployment deployment) {
        moment.deployment().set(Optional.of(deployment));
        pulse(FRAME);
    }

    private void pulse(long elapsedMicros) {
        doctor.pulse();
        health.pulse(elapsedMicros);
        doctor.pulse();
    }

    @Test
    void aHealthyClusterIsCalledHealthyAndUncheckedAreasAreNot() {
        watch(sample);

        assertThat(report().cards()).isEmpty();
        assertThat(report().isRepairable()).isFalse();
        assertThat(report().areas())
                .filteredOn(line -> line.area() == Area.SLOTS)
                .singleElement()
                .satisfies(line -> assertThat(line.condition()).isEqualTo(Condition.FINE))
                .satisfies(line -> assertThat(line.text()).contains("16,384"));
        assertThat(report().areas())
                .filteredOn(line -> line.area() == Area.CONFIGURATION)
                .singleElement()
                .satisfies(line -> assertThat(line.condition()).isEqualTo(Condition.UNSEEN));
        pulse(10 * Monitor.MIN_PAUSE_MICROS);
        assertThat(port.asked()).as("nothing has changed since").containsExactly("survey []");

        doctor.examine();
        assertThat(port.asked()).as("keys are counted on request only").endsWith("survey [KEYS]");
    }

    @Test
    void aMasterWithoutReplicaLeadsToTheWizardThatAddsOne() {
        health.setOnAction(action -> {});
        sample.setNow(SampleDeployment.COVERED + 2_000_000);
        port.showing(SampleOperations.survey(sample.timeline().snapshotAt(sample.nowMicros())));
        watch(sample);

        assertThat(report().cards())
                .filteredOn(card -> card.what().contains("no replica"))
                .isNotEmpty()
                .allSatisfy(card -> assertThat(card.action().orElseThrow())
                        .isInstanceOfSatisfying(
                                FindingAction.Wizard.class,
                                wizard -> assertThat(wizard.kind()).isEqualTo(WizardKind.ADD_NODE)));
    }

    @Test
    void hiddenSettingsAreNotCalledEqual() {
        ClusterSurvey seen = SampleOperations.survey(sample.timeline().snapshotAt(sample.nowMicros()));
        ClusterObservation told = seen.observation();
        Map<NodeId, Long> epochs = new TreeMap<>();
        Map<NodeId, Map<String, String>> settings = new TreeMap<>();
        told.views().forEach(view -> {
            epochs.put(view.observer(), 6L);
            settings.put(view.observer(), Map.of());
        });
        port.showing(new ClusterSurvey(
                seen.timeMicros(),
                new ClusterObservation(told.views(), told.domains(), told.facts(), epochs, settings),
                seen.picture(),
                seen.holdings(),
                seen.troubles()));
        watch(sample);

        assertThat(report().areas())
                .filteredOn(line -> line.area() == Area.CONFIGURATION)
                .singleElement()
                .satisfies(line -> assertThat(line.condition()).isEqualTo(Condition.UNSEEN))
                .satisfies(line -> assertThat(line.text()).contains("refused CONFIG GET"));
    }

    @Test
    void aReplicaThatDoesNotAnswerIsNotCalledUpToDate() {
        port.showing(Damage.silentReplica());
        watch(sample);

        assertThat(report().areas())
                .filteredOn(line -> line.area() == Area.REPLICATION)
                .singleElement()
                .isEqualTo(new DoctorReport.AreaLine(
                        Area.REPLICATION, Condition.WARNING, "Replication", "1 of 3 replicas did not answer."));
    }

    @Test
    void nodesAreAskedAgainWhenTheirViewsChangedButNotTooOften() {
        watch(sample);
        sample.setNow(SampleDeployment.FAIL);
        moment.pulse(0);
        pulse(FRAME);
        assertThat(port.asked()).hasSize(1);
        pulse(Monitor.MIN_PAUSE_MICROS);
        assertThat(port.asked()).hasSize(2);
    }

    /** The Sentinels agree a second after a failover, and no view of a server changes with that. */
    @Test
    void whileSomethingIsWrongTheServersAreAskedAgain() {
        watch(sample);
        pulse(2 * Monitor.TROUBLE_PAUSE_MICROS);
        assertThat(port.asked()).as("all is well").hasSize(1);

        sample.setNow(SampleDeployment.FAIL);
        moment.pulse(0);
        pulse(Monitor.MIN_PAUSE_MICROS);
        assertThat(port.asked()).hasSize(2);
        pulse(Monitor.TROUBLE_PAUSE_MICROS);
        assertThat(port.asked()).hasSize(3);
    }

    @Test
    void aHoleIsAnErrorWhoseRepairIsStagedWithItsSurvey() {
        ClusterSurvey damaged = Damage.hole();
        List<Plan> staged = new ArrayList<>();
        doctor.setOnPlan((plan, survey) -> {
            staged.add(plan);
            assertThat(survey).isSameAs(damaged);
        });
        port.showing(damaged);
        sample.setTimeline(Damage.polledHole());
        watch(sample);

        assertThat(report().cards().getFirst().severity()).isEqualTo(Severity.ERROR);
        assertThat(report().cards().getFirst().what()).startsWith("No master owns 101 slots (100-200)");
        assertThat(report().cards().getFirst().isRepairable()).isTrue();
        assertThat(report().cards().getFirst().slot()).hasValue(100);
        doctor.planFix();
        assertThat(staged)
                .singleElement()
                .satisfies(plan -> assertThat(plan.kind()).isEqualTo(PlanKind.FIX));
    }

    @Test
    void slotsThatAreOpenBetweenTheSameNodesAreOneFinding() {
        port.showing(Damage.manyOpenSlots());
        watch(sample);

        assertThat(report().cards())
                .singleElement()
                .satisfies(card -> assertThat(card.what()).contains("500 slots", "0-499"))
                .satisfies(card -> assertThat(card.isRepairable()).isTrue());
    }

    @Test
    void aRunningOperationIsNoDamageUntilItHasEnded() {
        Plan move = PlanDraft.EMPTY
                .withSlots(HOST02_6381, SlotSet.of(new SlotRange(0, 499)))
                .plan(whole().picture());
        begin(move);
        port.showing(Damage.manyOpenSlots());
        watch(sample);
        assertThat(report().cards()).isEmpty();
        assertThat(report().isRepairable()).isFalse();
        assertThat(report().areas())
                .filteredOn(line -> line.condition() == Condition.UNSEEN)
                .extracting(DoctorReport.AreaLine::area)
                .as("nobody says that no slot is being moved")
                .contains(Area.SLOTS);

        underWay = Optional.empty();
        pulse(FRAME);
        assertThat(report().cards()).hasSize(1);
        assertThat(report().isRepairable()).isTrue();
    }

    @Test
    void nodesThatAPersonWorksOnAreNoDamageButOthersAre() {
        begin(MaintenancePlanner.nodeByNode(whole().picture(), List.of("host02"), false));
        NodeId replica = underWay.orElseThrow().steps(StepStatus.BEGUN).stream()
                .flatMap(step -> step.step() instanceof PlanStep.HandOver free ? free.nodes().stream() : Stream.empty())
                .findFirst()
                .orElseThrow();
        port.showing(Damage.without(replica));
        watch(sample);
        assertThat(report().cards()).isEmpty();

        underWay = underWay.map(state -> state.after(new OperationEvent.Done(0)).after(new OperationEvent.Begun(1)));
        assertThat(underWay.orElseThrow().steps(StepStatus.BEGUN))
                .singleElement()
                .satisfies(step -> assertThat(step.step()).isInstanceOf(PlanStep.VerifyRestart.class));
        doctor.examine();
        assertThat(report().cards()).as("it is on its way back").isEmpty();

        port.showing(Damage.without(HOST03_6382));
        doctor.examine();
        assertThat(report().cards()).extracting(DoctorReport.Card::what).contains("host03:6382 could not be asked");
    }

    private ClusterSurvey whole() {
        return SampleOperations.survey(sample.timeline().snapshotAt(SampleDeployment.START));
    }

    private void begin(Plan plan) {
        OperationState state = OperationState.of(
                Operation.prepare("one", plan, whole().picture().topology(), 500));
        underWay = Optional.of(state.after(new OperationEvent.Begun(0)));
    }

    @Test
    void aSurveyThatFailsIsReportedAndTheOlderReportStays() {
        watch(sample);
        port.refusing("nobody answers");
        doctor.examine();

        assertThat(doctor.state().get().failure().map(Reason::text)).hasValue("nobody answers");
        assertThat(doctor.state().get().report()).isPresent();
        port.agreeing();
        doctor.examine();
        assertThat(doctor.state().get().failure()).isEmpty();
    }

    @Test
    void thePastIsJudgedAsSoonAsItIsShown() {
        watch(new SampleDeployment(SampleDeployment.END));
        moment.seek(SampleDeployment.FAIL + 2_000);
        pulse(FRAME);
        assertThat(report().state()).isEqualTo(HealthState.OUTAGE);
        moment.seek(SampleDeployment.START);
        pulse(FRAME);
        assertThat(report().cards()).isEmpty();
    }

    @Test
    void anAcceptedRiskIsANoteUntilItIsTakenBack() {
        port.showing(Damage.manyOpenSlots());
        watch(sample);
        assertThat(report().state()).isEqualTo(HealthState.AT_RISK);
        String kind = report().cards().getFirst().risk().orElseThrow();

        doctor.accept(kind, "a test system");

        assertThat(report().state()).isEqualTo(HealthState.HEALTHY);
        assertThat(report().cards()).isEmpty();
        assertThat(report().accepted())
                .singleElement()
                .satisfies(risk -> assertThat(risk.reason()).isEqualTo("a test system"));
        doctor.revoke(kind);
        assertThat(report().state()).isEqualTo(HealthState.AT_RISK);
    }

    @Test
    void anAnswerThatComesAfterTheDeploymentWasLeftIsIgnored() {
        port.hold();
        watch(sample);
        assertThat(doctor.state().get().isExamining()).isTrue();
        moment.deployment().set(Optional.empty());
        port.release();
        pulse(FRAME);

        assertThat(doctor.state().get()).isEqualTo(DoctorViewModel.State.NOTHING);
    }

    @Test
    void inThePastAndWithoutOperationsTheViewsOfTheMomentAreExamined() {
        SampleDeployment recorded = new SampleDeployment(SampleDeployment.END);
        watch(recorded);
        moment.seek(SampleDeployment.FAIL + 2_000);
        pulse(Monitor.MIN_PAUSE_MICROS);

        assertThat(report().cards())
                .extracting(DoctorReport.Card::nodes)
                .anySatisfy(nodes ->
                        assertThat(nodes).extracting(DoctorReport.NodeLink::id).contains(HOST02_6381));
        assertThat(report().isRepairable())
                .as("without counted keys nothing is planned")
                .isFalse();
    }
}
