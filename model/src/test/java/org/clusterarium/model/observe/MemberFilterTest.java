package org.clusterarium.model.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.clusterarium.model.parse.ClusterInfo;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class MemberFilterTest {
    private static final String SEED = "a".repeat(40);
    private static final String OTHER = "b".repeat(40);
    private static final String STRANGER = "c".repeat(40);

    /** The others of a deployment are asked after its seeds, and one that is busy answers late. */
    @Test
    void aSeedCountsHoweverLongAnotherNodeTookToAnswer() {
        List<NodeObservation> answers = List.of(
                answer(7000, 1_000_000, SEED, OTHER), answer(7001, 4_900_000, OTHER, SEED), answer(7002, 9, STRANGER));
        Set<NodeId> members = new HashSet<>();
        assertThat(MemberViews.withoutStrangers(answers, Set.of(address(7000)), members))
                .containsExactly(answers.get(0), answers.get(1));
        assertThat(members).containsExactlyInAnyOrder(new NodeId(SEED), new NodeId(OTHER));
    }

    private static NodeAddress address(int port) {
        return NodeAddress.of("127.0.0.1", port).withoutBus();
    }

    private static NodeObservation answer(int port, long timeMicros, String self, String... others) {
        StringBuilder view = new StringBuilder(self + " 127.0.0.1:" + port + "@1 myself,master - 0 0 1 connected\n");
        for (String other : others) {
            view.append(other).append(" 127.0.0.1:1@2 master - 0 0 2 connected\n");
        }
        return new NodeObservation(
                address(port),
                timeMicros,
                ClusterNodesParser.parse(view.toString()),
                NodeInfo.parse("role:master\r\n"),
                ClusterInfo.parse("cluster_state:ok\r\n"),
                0);
    }
}
