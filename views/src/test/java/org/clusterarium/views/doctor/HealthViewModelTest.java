package org.clusterarium.views.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.health.Monitor;
import org.clusterarium.model.health.SurveyResult;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.ReplyLatencies;
import org.clusterarium.views.scene.SampleShapes;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Test;

class HealthViewModelTest {
    private static final long FRAME = 16_667;
    private static final long MINUTE = 60_000_000;

    private final SampleOperations port = new SampleOperations();
    private final SampleDeployment sample = new SampleDeployment(SampleDeployment.START).offering(port);
    private final MomentViewModel moment = new MomentViewModel();
    private final HealthViewModel health =
            new HealthViewModel(moment, new ReplyLatencies(moment), Optional::empty, Optional::empty, Runnable::run);

    private void watch(long micros) {
        sample.setNow(micros);
        if (moment.deployment().get().isEmpty()) {
            moment.deployment().set(Optional.of(sample));
        }
        moment.pulse(0);
        health.pulse(FRAME);
    }

    private HealthState state() {
        return health.verdict().get().orElseThrow().health().state();
    }

    private String reason() {
        return new HealthWords(Locale.ENGLISH, ZoneId.of("UTC"))
                .reason(
                        health.verdict().get().orElseThrow(),
                        NodeNames.of(moment.snapshot().get()));
    }

    @Test
    void aReadOnlySideIsNeitherHealthyNorAnnouncedWork() {
        Finding closed = new ServiceFinding.ReadOnly(List.of(SampleDeployment.HOST01_6381));
        Health judged = Health.of(List.of(closed), Health.Circumstances.DEFAULT);
        HealthVerdict standing = new HealthVerdict(judged, AlarmSuppression.NONE, false, OptionalLong.empty());

        assertThat(judged.state()).isEqualTo(HealthState.MAINTENANCE);
        assertThat(new HealthWords(Locale.ENGLISH, ZoneOffset.UTC)
                        .reason(standing, NodeNames.of(DeploymentSnapshot.EMPTY)))
                .startsWith("Read-only since the switch");
    }

    @Test
    void aDeathIsAnOutageUntilAReplicaHasTakenOverAndARiskUntilTheNodesAreBack() {
        watch(SampleDeployment.START);
        assertThat(state()).isEqualTo(HealthState.HEALTHY);
        assertThat(reason()).isEmpty();

        watch(SampleDeployment.KILL + 1_500_000);
        assertThat(state())
                .as("the other nodes have not noticed yet, but clients have")
                .isEqualTo(HealthState.OUTAGE);
        assertThat(reason()).contains("host02:6381", "down");

        watch(SampleDeployment.COVERED + 2_000_000);
        assertThat(state()).isEqualTo(HealthState.AT_RISK);
        assertThat(reason()).isEqualTo("2 nodes are down, and 2 shards have no replica to take over");

        watch(SampleDeployment.END);
        assertThat(reason()).isEqualTo("2 of 3 masters are on host01");
    }

    @Test
    void itRemembersWhenTheTroubleThatItShowedHasEnded() {
        watch(SampleDeployment.START);
        port.showing(Damage.manyOpenSlots());
        health.pulse(Monitor.CALM_PAUSE_MICROS);
        health.pulse(FRAME);
        assertThat(state()).isNotEqualTo(HealthState.HEALTHY);
        assertThat(health.recoveredMicros()).isEqualTo(Long.MIN_VALUE);

        port.showing(SampleOperations.survey(moment.snapshot().get()));
        health.pulse(Monitor.CALM_PAUSE_MICROS);
        health.pulse(FRAME);

        assertThat(state()).isEqualTo(HealthState.HEALTHY);
        assertThat(health.recoveredMicros()).isEqualTo(moment.snapshot().get().timeMicros());
    }

    @Test
    void aLargeClusterThatStandsStillIsCheckedOnlyEveryFiveSeconds() {
        SampleShapes large = new SampleShapes(60, 30, 10, true).withViews();
        AtomicInteger checks = new AtomicInteger();
        health.checkOn(check -> {
            checks.incrementAndGet();
            check.run();
        });
        moment.deployment().set(Optional.of(large));

        for (long waited = 0; waited < 12_000_000; waited += FRAME) {
            health.pulse(FRAME);
        }

        assertThat(checks).hasValue(3);
    }

    @Test
    void theSettingsOfTheLatestSurveyCount() {
        port.showing(withMinimalReplicas("5"));
        watch(SampleDeployment.START);
        assertThat(port.asked()).as("keys are counted for the doctor only").containsExactly("survey []");
        health.pulse(FRAME);
        assertThat(health.diagnosisState()
                        .get()
                        .diagnosis()
                        .orElseThrow()
                        .observation()
                        .orElseThrow()
                        .configuration())
                .isNotEmpty();
    }

