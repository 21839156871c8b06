package org.clusterarium.views.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.LabNames;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.RecordedDeployment;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.sentinel.SampleSentinels;
import org.clusterarium.views.words.Quantities;
import org.junit.jupiter.api.Test;

class ChaosViewModelTest {
    private final MomentViewModel moment = new MomentViewModel();
    private final List<String> failures = new ArrayList<>();
    private final LabControl lab = new LabControl(moment, Runnable::run, (fault, reason) -> failures.add(reason));
    private final ChaosViewModel chaos = new ChaosViewModel(moment, lab, Locale.ENGLISH);

    @Test
    void theOfferedFaultsFollowFromTheStateOfTheProcesses() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.KILL + 1_000_000)));

        assertThat(chaos.hosts().get())
                .extracting(HostControl::name, HostControl::canKill, HostControl::canBoot)
                .containsExactly(
                        tuple("host01", true, false), tuple("host02", false, true), tuple("host03", true, false));
        assertThat(chaos.canHeal()).isTrue();
    }

    @Test
    void aHostThatIsCutOffCanBeConnectedAgain() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.START + 2_000_000);
        ((RecordedTimeline) sample.timeline())
                .append(new TraceEvent.FaultInjected(
                        SampleDeployment.START + 1_000_000, new Fault.Partition(List.of("host01"))));
        moment.deployment().set(Optional.of(sample));

        assertThat(chaos.hosts().get())
                .extracting(HostControl::name, HostControl::isCutOff, HostControl::networkToggle)
                .containsExactly(
                        tuple("host01", true, new Fault.HealPartition()),
                        tuple("host02", false, new Fault.Partition(List.of("host01", "host02"))),
                        tuple("host03", false, new Fault.Partition(List.of("host01", "host03"))));
        assertThat(chaos.canHeal()).isTrue();
    }

    @Test
    void mastersWithoutNamesAreDisplacedSinceTheOldestSnapshot() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));
        assertThat(new LabNames(moment.snapshot().get().hosts()).all()).isEmpty();
        assertThat(chaos.displaced().get()).isTrue();
        assertThat(chaos.canHeal()).as("no fault is left").isFalse();
        assertThat(chaos.canFailBack()).isTrue();

        moment.seek(SampleDeployment.START);
        assertThat(chaos.displaced().get()).isFalse();
    }

    @Test
    void aPausedHostOffersResumeFirst() {
        HostControl host = new HostControl(
                "host01", ProcessState.PAUSED, true, false, List.of(), List.of(), new Fault.HealPartition());

        assertThat(host.power()).startsWith(new Fault.ResumeHost("host01")).contains(new Fault.KillHost("host01"));
        assertThat(host.otherFaults()).doesNotContain(new Fault.PauseHost("host01"));
    }

    @Test
    void faultsReachTheLabOnlyInThePresent() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.END);
        moment.deployment().set(Optional.of(sample));
        lab.inject(new Fault.KillHost("host03"));

        moment.seek(SampleDeployment.KILL);
        assertThat(chaos.obstacle().get()).contains(LabControl.Obstacle.NOT_LIVE);
        lab.inject(new Fault.HealAll());

        assertThat(sample.injected()).containsExactly(new Fault.KillHost("host03"));
    }

    @Test
    void withoutInjectedFaultsTheStoryIsThatOfTheSentinels() {
        moment.deployment().set(Optional.of(SampleSentinels.recorded()));
        DateTimeFormatter clock = Quantities.timeOfDay(ZoneId.systemDefault());
        Instant start = Instant.ofEpochMilli(chaos.report().get().startMicros() / 1_000);

        assertThat(chaos.report().get().story())
                .extracting(StorySentence::time, StorySentence::text)
                .containsExactly(
                        tuple(
                                clock.format(start),
                                "10.0.0.1:26379, 10.0.0.2:26379: agreed that master 10.0.0.1 is down (ODOWN, quorum 2/2)"),
                        tuple(
                                clock.format(start.plusSeconds(1)),
                                "10.0.0.1:26379 voted for 10.0.0.2:26379 in epoch 7"));
    }

    @Test
    void theStoryOfThePresentEndsWithWhatItWaitsFor() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.KILL + 1_000_000)));
        assertThat(chaos.report().get().next()).isEqualTo("The other masters wait for the node timeout.");

        moment.seek(SampleDeployment.KILL + 500_000);
        assertThat(chaos.report().get().next()).isEmpty();
    }

    @Test
    void withoutADeploymentNothingCanBeBroken() {
        assertThat(chaos.obstacle().get()).contains(LabControl.Obstacle.NO_DEPLOYMENT);
        lab.inject(new Fault.HealAll());
        assertThat(failures).isEmpty();
    }

    @Test
    void theStoryIsToldUpToTheMomentShown() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));

        moment.seek(SampleDeployment.KILL - 1);
        assertThat(chaos.report().get().story()).isEmpty();
        moment.seek(SampleDeployment.FAIL);
        assertThat(sentences()).contains("host02 killed", "FAIL: host02:6381, host02:6382 (2 masters agree, 2 needed)");
        assertThat(sentences()).noneMatch(text -> text.contains("promoted"));
        moment.seek(SampleDeployment.COVERED);
        assertThat(sentences()).contains("host01:6382 promoted: 2 votes, 2 needed", "All 16,384 slots answer again");
    }

    @Test
    void theStopwatchRunsWhileTheOutageLastsAndThenStands() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));

        moment.seek(SampleDeployment.KILL + 3_000_000);
        assertThat(chaos.report().get().outages())
                .containsExactly(new ChaosReport.Stopwatch("No writes to slots 5461–10922 for 3.0 s so far", true));
        moment.seek(SampleDeployment.BOOT);
        assertThat(chaos.report().get().outages())
                .containsExactly(new ChaosReport.Stopwatch("No writes to slots 5461–10922 for 5.88 s", false));
    }

    @Test
    void theLongestOutageComesFirst() {
        long now = SampleDeployment.START + 9_000_000;
        ProbeReport probe = new ProbeReport(
                100,
                7,
                OptionalLong.of(0),
                List.of(
                        outage(0, 99, 1_000_000, OptionalLong.of(SampleDeployment.START + 2_000_000)),
                        outage(100, 199, 3_000_000, OptionalLong.empty())));
        DeploymentSnapshot snapshot =
                new DeploymentSnapshot(now, ClusterTopology.EMPTY, List.of(), Map.of(), ClusterHealth.UNKNOWN, probe);
        Recording recording =
                new Recording("probe", SampleDeployment.START, now, List.of(snapshot), List.of(), List.of());

        moment.deployment().set(Optional.of(new RecordedDeployment(recording)));
        moment.goLive();

        assertThat(chaos.report().get().outages())
                .containsExactly(
                        new ChaosReport.Stopwatch("No writes to slots 100–199 for 6.0 s so far", true),
                        new ChaosReport.Stopwatch("No writes to slots 0–99 for 1.00 s", false));
    }

    @Test
    void writesThatStopInAnUntouchedLabHaveACause() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.START + 1_050_000);
        DeploymentSnapshot calm = sample.timeline().snapshotAt(sample.nowMicros());
        ProbeReport probe = new ProbeReport(
                100,
                2,
                OptionalLong.empty(),
                List.of(outage(0, 5460, 0, OptionalLong.of(SampleDeployment.START + 970_000))));
        ((RecordedTimeline) sample.timeline())
                .append(new DeploymentSnapshot(
                        sample.nowMicros(),
                        calm.topology(),
                        calm.hosts(),
                        calm.nodes(),
                        calm.health(),
                        probe,
                        calm.views()));
        moment.deployment().set(Optional.of(sample));

        assertThat(chaos.report().get().cause())
                .isEqualTo("No node has failed. Writes can stop for a moment if this computer is busy.");
        sample.setNow(SampleDeployment.KILL + 3_000_000);
        moment.seek(SampleDeployment.KILL + 3_000_000);
        assertThat(chaos.report().get().cause()).isEmpty();
    }

    private static ProbeReport.Outage outage(int first, int last, long fromMicros, OptionalLong toMicros) {
        return new ProbeReport.Outage(new SlotRange(first, last), SampleDeployment.START + fromMicros, toMicros);
    }

    @Test
    void theWholeStoryIsAlsoPlainText() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.END);
        FailoverStory story = FailoverStory.latest(sample.timeline(), SampleDeployment.BOOT - 1)
                .orElseThrow();

        StoryFormatter formatter = new StoryFormatter(Locale.SIMPLIFIED_CHINESE);
        DeploymentSnapshot snapshot = sample.timeline().snapshotAt(SampleDeployment.BOOT - 1);
        String text = formatter.asText(story, formatter.sentences(Optional.of(story), snapshot), snapshot);

        assertThat(text).startsWith("    0.00 s  host02").contains("5.87 s", "host01:6382", "16,384", "5461–10922");
    }

    private List<String> sentences() {
        return chaos.report().get().story().stream().map(StorySentence::text).toList();
    }

    @Test
    void emptyServersNeedAClusterBeforeAFailover() {
        DeploymentSnapshot formed =
                new SampleDeployment(SampleDeployment.END).timeline().snapshotAt(SampleDeployment.START);
        ClusterTopology empty = formed.topology()
                .with(formed.topology().masters().stream()
                        .map(node -> node.withSlots(SlotSet.EMPTY))
                        .toList());

        assertThat(ChaosViewModel.hintKey(formed)).isEqualTo("story.none");
        assertThat(ChaosViewModel.hintKey(new DeploymentSnapshot(
                        1, empty, formed.hosts(), formed.nodes(), formed.health(), formed.probe())))
                .isEqualTo("story.none.uncreated");
    }
}
