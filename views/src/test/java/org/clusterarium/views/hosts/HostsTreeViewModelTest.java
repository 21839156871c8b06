package org.clusterarium.views.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleSimulation;
import org.clusterarium.views.moment.AnswerTimes;
import org.clusterarium.views.moment.MomentViewModel;
import org.junit.jupiter.api.Test;

class HostsTreeViewModelTest {
    private final MomentViewModel moment = new MomentViewModel();
    private final HostsTreeViewModel tree = new HostsTreeViewModel(moment, new AnswerTimes(moment));

    private TreeRow.NodeRow node(NodeId id) {
        return (TreeRow.NodeRow) tree.node(id).orElseThrow();
    }

    @Test
    void hostsHoldTheirNodesWithRoleShardAndFigures() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));

        assertThat(tree.branches().get())
                .extracting(branch -> branch.host().name())
                .containsExactly("host01", "host02", "host03");
        assertThat(node(SampleDeployment.HOST01_6381).role()).isEqualTo(new TreeRow.Role(true, 0));
        assertThat(node(SampleDeployment.HOST01_6381).figures().slots()).hasValue(5461);
        assertThat(node(SampleDeployment.HOST01_6382).masterName()).contains("02:6381");
        assertThat(node(SampleDeployment.HOST01_6382).role()).isEqualTo(new TreeRow.Role(false, 1));
    }

    @Test
    void aHostThatIsCalledByItsAddressIsNotToldTwiceWhereItIs() {
        assertThat(new TreeRow.HostRow("10.0.0.1", "10.0.0.1", ProcessState.UNKNOWN).place())
                .isEmpty();
        assertThat(new TreeRow.HostRow("host01", "10.0.0.1", ProcessState.UNKNOWN).place())
                .isEqualTo("10.0.0.1");
    }

    @Test
    void whatIsFoldedStaysSo() {
        tree.fold("host02", true);
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));
        assertThat(tree.isFolded("host02")).isTrue();
        tree.fold("host02", false);
        assertThat(tree.isFolded("host02")).isFalse();
    }

    @Test
    void badgesFollowTheFailoverStepByStep() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));

        moment.seek(SampleDeployment.KILL + 1_000_000);
        assertThat(node(SampleDeployment.HOST02_6381).badge()).isEqualTo(NodeBadge.KILLED);
        moment.seek(SampleDeployment.FIRST_PFAIL);
        assertThat(node(SampleDeployment.HOST02_6381).badge()).isEqualTo(NodeBadge.PFAIL);
        moment.seek(SampleDeployment.FAIL);
        assertThat(node(SampleDeployment.HOST02_6381).badge()).isEqualTo(NodeBadge.FAIL);
        assertThat(node(SampleDeployment.HOST01_6382).badge()).isEqualTo(NodeBadge.NONE);
        moment.seek(SampleDeployment.PROMOTION);
        assertThat(node(SampleDeployment.HOST01_6382).badge()).isEqualTo(NodeBadge.PROMOTED);
    }

    @Test
    void aMasterThatLivesBehindABrokenNetworkIsCutOffAndItsKeysCountNoMore() {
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

        assertThat(node(SampleDeployment.HOST02_6381).badge()).isEqualTo(NodeBadge.CUT_OFF);
        assertThat(tree.totals().get().keys())
                .isEqualTo(Stream.of(
                                SampleDeployment.HOST01_6381,
                                SampleDeployment.HOST01_6382,
                                SampleDeployment.HOST03_6381)
                        .mapToLong(id ->
                                Objects.requireNonNull(calm.nodes().get(id)).keys())
                        .sum());
    }

    @Test
    void aShardKeepsItsNumberThroughTheFailover() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));

        moment.seek(SampleDeployment.PROMOTION);

        assertThat(node(SampleDeployment.HOST01_6382).role()).isEqualTo(new TreeRow.Role(true, 1));
    }

    @Test
    void totalsCountOnlyWhatAnswers() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.KILL + 1_000_000);
        moment.deployment().set(Optional.of(sample));

        Totals totals = tree.totals().get();

        assertThat(totals.nodes()).isEqualTo(6);
        assertThat(totals.dataBytes()).as("of the masters only").isPositive().isLessThan(totals.memoryBytes());
        assertThat(totals.answering()).isEqualTo(4);
        assertThat(totals.masters()).isEqualTo(2);
        assertThat(totals.replicas()).isEqualTo(2);
        assertThat(tree.host("host02"))
                .map(row -> ((TreeRow.HostRow) row).state())
                .contains(ProcessState.KILLED);
    }
}
