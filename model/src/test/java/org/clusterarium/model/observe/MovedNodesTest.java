package org.clusterarium.model.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.parse.ClusterInfo;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.FixPlanner.FixPlan;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node without cluster-announce-ip goes on listing itself at the address in its nodes.conf, here 10.0.0.2. */
class MovedNodesTest {
    private static final NodeId PEER = id(0);
    private static final NodeId MOVED = id(1);

    @ParameterizedTest
    @CsvSource({
        "10.0.0.2, 'master,fail?', disconnected, 10.0.0.9",
        "10.0.0.9, master, connected, 10.0.0.9",
        "10.0.0.2, master, connected, 10.0.0.2"
    })
    void aNodeIsWhereItAnswersUnlessItsPeerReachesItElsewhere(
            String listed, String flags, String link, String expected) {
        String peer = PEER.value() + " 10.0.0.1:6379@16379 %smaster - 0 0 1 connected 0-7999\n";
        String moved = MOVED.value() + " %s:6379@16379 %s - 0 0 2 %s 8000-16383\n";
        List<NodeObservation> answers = List.of(
                answer("10.0.0.1", peer.formatted("myself,") + moved.formatted(listed, flags, link)),
                answer("10.0.0.9", peer.formatted("") + moved.formatted("10.0.0.2", "myself,master", "connected")));

        assertThat(MergedView.of(MemberViews.of(answers))
                        .node(MOVED)
                        .orElseThrow()
                        .address()
                        .host())
                .isEqualTo(expected);
    }

    @Test
    void afterAllHaveMovedEachReplicaMeetsItsMasterBeforeGossipCanTellIt() {
        List<String> roles = List.of(
                "master%s - 0 0 1 connected 0-7999",
                "master%s - 0 0 2 connected 8000-16383",
                "slave%s " + id(0).value() + " 0 0 1 connected",
                "slave%s " + id(1).value() + " 0 0 2 connected");
        List<NodeObservation> answers = new ArrayList<>();
        for (int self = 0; self < roles.size(); self++) {
            StringBuilder view = new StringBuilder();
            for (int node = 0; node < roles.size(); node++) {
                view.append(id(node).value() + " 10.0.0." + (node + 1) + ":6379@16379 ")
                        .append(roles.get(node).formatted(node == self ? ",myself" : ",fail?") + "\n");
            }
            answers.add(answer("10.0.1." + (self + 1), view.toString()));
        }

        FixPlan fix = FixPlanner.plan(
                new FixRequest(ClusterObservation.of(MemberViews.of(answers)), SlotHoldings.NONE, Set.of()));

        assertThat(fix.left()).isEmpty();
        assertThat(fix.plan().steps())
                .containsExactly(
                        new PlanStep.Meet(id(2), id(0)),
                        new PlanStep.Meet(id(3), id(1)),
                        new PlanStep.Meet(id(0), id(1)),
                        new PlanStep.AwaitAgreement(4));
    }

    private static NodeId id(int node) {
        return new NodeId(Integer.toString(node + 1).repeat(NodeId.LENGTH));
    }

    private static NodeObservation answer(String host, String view) {
        return new NodeObservation(
                NodeAddress.of(host, 6379).withoutBus(),
                1,
                ClusterNodesParser.parse(view),
                NodeInfo.parse("role:master\r\n"),
                ClusterInfo.parse("cluster_state:ok\r\n"),
                0);
    }
}
