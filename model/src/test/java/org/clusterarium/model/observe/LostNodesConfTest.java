package org.clusterarium.model.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.parse.ClusterInfo;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** A server that starts without its nodes.conf has a new id, is alone, and claims the slots of its keys. */
class LostNodesConfTest {
    private static final String SURVIVOR = line(1, "myself,master - 0 0 1 connected 0-7999");
    private static final String GHOST = id(8).value() + " :0@0 master,noaddr - 0 0 7 disconnected 8000-16383";

    @Test
    void mastersJoinEachOtherWithTheirKeys() {
        List<NodeObservation> answers = List.of(alone(1, "5 70"), alone(2, "6000 6001"), alone(3, "16000"));
        assertThat(MemberViews.foreignAnswers(answers)).isEmpty();
        ClusterTopology after = repaired(answers);
        assertThat(after.slotsOf(id(1)).contains(70)).isTrue();
        assertThat(after.slotsOf(id(2)).contains(6000)).isTrue();
        assertThat(after.slotsOf(id(3)).contains(16000)).isTrue();
        assertThat(fix(answers).plan().steps())
                .filteredOn(PlanStep.Meet.class::isInstance)
                .hasSize(2);
    }

    @Test
    void onlyOneOfTwoCopiesOfAShardBecomesAMaster() {
        assertThat(MemberViews.foreignAnswers(List.of(alone(1, "5 70"), alone(2, "6000"), alone(3, "6000"))))
                .hasSize(1);
        assertThat(MemberViews.foreignAnswers(List.of(alone(1, "0-16383"), alone(2, "0-16383"))))
                .as("two clusters")
                .hasSize(1);
    }

    @Test
    void aMasterWithoutReplicaTakesThePlaceOfItsOldId() {
        List<NodeObservation> answers = List.of(alone(2, "9000"), answer(1, SURVIVOR, GHOST));
        assertThat(fix(answers).plan().steps()).startsWith(new PlanStep.SetConfigEpoch(id(2), 8));
        ClusterTopology after = repaired(answers);
        assertThat(after.slotsOf(id(2)).size()).isEqualTo(8384);
        assertThat(after.node(id(8))).isEmpty();
    }

    @Test
    void aLivingReplicaComesFirst() {
        NodeObservation returned = alone(2, "9000");
        String replica = line(3, "slave " + id(8).value() + " 0 0 7 connected");
        assertThat(MemberViews.foreignAnswers(List.of(returned, answer(1, SURVIVOR, GHOST, replica))))
                .containsExactly(returned);
    }

    private static ClusterTopology repaired(List<NodeObservation> answers) {
        FixPlanner.FixPlan fix = fix(answers);
        assertThat(fix.left()).isEmpty();
        assertThat(fix.plan().steps()).doesNotHaveAnyElementsOfTypes(PlanStep.YieldSlots.class, PlanStep.Reset.class);
        ClusterTopology after = Projection.after(MergedView.of(MemberViews.of(answers)), fix.plan());
        assertThat(after.coveredSlots()).isEqualTo(SlotSet.ALL);
        return after;
    }

    private static FixPlanner.FixPlan fix(List<NodeObservation> answers) {
        ClusterObservation observation = ClusterObservation.of(MemberViews.of(answers));
        return FixPlanner.plan(new FixPlanner.FixRequest(observation, SlotHoldings.NONE, Set.of()));
    }

    private static NodeId id(int node) {
        return new NodeId(Integer.toString(node).repeat(NodeId.LENGTH));
    }

    private static String line(int node, String rest) {
        return id(node).value() + " 127.0.0.1:700" + node + "@1700" + node + " " + rest;
    }

    private static NodeObservation alone(int node, String slots) {
        return answer(node, line(node, "myself,master - 0 0 0 connected " + slots));
    }

    private static NodeObservation answer(int node, String... lines) {
        return new NodeObservation(
                NodeAddress.of("127.0.0.1", 7000 + node).withoutBus(),
                1,
                ClusterNodesParser.parse(String.join("\n", lines) + "\n"),
                NodeInfo.parse("role:master\r\n"),
                ClusterInfo.parse("cluster_state:fail\r\n"),
                0);
    }
}
