package org.clusterarium.views.wizard.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.wizard.catalog.WizardRequests.make;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.wizard.NodeOption;
import org.clusterarium.views.wizard.OptionWords;
import org.clusterarium.views.wizard.WizardBench;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.junit.jupiter.api.Test;

class FailoverViewModelTest {
    private final WizardBench bench = new WizardBench();

    /** As after a failure: its host is back, and the host of its replica has two masters. */
    @Test
    void withoutAWishTheMastersAreSpreadAgain() {
        bench.operations()
                .showing(SampleOperations.survey(
                        new SampleDeployment(SampleDeployment.END).timeline().snapshotAt(SampleDeployment.END)));
        FailoverViewModel request = bench.open(make(WizardKind.FAILOVER, Optional.empty(), FailoverViewModel.class));
        assertThat(request.master().chosen().orElseThrow().id()).isEqualTo(SampleDeployment.HOST01_6382);
        assertThat(request.replica().chosen().orElseThrow().id()).isEqualTo(SampleDeployment.HOST02_6381);
    }

    @Test
    void aReplicaThatWasPointedAtTakesOverFromItsMaster() {
        FailoverViewModel request = bench.open(
                make(WizardKind.FAILOVER, Optional.of(SampleDeployment.HOST01_6382), FailoverViewModel.class));
        assertThat(request.replica().chosen().orElseThrow().id()).isEqualTo(SampleDeployment.HOST01_6382);
        assertThat(bench.plan().steps().get(0)).isInstanceOfSatisfying(PlanStep.Failover.class, step -> {
            assertThat(step.replica()).isEqualTo(SampleDeployment.HOST01_6382);
            assertThat(step.master())
                    .isEqualTo(request.master().chosen().orElseThrow().id());
        });
    }

    @Test
    void theReplicaWithTheNewestDataIsProposedAlsoWhenTheMasterIsDead() {
        DeploymentSnapshot now = bench.deployment().timeline().snapshotAt(SampleDeployment.START);
        NodeId master = SampleDeployment.HOST02_6381;
        NodeId stale = SampleDeployment.HOST01_6382;
        NodeId newest = SampleDeployment.HOST03_6382;
        ClusterTopology twoReplicas = new ClusterTopology(
                now.topology().shape(),
                now.topology().nodes().stream()
                        .map(node -> node.id().equals(newest) ? node.asReplicaOf(master) : node)
                        .toList());
        ClusterSurvey seen = SampleOperations.survey(now, twoReplicas);
        ClusterPicture picture = new ClusterPicture(
                twoReplicas,
                seen.picture().domains(),
                Map.of(stale, at(stale, 3_000), newest, at(newest, 170_000)),
                SlotFigures.UNKNOWN);
        bench.operations()
                .showing(new ClusterSurvey(
                        seen.timeMicros(),
                        seen.observation(),
                        picture,
                        seen.holdings(),
                        seen.troubles(),
                        seen.stored()));

        FailoverViewModel request = bench.open(make(WizardKind.FAILOVER, Optional.of(master), FailoverViewModel.class));

        assertThat(request.replica().options().get()).extracting(NodeOption::id).containsExactly(newest, stale);
    }

    @Test
    void aReplicaThatLacksKeysIsNeitherProposedNorInSync() {
        DeploymentSnapshot now = bench.deployment().timeline().snapshotAt(SampleDeployment.START);
        NodeId master = SampleDeployment.HOST02_6381;
        NodeId empty = SampleDeployment.HOST01_6382;
        NodeId full = SampleDeployment.HOST03_6382;
        ClusterTopology twoReplicas = now.topology()
                .with(now.topology().nodes().stream()
                        .map(node -> node.id().equals(full) ? node.asReplicaOf(master) : node)
                        .toList());
        String linked = "role:slave\r\nmaster_link_status:up\r\nslave_repl_offset:500";
        Map<NodeId, ServerState> facts = Map.of(
                master,
                holding(1_000, "role:master\r\nmaster_repl_offset:500"),
                empty,
                holding(0, linked),
                full,
                holding(1_000, linked));
        ClusterSurvey seen = SampleOperations.survey(now, twoReplicas);
        ClusterPicture picture = new ClusterPicture(twoReplicas, seen.picture().domains(), facts, SlotFigures.UNKNOWN);
        bench.operations()
                .showing(new ClusterSurvey(
                        seen.timeMicros(), seen.observation(), picture, seen.holdings(), seen.troubles()));

        FailoverViewModel request = bench.open(make(WizardKind.FAILOVER, Optional.of(master), FailoverViewModel.class));

        assertThat(request.replica().chosen().orElseThrow().id()).isEqualTo(full);
        assertThat(request.replica().options().get())
                .map(new OptionWords(Locale.ENGLISH)::lag)
                .containsExactly("in sync", "lacks keys");
    }

    private static ServerState holding(long keys, String replication) {
        String info = "redis_version:6.0.20\r\n" + replication + "\r\ndb0:keys=" + keys + ",expires=0\r\n";
        return ServerState.of(NodeInfo.of(InfoReply.parse(info)), false);
    }

    private static ServerState at(NodeId replica, long offset) {
        return ServerState.of(new NodeStatus(
                replica, ProcessState.UNKNOWN, true, 1, 1, 0, 0, offset, OptionalLong.empty(), false, "", false));
    }

    @Test
    void planningAgainKeepsTheChoicesAndTakesTheNewState() {
        bench.open(make(WizardKind.FAILOVER, Optional.of(SampleDeployment.HOST02_6382), FailoverViewModel.class));
        bench.frame().next();
        Plan first = bench.staged().getFirst();
        DeploymentSnapshot later =
                new SampleDeployment(SampleDeployment.END).timeline().snapshotAt(SampleDeployment.END);

        Plan second = bench.frame().replan(first, SampleOperations.survey(later));

        assertThat(second.steps()).isEqualTo(first.steps());
        assertThat(second.madeFor().epoch()).isGreaterThan(first.madeFor().epoch());
    }
}
