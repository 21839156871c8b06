package org.clusterarium.model.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.parse.ClusterInfo;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node without cluster-announce-ip goes on listing itself at the address in its nodes.conf, here 10.0.0.2. */
class MovedNodesTest {
    private static final NodeId PEER = new NodeId("1".repeat(NodeId.LENGTH));
    private static final NodeId MOVED = new NodeId("2".repeat(NodeId.LENGTH));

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
