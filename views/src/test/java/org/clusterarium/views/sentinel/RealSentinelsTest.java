package org.clusterarium.views.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.scene.MessageKind;
import org.clusterarium.views.scene.SentinelMessages;
import org.junit.jupiter.api.Test;

/** What the window makes of the events of real Sentinels. */
class RealSentinelsTest {
    private static final long AT = SampleSentinels.AT;
    private static final long FRAME = 20_000;
    private static final String MASTER = "master shop 10.0.0.1 6379";

    private final RecordedTimeline timeline = new RecordedTimeline();
    private long now = AT;

    RealSentinelsTest() {
        timeline.append(SampleSentinels.snapshot());
    }

    private void publish(long micros, int sentinel, String event, String text) {
        timeline.append(new TraceEvent.SentinelPublished(micros, SampleSentinels.id(sentinel), event, text));
    }

    @Test
    void thePresentWaitsUntilTheOrderToTakeOverHasArrived() {
        long ordered = AT + 100_000;
        publish(AT + 10_000, 1, "+sdown", MASTER);
        publish(AT + 20_000, 1, "+try-failover", MASTER);
        publish(
                ordered,
                1,
                "+failover-state-send-slaveof-noone",
                "slave 10.0.0.2:6379 10.0.0.2 6379 @ shop 10.0.0.1 6379");
        MomentViewModel moment = new MomentViewModel();
        moment.slowsElections().set(true);
        moment.deployment().set(Optional.of(new RealServers()));

        int framesWithOrder = 0;
        for (; now < AT + 8_000_000; now += FRAME) {
            moment.pulse(FRAME);
            if (SentinelMessages.at(timeline, now, now).stream().anyMatch(one -> one.kind() == MessageKind.PROMOTE)) {
                framesWithOrder++;
                assertThat(moment.timeMicros().get()).isLessThanOrEqualTo(ordered);
            }
        }

        assertThat(framesWithOrder).isPositive();
        assertThat(moment.timeMicros().get()).as("back at the present").isEqualTo(now - FRAME);
    }

    @Test
    void aSentinelThatHasLostRunningSentinelsIsCutOffAndPreventsNoFailover() {
        publish(AT + 1, 1, "+sdown", MASTER);
        for (int other = 2; other <= 3; other++) {
            publish(
                    AT + other,
                    1,
                    "+sdown",
                    "sentinel %s 10.0.0.%d 26379 @ shop 10.0.0.1 6379"
                            .formatted(SampleSentinels.id(other).value(), other));
        }

        assertThat(FailoverStory.since(timeline, AT + 1, AT + 10).steps())
                .extracting(StoryStep::kind)
                .contains(StoryKind.SENTINEL_CUT_OFF)
                .doesNotContain(StoryKind.TOO_FEW_SENTINELS);
    }

    private final class RealServers implements Deployment {
        @Override
        public String name() {
            return "shop";
        }

        @Override
        public DeploymentKind kind() {
            return DeploymentKind.REMOTE;
        }

        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OBSERVE;
        }

        @Override
        public long nowMicros() {
            return now;
        }

        @Override
        public Timeline timeline() {
            return timeline;
        }

        @Override
        public Optional<RemoteConnection> remote() {
            return new SampleRemote(ConnectionLabel.PROD).remote();
        }
    }
}
