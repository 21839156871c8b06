package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.Sample;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class UnfinishedOperationTest {
    @Test
    void theRollbackOfAnUpgradeNamesAServerThatCannotCopyFromItsNewMaster() {
        assertThat(rollbackRisks("redis 8.6.3"))
                .containsExactly(new Risk.CannotFollow(Sample.R2, "Redis 7.2.11", Sample.M2, "Redis 8.6.3"));
    }

    @Test
    void aRollbackBeforeTheRestartHasNoSuchRisk() {
        assertThat(rollbackRisks("redis 7.2.11")).isEmpty();
    }

    private static List<Risk> rollbackRisks(String versionOfFormerMaster) {
        ClusterTopology before = Sample.healthy();
        ClusterTopology now = Sample.returned();
        Plan plan = FailoverPlanner.plan(
                ClusterPicture.of(before), new FailoverRequest(Sample.M2, Optional.empty(), false));
        OperationState state = OperationState.of(Operation.prepare("upgrade", plan, before, 100))
                .after(new OperationEvent.Begun(0))
                .after(new OperationEvent.Done(0));
        List<NodeView> views =
                now.nodes().stream().map(node -> new NodeView(node.id(), now)).toList();
        DeploymentSnapshot snapshot = Sample.snapshot(1, now)
                .withNodes(Map.of(
                        Sample.M2,
                        status(Sample.M2, versionOfFormerMaster),
                        Sample.R2,
                        status(Sample.R2, "redis 7.2.11")));
        return new UnfinishedOperation(state, 0, RecoveryAdvisor.advise(state, views)).rollbackRisks(snapshot);
    }

    private static NodeStatus status(NodeId node, String version) {
        return new NodeStatus(
                node, ProcessState.RUNNING, true, 1, 0, 0, 0, 0, OptionalLong.empty(), true, version, false);
    }
}