    @Test
    void aTemporaryFindingIsSurveyedAgainSoonAndAHealthyClusterSeldom() {
        watch(SampleDeployment.START);
        health.pulse(Monitor.TROUBLE_PAUSE_MICROS);
        assertThat(port.asked()).hasSize(1);
        health.pulse(Monitor.CALM_PAUSE_MICROS);
        assertThat(port.asked()).hasSize(2);

        port.showing(Damage.hiddenKeys());
        health.pulse(Monitor.CALM_PAUSE_MICROS);
        assertThat(state()).isEqualTo(HealthState.OUTAGE);
        port.showing(SampleOperations.survey(moment.snapshot().get()));
        health.pulse(Monitor.TROUBLE_PAUSE_MICROS);
        assertThat(state()).isEqualTo(HealthState.HEALTHY);
    }

    @Test
    void aSurveyThatHasFailedIsRepeatedSoon() {
        watch(SampleDeployment.START);
        port.refusing("The tunnel is closed.");
        health.pulse(Monitor.CALM_PAUSE_MICROS);
        int before = port.asked().size();

        port.agreeing();
        health.pulse(Monitor.TROUBLE_PAUSE_MICROS);

        assertThat(port.asked()).hasSize(before + 1);
    }

    @Test
    void aRiskThatStaysIsSurveyedLessAndLessOften() {
        watch(SampleDeployment.END);
        port.showing(Damage.manyOpenSlots(SampleDeployment.HOST02_6382));
        health.pulse(Monitor.CALM_PAUSE_MICROS);
        assertThat(state()).isEqualTo(HealthState.AT_RISK);
        int before = port.asked().size();

        for (int second = 0; second < 120; second++) {
            health.pulse(1_000_000);
        }

        assertThat(port.asked().size() - before).isBetween(2, 4);
    }

    @Test
    void theSourceOfAMigrationInAnotherProcessIsSurveyedOften() {
        ClusterSurvey usual = withMinimalReplicas("0");
        ClusterObservation seen = usual.observation();
        Map<NodeId, ServerState> facts = new TreeMap<>(seen.facts());
        facts.put(
                SampleDeployment.HOST01_6381,
                ServerState.of(
                        NodeInfo.parse("connected_slaves:1\r\nslave0:ip=10.0.0.9,port=65536,state=online\r\n"), false));
        port.showing(new ClusterSurvey(
                usual.timeMicros(),
                new ClusterObservation(seen.views(), seen.domains(), facts, seen.currentEpochs(), seen.configuration()),
                usual.picture(),
                usual.holdings(),
                usual.troubles()));
        watch(SampleDeployment.START);
        health.pulse(FRAME);
        assertThat(state()).isEqualTo(HealthState.HEALTHY);
        health.pulse(Monitor.TROUBLE_PAUSE_MICROS);
        assertThat(port.asked()).hasSize(2);
    }

    @Test
    void announcedWorkExplainsARiskUntilItsEnd() {
        watch(SampleDeployment.COVERED + 2_000_000);
        long end = moment.timeMicros().get() + 2_000_000;
        health.updateSuppression(before -> before.withWorkUntil(end));
        assertThat(state()).isEqualTo(HealthState.MAINTENANCE);
        assertThat(reason()).startsWith("Work is announced until 22:13. Meanwhile: 2 nodes are down");

        sample.setNow(end + 1_000_000);
        moment.pulse(0);
        health.pulse(MINUTE);
        assertThat(state()).isEqualTo(HealthState.AT_RISK);
    }

    @Test
    void anotherDeploymentHasItsOwnHealth() {
        watch(SampleDeployment.COVERED);
        moment.deployment().set(Optional.empty());
        assertThat(health.verdict().get()).isEmpty();
    }

    private static ClusterSurvey withMinimalReplicas(String number) {
        ClusterSurvey seen =
                new SampleOperations().survey(Set.of()).toCompletableFuture().join();
        ClusterObservation told = seen.observation();
        return new ClusterSurvey(
                seen.timeMicros(),
                new ClusterObservation(
                        told.views(),
                        told.domains(),
                        told.facts(),
                        told.currentEpochs(),
                        Map.of(SampleDeployment.HOST01_6381, Map.of("min-replicas-to-write", number))),
                seen.picture(),
                seen.holdings(),
                seen.troubles());
    }

    @Test
    void aGoodVerdictOfALargeClusterEndsBeforeTheNextCheckHas() {
        moment.deployment().set(Optional.of(new SampleShapes(60, 30, 6, true)));
        moment.seek(SampleShapes.START);
        health.pulse(FRAME);
        List<Runnable> checks = new ArrayList<>();
        health.checkOn(checks::add);
        health.pulse(MINUTE);
        assertThat(state()).isEqualTo(HealthState.HEALTHY);
        assertThat(checks).hasSize(1);

        moment.seek(SampleShapes.KILL);
        health.pulse(FRAME);
        assertThat(reason()).contains("5 masters are down");

        checks.getFirst().run();
        assertThat(state()).as("the check from before the kill does not count").isEqualTo(HealthState.OUTAGE);
    }

