package org.clusterarium.model.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.Sample;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitBrainTest {
    private static final TraceEvent.Promoted PROMOTION = new TraceEvent.Promoted(0, Sample.R2, Sample.M2, 7);

    @Test
    void aFirstPollThatStillShowsTheReplicaHidesNoSplitBrain() {
        assertThat(isSplit(false, true, true)).isTrue();
    }

    @Test
    void onePollWithTwoMastersIsOnlyAHandover() {
        assertThat(isSplit(false, true, false, false)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"20000, false", "500000, true"})
    void withoutSentinelsTwoMastersInOnePollCountOnlyIfNoneStepsDownAtOnce(long steppedDownMicros, boolean isSplit) {
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(pair(1, "master -"));
        timeline.append(pair(steppedDownMicros, "slave " + Sample.R2.value()));

        assertThat(SplitBrain.between(Sample.M2, Sample.R2, PROMOTION, timeline).isPresent())
                .isEqualTo(isSplit);
    }

    /** @param role of the old master, as in CLUSTER NODES */
    private static DeploymentSnapshot pair(long micros, String role) {
        String nodes = Sample.M2.value() + " 10.0.0.1:6379@0 " + role + " 0 0 0 connected\n" + Sample.R2.value()
                + " 10.0.0.2:6379@0 master - 0 0 0 connected";
        return new DeploymentSnapshot(
                micros,
                new ClusterTopology(
                        Shape.REPLICATION, ClusterNodesParser.parse(nodes).nodes()),
                List.of(),
                Map.of(Sample.M2, answering(Sample.M2, micros), Sample.R2, answering(Sample.R2, micros)),
                ClusterHealth.UNKNOWN,
                ProbeReport.NONE);
    }

    private static NodeStatus answering(NodeId node, long micros) {
        return new NodeStatus(
                node,
                ProcessState.RUNNING,
                true,
                micros,
                0,
                0,
                0,
                0,
                OptionalLong.empty(),
                true,
                "",
                false,
                Set.of(),
                "");
    }

    /** @param claims for each poll, whether the successor claims the slots of its old master, which still claims them too */
    private static boolean isSplit(boolean... claims) {
        RecordedTimeline timeline = new RecordedTimeline();
        for (int i = 0; i < claims.length; i++) {
            long micros = 1 + i * 250_000L;
            timeline.append(new DeploymentSnapshot(
                    micros,
                    Sample.healthy(),
                    List.of(),
                    Map.of(Sample.M2, answering(Sample.M2, micros)),
                    ClusterHealth.UNKNOWN,
                    ProbeReport.NONE,
                    Map.of(
                            Sample.M2,
                            Sample.healthy(),
                            Sample.R2,
                            claims[i] ? Sample.failedOver() : Sample.healthy())));
        }
        return SplitBrain.between(Sample.M2, Sample.R2, PROMOTION, timeline).isPresent();
    }
}
