package org.clusterarium.views.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SentinelResetPhaseTest {
    private static final long SECOND = 1_000_000;

    private static final NodeId SENTINEL = new NodeId("5".repeat(NodeId.LENGTH));

    @ParameterizedTest
    @ValueSource(strings = {"+reset-master", "-monitor"})
    void aResetEndsTheSuspicionOfAMasterThatAnswers(String event) {
        assertThat(Phase.of(withReset(true, event), 30 * SECOND))
                .endsWith(
                        new Phase(Phase.Kind.SUSPECTED, 10 * SECOND, 15 * SECOND),
                        new Phase(Phase.Kind.ANSWERS, 15 * SECOND, 30 * SECOND));
    }

    @Test
    void aDeadMasterIsOnlySilentBetweenAResetAndTheNextSuspicion() {
        RecordedTimeline timeline = withReset(false, "+reset-master");
        timeline.append(new TraceEvent.SentinelPublished(25 * SECOND, SENTINEL, "+sdown", "master shop 10.0.0.2 6379"));

        assertThat(Phase.of(timeline, 30 * SECOND))
                .endsWith(
                        new Phase(Phase.Kind.SUSPECTED, 10 * SECOND, 15 * SECOND),
                        new Phase(Phase.Kind.SILENT, 15 * SECOND, 25 * SECOND),
                        new Phase(Phase.Kind.SUSPECTED, 25 * SECOND, 30 * SECOND));
    }

    private static RecordedTimeline withReset(boolean isAlive, String event) {
        NodeId master = AddressId.of(NodeAddress.of("10.0.0.2", 6379));
        ClusterTopology servers = new ClusterTopology(
                Shape.REPLICATION,
                ClusterNodesParser.parse(master.value() + " 10.0.0.2:6379@0 master - 0 0 0 connected")
                        .nodes());
        NodeStatus status = new NodeStatus(
                master, ProcessState.UNKNOWN, isAlive, 1, 0, 0, 0, 0, OptionalLong.empty(), false, "", false);
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(new DeploymentSnapshot(
                0, servers, List.of(), Map.of(master, status), ClusterHealth.UNKNOWN, ProbeReport.NONE));

        timeline.append(new TraceEvent.SentinelPublished(10 * SECOND, SENTINEL, "+sdown", "master shop 10.0.0.2 6379"));
        timeline.append(new TraceEvent.SentinelPublished(15 * SECOND, SENTINEL, event, "master shop 10.0.0.2 6379"));
        return timeline;
    }
}
