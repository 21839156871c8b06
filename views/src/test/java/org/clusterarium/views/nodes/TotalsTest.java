package org.clusterarium.views.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleSimulation;
import org.clusterarium.views.moment.MomentViewModel;
import org.junit.jupiter.api.Test;

class TotalsTest {
    private final MomentViewModel moment = new MomentViewModel();

    @Test
    void aMasterThatLivesBehindABrokenNetworkHasKeysThatCountNoMore() {
        SampleSimulation sample = SampleSimulation.at(SampleDeployment.END);
        DeploymentSnapshot calm = sample.timeline().snapshotAt(SampleDeployment.START);
        DeploymentSnapshot replaced = sample.timeline().snapshotAt(SampleDeployment.COVERED);
        Map<NodeId, ClusterTopology> views = new HashMap<>(replaced.views());
        views.put(
                SampleDeployment.HOST02_6381,
                calm.topology()
                        .with(calm.topology().nodes().stream()
                                .map(node -> node.id().equals(SampleDeployment.HOST02_6381)
                                        ? node
                                        : node.withFlags(Set.of(NodeFlag.MASTER, NodeFlag.PFAIL)))
                                .toList()));
        long now = SampleDeployment.END + 1;
        sample.journal()
                .append(new DeploymentSnapshot(
                        now,
                        replaced.topology(),
                        calm.hosts(),
                        calm.nodes(),
                        replaced.health(),
                        replaced.probe(),
                        views));
        sample.setNow(now);
        moment.deployment().set(Optional.of(sample));
        moment.seek(now);

        assertThat(Totals.of(moment.snapshot().get()).keys())
                .isEqualTo(Stream.of(
                                SampleDeployment.HOST01_6381,
                                SampleDeployment.HOST01_6382,
                                SampleDeployment.HOST03_6381)
                        .mapToLong(id ->
                                Objects.requireNonNull(calm.nodes().get(id)).keys())
                        .sum());
    }

    @Test
    void totalsCountOnlyWhatAnswers() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.KILL + 1_000_000);
        moment.deployment().set(Optional.of(sample));

        Totals totals = Totals.of(moment.snapshot().get());

        assertThat(totals.nodes()).isEqualTo(6);
        assertThat(totals.dataBytes()).as("of the masters only").isPositive().isLessThan(totals.memoryBytes());
        assertThat(totals.answering()).isEqualTo(4);
        assertThat(totals.masters()).isEqualTo(2);
        assertThat(totals.replicas()).isEqualTo(2);
    }
}
