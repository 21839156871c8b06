package org.clusterarium.views.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleSimulation;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.timeline.LaneState.Phase;
import org.junit.jupiter.api.Test;

class TimelineViewModelTest {
    private final MomentViewModel moment = new MomentViewModel();
    private final TimelineViewModel timeline = new TimelineViewModel(moment, new SelectionViewModel());
    private final SampleDeployment sample = new SampleDeployment(SampleDeployment.END);

    TimelineViewModelTest() {
        moment.deployment().set(Optional.of(sample));
    }

    private Lane lane(NodeId node) {
        return timeline.lanes().stream()
                .filter(lane -> lane.node().equals(node))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void lanesShowTheRolesAndTheDeathAtTheMomentsOfTheirEvents() {
        List<Lane.Segment> promoted = lane(SampleDeployment.HOST01_6382).segments();
        assertThat(promoted)
                .extracting(segment -> segment.state().phase())
                .containsExactly(Phase.REPLICA, Phase.MASTER);
        assertThat(promoted.get(1).fromMicros()).isEqualTo(SampleDeployment.PROMOTION);

        List<Lane.Segment> killed = lane(SampleDeployment.HOST02_6381).segments();
        assertThat(killed)
                .extracting(segment -> segment.state().phase())
                .containsExactly(Phase.MASTER, Phase.KILLED, Phase.REPLICA);
        assertThat(killed.get(1).fromMicros()).isEqualTo(SampleDeployment.KILL);
        assertThat(killed.get(0).state().shard())
                .isEqualTo(promoted.get(1).state().shard());
    }

    @Test
    void theLaneOfARemovedNodeEndsWithItAndLeavesLater() {
        DeploymentSnapshot last = sample.timeline().snapshotAt(SampleDeployment.END);
        long removal = SampleDeployment.END + 1_000_000;
        ClusterTopology rest = new ClusterTopology(
                Shape.CLUSTER,
                last.topology().nodes().stream()
                        .filter(node -> !node.id().equals(SampleDeployment.HOST02_6382))
                        .toList());
        ((RecordedTimeline) sample.timeline())
                .append(new DeploymentSnapshot(removal, rest, last.hosts(), last.nodes(), last.health(), last.probe()));
        sample.setNow(removal + 1_000_000);
        moment.pulse(1_000_000);
        assertThat(lane(SampleDeployment.HOST02_6382).segments().getLast().toMicros())
                .isEqualTo(removal);
        assertThat(timeline.removed()).containsOnlyKeys(SampleDeployment.HOST02_6382);

        sample.setNow(removal + 60_000_000);
        moment.pulse(59_000_000);
        assertThat(timeline.lanes()).extracting(Lane::node).doesNotContain(SampleDeployment.HOST02_6382);
    }

    @Test
    void steppingGoesFromEventToEventAndBack() {
        timeline.seek(SampleDeployment.START);
        timeline.toNextEvent();
        assertThat(moment.timeMicros().get()).isEqualTo(SampleDeployment.KILL);
        timeline.toNextEvent();
        assertThat(moment.timeMicros().get()).isEqualTo(SampleDeployment.FIRST_PFAIL);
        timeline.toPreviousEvent();
        assertThat(moment.timeMicros().get()).isEqualTo(SampleDeployment.KILL);
        timeline.toPreviousEvent();
        assertThat(moment.timeMicros().get()).isEqualTo(SampleDeployment.KILL);
    }

    @Test
    void aStepToAKillStopsAtThePollThatShowsIt() {
        ((RecordedTimeline) sample.timeline())
                .append(new TraceEvent.ProcessChanged(
                        SampleDeployment.KILL - 30_000, SampleDeployment.HOST02_6381, ProcessState.KILLED));
        timeline.seek(SampleDeployment.START);

        timeline.toNextEvent();

        assertThat(moment.snapshot().get().answers(SampleDeployment.HOST02_6381))
                .isFalse();
    }

    @Test
    void theWindowFollowsThePresentAndStaysPutWhileTheMomentIsInsideIt() {
        TimeWindow live = timeline.window();
        assertThat(moment.timeMicros().get()).isBetween(live.fromMicros(), live.toMicros());

        timeline.seek(SampleDeployment.FAIL);
        assertThat(timeline.window()).isEqualTo(live);

        timeline.zoom(0.1, SampleDeployment.FAIL);
        assertThat(timeline.window().spanMicros()).isEqualTo(live.spanMicros() / 10);
        timeline.seek(SampleDeployment.START);
        assertThat(timeline.window().fromMicros()).isLessThan(SampleDeployment.START);
    }

    @Test
    void slowMotionFromLiveReplaysFromThePresentMoment() {
        sample.setNow(SampleDeployment.PROMOTION);
        moment.pulse(16_000);

        timeline.setSpeed(0.1);
        sample.setNow(SampleDeployment.PROMOTION + 2_000_000);
        moment.pulse(1_000_000);

        assertThat(moment.live().get()).isFalse();
        assertThat(moment.timeMicros().get()).isEqualTo(SampleDeployment.PROMOTION + 100_000);
    }

    @Test
    void beforeASimulationBeginsThereIsNoTime() {
        moment.deployment().set(Optional.of(SampleSimulation.at(SampleDeployment.END)));
        long begin = moment.timeline().orElseThrow().startMicros();

        assertThat(timeline.beginMicros()).isEqualTo(begin);
        assertThat(Axis.ticks(new TimeWindow(begin - 15_000_000, 30_000_000), begin, 0, 10))
                .isNotEmpty()
                .allMatch(tick -> tick.timeMicros() >= begin);
    }

    @Test
    void ticksAreRoundDistancesFromTheFault() {
        TimeWindow window = new TimeWindow(SampleDeployment.KILL - 3_000_000, 10_000_000);

        List<Axis.Tick> ticks = Axis.ticks(window, Long.MIN_VALUE, SampleDeployment.KILL, 10);

        assertThat(ticks).extracting(tick -> Axis.label(tick.offsetMicros())).contains("−2 s", "+1 s", "+7 s");
        assertThat(ticks).anyMatch(tick -> tick.timeMicros() == SampleDeployment.KILL);
        assertThat(Axis.label(1_500_000)).isEqualTo("+1.5 s");
        assertThat(Axis.label(-120_000_000)).isEqualTo("−2:00 min");
        assertThat(Axis.label(65_000_000)).isEqualTo("+1:05 min");
    }
}
