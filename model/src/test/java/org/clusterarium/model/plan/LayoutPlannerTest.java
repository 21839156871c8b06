package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.model.plan.Clusters.id;
import static org.clusterarium.model.plan.DrawnJob.newcomer;

import java.util.List;
import org.clusterarium.model.check.PlacementCheck;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.junit.jupiter.api.Test;

class LayoutPlannerTest {
    /** Master i is on host i, and its replica on the next host. */
    private final ClusterPicture three = ClusterPicture.of(Clusters.fresh(3, 0, 1));

    @Test
    void aShardOnOneNewHostExchangesOneReplicaWithoutDroppingACopy() {
        Plan plan = LayoutPlanner.addShard(three, List.of(newcomer(6, 3), newcomer(7, 3)));

        assertThat(plan.steps())
                .filteredOn(PlanStep.Replicate.class::isInstance)
                .hasSize(2);
        assertThat(plan.movedSlots().size()).isEqualTo(4_096);
        assertThat(PlacementCheck.check(Projection.after(three.topology(), plan), three.domains()))
                .isEmpty();
        assertThat(PlanPreview.of(plan, three, MoveRates.DEFAULT).risks())
                .allMatch(risk -> risk.level() == Risk.Level.LOW);
    }

    @Test
    void aShardLeavesWithoutASync() {
        ClusterPicture four = ClusterPicture.of(Clusters.fresh(4, 0, 1));

        Plan plan = LayoutPlanner.removeShard(four, id(7), false);

        assertThat(plan.steps()).noneMatch(PlanStep.Replicate.class::isInstance);
        assertThat(plan.movedSlots()).isEqualTo(four.topology().slotsOf(id(3)));
        assertThat(plan.leavingNodes().map(Plan.PlannedNode::id)).containsExactly(id(7), id(3));
    }

    @Test
    void aDeadHostIsReplacedAlsoBeforeItsMasterHasASuccessor() {
        ClusterPicture damaged = three.with(Clusters.failed(Clusters.failed(three.topology(), id(0)), id(5)));

        Plan plan =
                LayoutPlanner.replaceHost(damaged, replacement("10.0.0.0", List.of(newcomer(6, 3), newcomer(7, 3))));

        ClusterTopology after = Projection.after(damaged.topology(), plan);
        assertThat(plan.steps().getFirst()).isEqualTo(new PlanStep.Failover(id(3), id(0), FailoverMode.FORCE));
        assertThat(after.nodes()).hasSize(6).allMatch(ClusterNode::isUsable);
        assertThat(PlacementCheck.check(after, three.domains())).isEmpty();
    }

    @Test
    void aSoundClusterStaysAsItIs() {
        assertThat(LayoutPlanner.spread(three, List.of()).steps()).isEmpty();
    }

    @Test
    void aNewNodeIsProposedAsAReplicaOnlyWhereOneIsMissing() {
        assertThat(LayoutPlanner.lacksReplica(three)).isFalse();
        assertThat(LayoutPlanner.lacksReplica(three.with(Clusters.failed(three.topology(), id(5)))))
                .isTrue();
    }

    @Test
    void impossibleJobsAreRefused() {
        assertThatThrownBy(() -> LayoutPlanner.replaceHost(three, replacement("elsewhere", List.of())))
                .hasMessageContaining("elsewhere");
        assertThatThrownBy(() -> LayoutPlanner.addShard(three, List.of(newcomer(6, 3), newcomer(6, 3))))
                .hasMessageContaining("twice");
        assertThatThrownBy(() -> LayoutPlanner.replaceHost(
                        ClusterPicture.of(Clusters.fresh(3, 0, 0)), replacement("10.0.0.0", List.of())))
                .hasMessageContaining("no server on another host");
    }

    private static HostReplacement replacement(String host, List<EmptyNode> servers) {
        return new HostReplacement(host, servers, List.of(), List.of(), false);
    }
}
