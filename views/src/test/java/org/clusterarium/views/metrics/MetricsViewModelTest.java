package org.clusterarium.views.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.junit.jupiter.api.Test;

class MetricsViewModelTest {
    private static final long FRAME = 16_000;

    private final MomentViewModel moment = new MomentViewModel();
    private final MetricsViewModel metrics = new MetricsViewModel(moment);

    @Test
    void gathersFiguresOfTheTimeAroundTheMoment() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));
        moment.seek(SampleDeployment.FAIL);

        metrics.pulse(FRAME);

        ChartData data = metrics.data().get();
        assertThat(data.momentMicros()).isEqualTo(SampleDeployment.FAIL);
        assertThat(data.fromMicros()).isEqualTo(SampleDeployment.START);
        assertThat(data.faultMicros()).containsExactly(SampleDeployment.KILL, SampleDeployment.BOOT);
        assertThat(data.opsPerSecond()).isNotEmpty().allMatch(point -> point.value() > 0);
        assertThat(data.memoryBytes()).hasSameSizeAs(data.opsPerSecond()).allMatch(point -> point.value() > 0);
        assertThat(data.messagesPerSecond())
                .containsKeys(BusMessageType.PING, BusMessageType.PONG, BusMessageType.FAIL);
    }

    @Test
    void oneNodeShowsItsOwnFigures() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.END);
        moment.deployment().set(Optional.of(sample));
        metrics.node().set(Optional.of(SampleDeployment.HOST01_6381));

        ChartData.Point last = metrics.data().get().memoryBytes().getLast();
        assertThat(last.value()).isEqualTo((double) sample.timeline()
                .snapshotAt(last.timeMicros())
                .nodes()
                .get(SampleDeployment.HOST01_6381)
                .usedMemoryBytes());
        assertThat(metrics.data().get().messagesPerSecond()).isEmpty();
    }

    @Test
    void evictionsAreARateThatSurvivesARepeatedAnswerButNotARestart() {
        EvictionRates rates = new EvictionRates();

        assertThat(Stream.of(evicted(1, 100), evicted(3, 160), evicted(3, 160), evicted(4, 5), evicted(5, 6))
                        .map(rates::next)
                        .toList())
                .containsExactly(Double.NaN, 30.0, 30.0, Double.NaN, 1.0);
    }

    private static NodeStatus evicted(long second, long keys) {
        return new NodeStatus(
                SampleDeployment.HOST01_6381,
                ProcessState.RUNNING,
                true,
                second * 1_000_000,
                0,
                0,
                0,
                0,
                OptionalLong.empty(),
                false,
                "",
                false,
                Set.of(),
                "",
                Optional.empty(),
                Optional.of(new NodeStatus.Usage(1, keys)));
    }

    @Test
    void aPollWithoutAnswersIsNoMemoryOfZero() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.END + 1);
        ((RecordedTimeline) sample.timeline())
                .append(new DeploymentSnapshot(
                        SampleDeployment.END + 1,
                        ClusterTopology.EMPTY,
                        List.of(),
                        Map.of(),
                        DeploymentSnapshot.EMPTY.health(),
                        ProbeReport.NONE,
                        Map.of()));
        moment.deployment().set(Optional.of(sample));

        metrics.pulse(FRAME);

        assertThat(metrics.data().get().memoryBytes()).isNotEmpty().allMatch(point -> point.value() > 0);
    }

    @Test
    void noFigureIsKnownWhileNoServerAnswers() {
        long end = SampleDeployment.END + 10_000_000;
        SampleDeployment sample = new SampleDeployment(end);
        sample.setKind(DeploymentKind.REMOTE);
        DeploymentSnapshot last = sample.timeline().snapshotAt(SampleDeployment.END);
        Map<NodeId, NodeStatus> silent = new HashMap<>(last.nodes());
        silent.replaceAll((id, status) -> status.silent(ProcessState.UNKNOWN));
        for (long micros = SampleDeployment.END + 1_000_000; micros <= end; micros += 1_000_000) {
            ((RecordedTimeline) sample.timeline())
                    .append(new DeploymentSnapshot(
                            micros, last.topology(), List.of(), silent, last.health(), ProbeReport.NONE, Map.of()));
        }
        moment.deployment().set(Optional.of(sample));

        metrics.pulse(FRAME);

        ChartData data = metrics.data().get();
        assertThat(List.of(
                        data.opsPerSecond(),
                        data.memoryBytes(),
                        data.lagBytes(),
                        data.messagesPerSecond().get(BusMessageType.PING)))
                .allSatisfy(points -> {
                    assertThat(points).anyMatch(ChartData.Point::isKnown);
                    assertThat(points)
                            .filteredOn(point -> point.timeMicros() > SampleDeployment.END + 1_000_000)
                            .isNotEmpty()
                            .noneMatch(ChartData.Point::isKnown);
                });
    }

    @Test
    void theRateIsUnknownWhileOnlyReplicasAnswer() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.END + 2);
        DeploymentSnapshot last = sample.timeline().snapshotAt(SampleDeployment.END);
        Map<NodeId, NodeStatus> nodes = new HashMap<>(last.nodes());
        last.topology()
                .masters()
                .forEach(master ->
                        nodes.computeIfPresent(master.id(), (id, status) -> status.silent(ProcessState.UNKNOWN)));
        ((RecordedTimeline) sample.timeline())
                .append(new DeploymentSnapshot(
                        SampleDeployment.END + 1,
                        last.topology(),
                        List.of(),
                        nodes,
                        last.health(),
                        ProbeReport.NONE,
                        Map.of()));
        moment.deployment().set(Optional.of(sample));

        metrics.pulse(FRAME);

        assertThat(metrics.data().get().opsPerSecond().getLast().isKnown()).isFalse();
    }

    @Test
    void aSecondWithoutAMessageIsAZeroAndNotAGap() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));

        metrics.pulse(FRAME);

        assertThat(metrics.data().get().messagesPerSecond().values())
                .allSatisfy(points -> assertThat(points)
                        .hasSameSizeAs(metrics.data().get().messagesPerSecond().get(BusMessageType.PING)));
        assertThat(metrics.data().get().messagesPerSecond().get(BusMessageType.FAIL))
                .anyMatch(point -> point.value() == 0)
                .anyMatch(point -> point.value() > 0);
    }

    @Test
    void messagesOfRealServersAreLeftOutWhilePollsAreRare() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.END);
        Timeline all = sample.timeline();
        RecordedTimeline rarelyPolled = new RecordedTimeline();
        all.snapshots(SampleDeployment.START, SampleDeployment.KILL).forEach(rarelyPolled::append);
        rarelyPolled.append(all.snapshotAt(SampleDeployment.END));
        all.traffic(SampleDeployment.START, SampleDeployment.END).forEach(rarelyPolled::append);
        sample.setTimeline(rarelyPolled);
        sample.setKind(DeploymentKind.REMOTE);
        moment.deployment().set(Optional.of(sample));

        metrics.pulse(FRAME);

        assertThat(metrics.data().get().messagesPerSecond().get(BusMessageType.PING))
                .isNotEmpty()
                .allMatch(point -> point.timeMicros() < SampleDeployment.FAIL);
    }

    @Test
    void theNewestSecondOfRealServersIsNotChartedBeforeItsNextPoll() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.END);
        sample.setKind(DeploymentKind.REMOTE);
        moment.deployment().set(Optional.of(sample));

        metrics.pulse(FRAME);

        assertThat(metrics.data()
                        .get()
                        .messagesPerSecond()
                        .get(BusMessageType.PING)
                        .getLast()
                        .timeMicros())
                .isEqualTo(SampleDeployment.END - 2_000_000);
    }

    @Test
    void gathersAtMostFourTimesPerSecond() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.KILL);
        moment.deployment().set(Optional.of(sample));
        metrics.pulse(FRAME);
        ChartData first = metrics.data().get();

        sample.setNow(SampleDeployment.KILL + 100_000);
        moment.pulse(100_000);
        metrics.pulse(100_000);
        assertThat(metrics.data().get()).isSameAs(first);

        metrics.pulse(150_000);
        assertThat(metrics.data().get().momentMicros()).isEqualTo(SampleDeployment.KILL + 100_000);
    }
}
