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
import org.junit.jupiter.api.Test;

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

    /** @param claims for each poll, whether the successor claims the slots of its old master, which still claims them too */
    private static boolean isSplit(boolean... claims) {
        RecordedTimeline timeline = new RecordedTimeline();
        for (int i = 0; i < claims.length; i++) {
            long micros = 1 + i * 250_000L;
            NodeStatus answering = new NodeStatus(
                    Sample.M2,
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
            timeline.append(new DeploymentSnapshot(
                    micros,
                    Sample.healthy(),
                    List.of(),
                    Map.of(Sample.M2, answering),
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
