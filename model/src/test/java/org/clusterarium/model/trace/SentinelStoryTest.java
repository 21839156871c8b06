package org.clusterarium.model.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.Sentinels;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SentinelStoryTest {
    private static final long SECOND = 1_000_000;

    /** A Sentinel forgets its replicas at a switch and at a reset. It publishes no -sdown for them. */
    @ParameterizedTest
    @CsvSource({
        "+switch-master, %1$s 10.0.0.9 6379 %2$s, FIT",
        "+reset-master,  master %1$s %2$s,        FIT",
        "+new-epoch,     7,                       DOWN"
    })
    void aReplicaCountsAsDownUntilItsSentinelForgetsIt(String event, String text, ReplicaFitness fitness) {
        SentinelReports reports = new Sentinels(3).reports();
        NodeId sentinel = reports.all().getFirst().key();
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(new DeploymentSnapshot(
                        0,
                        MergedView.of(SentinelViews.of(reports)),
                        List.of(),
                        Map.of(),
                        ClusterHealth.UNKNOWN,
                        ProbeReport.NONE)
                .with(reports));
        timeline.append(new TraceEvent.SentinelPublished(SECOND, sentinel, "+sdown", replica(2)));
        timeline.append(new TraceEvent.SentinelPublished(
                2 * SECOND, sentinel, event, text.formatted(Sentinels.NAME, address(1))));
        timeline.append(new TraceEvent.SentinelPublished(3 * SECOND, sentinel, "+selected-slave", replica(3)));

        assertThat(FailoverStory.since(timeline, 0, 4 * SECOND).steps().stream()
                        .flatMap(step -> step.handicap().stream()))
                .extracting(StoryStep.RejectionReason::fitness)
                .containsExactly(fitness);
    }

    private static String replica(int server) {
        return "slave " + Sentinels.server(server).hostAndPort() + " " + address(server) + " @ " + Sentinels.NAME + " "
                + address(1);
    }

    private static String address(int server) {
        return Sentinels.server(server).host() + " " + Sentinels.server(server).port();
    }
}
