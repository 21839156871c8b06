package org.clusterarium.views.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.PastEvents;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.scene.SampleShapes;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Test;

class EventsViewModelTest {
    private final MomentViewModel moment = new MomentViewModel();
    private final SampleDeployment sample = new SampleDeployment(SampleDeployment.KILL - 1_000_000);
    private final EventsViewModel events =
            new EventsViewModel(moment, new MarkWords(Messages.of(TimelineView.class, "Timeline", Locale.ENGLISH)));

    @Test
    void theNewestEventIsAtTheTopAndLeadsToItsMoment() {
        moment.deployment().set(Optional.of(sample));
        events.pulse(1_000_000);
        int before = events.entries().get().size();

        sample.setNow(SampleDeployment.END);
        events.pulse(1_000_000);
        assertThat(events.entries().get())
                .hasSizeGreaterThan(before)
                .isSortedAccordingTo((one, other) -> Long.compare(other.timeMicros(), one.timeMicros()));

        events.filter().set("MASTER, epoch");
        assertThat(events.entries().get())
                .singleElement()
                .satisfies(promotion -> assertThat(promotion.kind()).isEqualTo(MarkKind.PROMOTED));
        events.goTo(events.entries().get().getFirst());
        assertThat(moment.timeMicros().get())
                .isEqualTo(events.entries().get().getFirst().timeMicros());
    }

    @Test
    void eventsBeforeTheConnectionComeLastAndCannotBeShown() {
        NodeId gone = new NodeId("9".repeat(40));
        sample.setPast(new PastEvents(
                List.of(new TraceEvent.Answering(5_000_000, gone, false)),
                Map.of(gone, NodeAddress.of("10.0.0.9", 7009))));
        moment.deployment().set(Optional.of(sample));
        events.pulse(1_000_000);

        EventsViewModel.Entry oldest = events.entries().get().getLast();
        assertThat(oldest.text()).startsWith("10.0.0.9:7009: ");
        assertThat(oldest.isRecorded()).isFalse();
        long before = moment.timeMicros().get();
        events.goTo(oldest);
        assertThat(moment.timeMicros().get()).isEqualTo(before);
    }

    @Test
    void nothingIsCountedTwiceAfterARefresh() {
        sample.setNow(SampleDeployment.END);
        moment.deployment().set(Optional.of(sample));
        events.pulse(1_000_000);
        int all = events.entries().get().size();
        events.pulse(1_000_000);
        assertThat(events.entries().get()).hasSize(all);
    }

    @Test
    void aReturningUserLearnsOfMissedFailures() {
        MissedEvents missed = new MissedEvents(moment);
        moment.deployment().set(Optional.of(sample));
        assertThat(missed.comeBack()).isEmpty();

        missed.leave();
        sample.setNow(SampleDeployment.END);
        missed.pulse(2_000_000);
        assertThat(missed.count().get()).isPositive();
        assertThat(missed.comeBack()).extracting(Mark::kind).contains(MarkKind.FAIL, MarkKind.PROMOTED);
        assertThat(missed.count().get()).isZero();
        missed.pulse(2_000_000);
        assertThat(missed.count().get()).isZero();
    }

    @Test
    void aRemovedNodeKeepsItsName() {
        SampleShapes shrunk = new SampleShapes(7, 3, 3, true);
        RecordedTimeline timeline = (RecordedTimeline) shrunk.timeline();
        timeline.append(new TraceEvent.Answering(SampleShapes.KILL, SampleShapes.id(6), false));
        timeline.append(new SampleShapes(6, 3, 3, true).timeline().snapshotAt(SampleShapes.END));
        moment.deployment().set(Optional.of(shrunk));
        events.pulse(1_000_000);

        assertThat(events.entries().get().getFirst().text()).startsWith("host03:7002: ");
    }

    @Test
    void aNodeKeepsItsNameIfAPollDropsItBeforeItsProcessEnds() {
        DeploymentSnapshot before = sample.timeline().snapshotAt(SampleDeployment.KILL - 1);
        NodeId node = before.topology().nodes().getFirst().id();
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(before);
        timeline.append(new DeploymentSnapshot(
                SampleDeployment.KILL, ClusterTopology.EMPTY, List.of(), Map.of(), before.health(), before.probe()));
        timeline.append(new TraceEvent.ProcessChanged(SampleDeployment.KILL + 900_000, node, ProcessState.KILLED));
        sample.setTimeline(timeline);
        sample.setNow(SampleDeployment.END);
        moment.deployment().set(Optional.of(sample));

        events.pulse(1_000_000);

        assertThat(events.entries().get())
                .extracting(EventsViewModel.Entry::text)
                .containsExactly(NodeNames.of(before).of(node) + ": stopped and removed");
    }

    @Test
    void anEventIsFoundByItsTime() {
        sample.setNow(SampleDeployment.END);
        moment.deployment().set(Optional.of(sample));
        events.pulse(1_000_000);
        List<EventsViewModel.Entry> all = events.entries().get();

        events.filter().set(events.time(all.getFirst()));

        assertThat(events.entries().get()).contains(all.getFirst()).doesNotContain(all.getLast());
    }
}