    @Test
    void knownStrayKeysStayUntilTheSurveyAfterAPlanHasEnded() {
        Monitor monitor = new Monitor(sample, Runnable::run);
        DeploymentSnapshot now = sample.timeline().snapshotAt(SampleDeployment.START);
        ClusterSurvey survey = port.survey(Set.of()).toCompletableFuture().join();
        Finding stray = new SlotFinding.StrayKeys(SampleDeployment.HOST02_6381, SlotSet.ofSlots(List.of(3)), 1);
        monitor.judge().acceptSurvey(now, new SurveyResult(survey, true, List.of(stray), Optional.empty()));

        monitor.forgetSurvey(Optional.empty());
        assertThat(monitor.judge().diagnose(now, sample, true, Map.of()).findings())
                .contains(stray);

        monitor.judge().acceptSurvey(now, SurveyResult.brief(survey));
        assertThat(monitor.judge().diagnose(now, sample, true, Map.of()).findings())
                .doesNotContain(stray);
    }

    @Test
    void anOperationThatBeginsAndEndsBetweenTwoPulsesIsNoticed() {
        Monitor monitor = new Monitor(sample, Runnable::run);
        DeploymentSnapshot now = sample.timeline().snapshotAt(SampleDeployment.START);
        assertThat(monitor.pulse(FRAME, now, HealthState.HEALTHY, true))
                .as("the first survey")
                .isTrue();

        port.start(SampleOperations.failoverTo(SampleDeployment.HOST01_6382), OperationPace.FULL);
        port.finishSteps(
                port.current().orElseThrow().state().operation().steps().size());

        assertThat(monitor.pulse(FRAME, now, HealthState.HEALTHY, true))
                .as("a survey of the result")
                .isTrue();
        assertThat(monitor.pulse(FRAME, now, HealthState.HEALTHY, true))
                .as("only one")
                .isFalse();
    }

    @Test
    void afterAPlanOnlyASurveyProvesHealthy() {
        port.start(SampleOperations.failoverTo(SampleDeployment.HOST01_6382), OperationPace.FULL);
        List<OperationState> running =
                new ArrayList<>(List.of(port.current().orElseThrow().state()));
        HealthViewModel judged = new HealthViewModel(
                moment, new ReplyLatencies(moment), () -> running.stream().findFirst(), Optional::empty, Runnable::run);
        watch(SampleDeployment.START);
        judged.pulse(FRAME);

        port.hold();
        running.clear();
        judged.pulse(FRAME);
        assertThat(judged.verdict().get().orElseThrow().health().state()).isEqualTo(HealthState.MAINTENANCE);

        port.release();
        judged.pulse(FRAME);
        assertThat(judged.verdict().get().orElseThrow().health().state()).isEqualTo(HealthState.HEALTHY);
    }

    @Test
    void oldAnswersProveNoHealth() {
        watch(SampleDeployment.END + 10_000_000);
        assertThat(state()).as("the next poll may be on its way").isEqualTo(HealthState.HEALTHY);

        health.pulse(2_000_000);
        assertThat(state()).isEqualTo(HealthState.UNKNOWN);
        assertThat(reason()).startsWith("No server has answered since");

        watch(SampleDeployment.END);
        assertThat(state()).isEqualTo(HealthState.HEALTHY);
    }

    @Test
    void aPausedViewKeepsARiskThatOnlyTheSurveyFound() {
        watch(SampleDeployment.START);
        port.showing(Damage.manyOpenSlots(SampleDeployment.HOST02_6381));
        health.pulse(Monitor.CALM_PAUSE_MICROS);
        assertThat(state()).isEqualTo(HealthState.AT_RISK);

        moment.togglePlaying();
        health.pulse(MINUTE);

        assertThat(state()).isEqualTo(HealthState.AT_RISK);

        moment.deployment().set(Optional.empty());
        moment.deployment().set(Optional.of(sample));
        moment.seek(SampleDeployment.START);
        health.pulse(FRAME);
        assertThat(state()).as("after another deployment was shown").isEqualTo(HealthState.AT_RISK);
    }

    @Test
    void aKillEndsTheGoodVerdictBeforeTheNextPoll() {
        RecordedTimeline late = new RecordedTimeline();
        late.append(sample.timeline().snapshotAt(SampleDeployment.KILL - 1));
        late.append(new TraceEvent.FaultInjected(SampleDeployment.KILL, new Fault.KillHost("host02")));
        sample.setTimeline(late);
        watch(SampleDeployment.KILL - 1);
        assertThat(state()).isEqualTo(HealthState.HEALTHY);

        watch(SampleDeployment.KILL);

        assertThat(state()).isEqualTo(HealthState.OUTAGE);
        assertThat(reason()).contains("host02:6381", "down");

        moment.seek(SampleDeployment.KILL - 1);
        health.pulse(FRAME);
        assertThat(state()).as("the past before the kill").isEqualTo(HealthState.HEALTHY);
    }
}
