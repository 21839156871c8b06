package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterarium.model.Sample;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class CompletenessTest {
    @Test
    void aPausedNodeIsMissingBeforeItsSilenceIsNoticed() {
        assertThat(Completeness.isWhole(with(ProcessState.RUNNING))).isTrue();
        assertThat(Completeness.isWhole(with(ProcessState.UNKNOWN))).isTrue();
        assertThat(Completeness.isWhole(with(ProcessState.PAUSED))).isFalse();
    }

    private static DeploymentSnapshot with(ProcessState first) {
        Map<NodeId, NodeStatus> nodes = Sample.healthy().nodes().stream()
                .map(node -> new NodeStatus(
                        node.id(),
                        node.id().equals(Sample.M1) ? first : ProcessState.RUNNING,
                        true,
                        0,
                        0,
                        0,
                        0,
                        0,
                        OptionalLong.empty(),
                        true,
                        "",
                        false))
                .collect(Collectors.toMap(NodeStatus::id, Function.identity()));
        return new DeploymentSnapshot(
                0, Sample.healthy(), List.of(), nodes, new ClusterHealth(true, SlotSet.ALL, 1), ProbeReport.NONE);
    }
}
