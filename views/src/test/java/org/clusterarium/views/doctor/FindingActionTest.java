package org.clusterarium.views.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.SampleDeployment;
import org.junit.jupiter.api.Test;

class FindingActionTest {
    private final ClusterTopology topology = new SampleDeployment(SampleDeployment.START)
            .timeline()
            .snapshotAt(SampleDeployment.START)
            .topology();
    private final NodeId master = topology.masters().getFirst().id();

    @Test
    void findingsOfSentinelsAndOfSlowOrFullNodesHaveAButton() {
        assertThat(Stream.of(
                                new SentinelFinding.MasterDown(
                                        "main", master, FailoverOutlook.Obstacle.NONE, List.of(), 5_000),
                                new SentinelFinding.NoFitReplica("main", List.of()),
                                new SentinelFinding.Dead(master, "main", 3, 2),
                                new MembershipFinding.SlowNode(master, 650),
                                new ServiceFinding.MemoryFull(master, 1))
                        .map(finding -> FindingAction.of(finding, topology, node -> 0)
                                .orElseThrow()
                                .key()))
                .containsExactly(
                        "action.FAILOVER",
                        "action.ADD_NODE",
                        "action.sentinels",
                        "action.slowlog",
                        "action.configuration");
    }

    @Test
    void aMasterThatSavesNothingLeadsToItsConfiguration() {
        Finding finding = new SentinelFinding.RestartsEmpty("shop", new NodeId("a".repeat(40)));

        assertThat(FindingAction.of(finding, ClusterTopology.EMPTY, node -> 0).map(FindingAction::page))
                .contains("configuration");
    }
}
