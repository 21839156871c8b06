package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.FixPlanner.FixOption;
import org.clusterarium.model.plan.FixPlanner.FixPlan;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

/** Master 1 has just died, and no node has flagged it. Replica 4 has its keys. Replica 3 has come from master 0, and has not synced. */
class LostMasterTest {
    private static final ClusterTopology CLUSTER =
            Clusters.change(Clusters.fresh(3, 0, 1), id(3), node -> node.asReplicaOf(id(1)));
    private static final Map<NodeId, ServerState> STATES = Map.of(
            id(0),
            state("master", "first", 900),
            id(2),
            state("master", "third", 1),
            id(3),
            state("slave", "first", 900),
            id(4),
            state("slave", "second", 50));
    private static final ClusterPicture PICTURE = new ClusterPicture(CLUSTER, Map.of(), STATES, SlotFigures.UNKNOWN);

    @Test
    void theOffsetOfAnotherShardDoesNotCount() {
        assertThat(FailoverPlanner.bestAfterLoss(PICTURE, PICTURE.member(id(1))).map(ClusterNode::id))
                .contains(id(4));
    }

    @Test
    void aFailoverNamesTheNodeTimeout() {
        assertThatThrownBy(() -> FailoverPlanner.plan(
                        PICTURE, new FailoverPlanner.FailoverRequest(id(1), Optional.empty(), false)))
                .hasMessageContaining("cluster-node-timeout");
    }

    @Test
    void theKeysOfAnotherShardAreNoCopy() {
        assertThatThrownBy(() -> RemoveNodePlanner.plan(
                        PICTURE, new RemoveNodePlanner.RemoveNodeRequest(id(4), Measure.SLOTS, false, false)))
                .hasMessageContaining("last copy");
    }

    @Test
    void aRepairGivesUpNoSlotsWhileAReplicaLives() {
        ClusterTopology seen = Clusters.change(
                CLUSTER,
                id(1),
                node -> new ClusterNode(
                        node.id(),
                        node.address(),
                        "",
                        node.flags(),
                        node.masterId(),
                        0,
                        0,
                        node.configEpoch(),
                        false,
                        node.slots(),
                        List.of()));
        List<NodeView> views = STATES.keySet().stream()
                .sorted()
                .map(node -> new NodeView(node, seen))
                .toList();
        ClusterObservation observation = new ClusterObservation(views, Map.of(), STATES, Map.of(), Map.of());

        FixPlan fix = FixPlanner.plan(new FixRequest(observation, SlotHoldings.NONE, Set.of(FixOption.GIVE_UP_SLOTS)));

        assertThat(fix.plan().steps()).isEmpty();
        assertThat(fix.left()).extracting(Reason::what).containsExactly(FixObstacle.OWNER_REPLACEABLE);
    }

    @Test
    void onlyThePromotionOfTheMovedReplicaHasARisk() {
        assertThat(risksOfPromoting(3)).contains(new Risk.ForeignSuccessor(id(3), id(1)));
        assertThat(risksOfPromoting(4))
                .doesNotHaveAnyElementsOfTypes(Risk.ForeignSuccessor.class, Risk.StaleSuccessor.class);
    }

    private static List<Risk> risksOfPromoting(int replica) {
        Plan plan = PlanBuilder.of(Plan.PlanKind.FAILOVER, PICTURE)
                .add(new PlanStep.Failover(id(replica), id(1), FailoverMode.FORCE))
                .build();
        return PlanPreview.of(plan, PICTURE, MoveRates.DEFAULT).risks();
    }

    private static ServerState state(String role, String history, long offset) {
        return ServerState.of(
                NodeInfo.parse("role:%s\nmaster_replid:%s\nslave_repl_offset:%d\ndb0:keys=10"
                        .formatted(role, history, offset)),
                false);
    }
}
