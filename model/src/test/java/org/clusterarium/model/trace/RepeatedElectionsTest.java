package org.clusterarium.model.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.Sentinels;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class RepeatedElectionsTest {
    private static final long SECOND = 1_000_000;

    @Test
    void electionsForAMasterThatOnlySentinelsConsiderDownAreOneStory() {
        assertThat(startOfTwoElections(new Sentinels(3).master("master,s_down,o_down")))
                .isEqualTo(10 * SECOND);
        assertThat(startOfTwoElections(new Sentinels(3))).isEqualTo(30 * SECOND);
    }

    private static long startOfTwoElections(Sentinels sentinels) {
        NodeAddress address = Sentinels.server(1);
        ClusterNode master =
                ClusterNode.of(AddressId.of(address), address, NodeFlag.MASTER, Optional.empty(), SlotSet.EMPTY);
        NodeStatus answer = new NodeStatus(
                master.id(), ProcessState.UNKNOWN, true, 0, 0, 0, 0, 0, OptionalLong.empty(), true, "", false);
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(new DeploymentSnapshot(
                        0,
                        new ClusterTopology(Shape.REPLICATION, List.of(master)),
                        List.of(),
                        Map.of(master.id(), answer),
                        ClusterHealth.UNKNOWN,
                        ProbeReport.NONE)
                .with(sentinels.reports()));
        for (long micros : List.of(10 * SECOND, 30 * SECOND)) {
            timeline.append(
                    new TraceEvent.SentinelPublished(micros, AddressId.of(Sentinels.sentinel(1)), "+try-failover", ""));
        }
        return FailoverStory.latestStartMicros(timeline, 40 * SECOND).orElseThrow();
    }
}
