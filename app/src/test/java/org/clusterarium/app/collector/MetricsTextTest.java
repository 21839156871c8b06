package org.clusterarium.app.collector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class MetricsTextTest {
    @Test
    void aNodeBehindABrokenTunnelWasNotTriedButOneThatRefusesWas() {
        List<ClusterNode> nodes = ClusterNodesParser.parse(
                        "a".repeat(40) + " 10.0.0.1:6379@16379 master - 0 0 1 connected 0-16383\n" + "b".repeat(40)
                                + " 10.0.0.2:6379@16379 master - 0 0 2 connected\n")
                .nodes();
        List<Trouble> troubles = List.of(
                new Trouble(NodeAddress.of("10.0.0.1", 6379), TroubleKind.KUBE_FAILED, "", 0),
                new Trouble(NodeAddress.of("10.0.0.2", 6379), TroubleKind.REFUSED, "", 0));

        assertThat(nodes.stream()
                        .filter(MetricsText.behindBrokenTunnel(troubles, AddressMap.EMPTY))
                        .map(ClusterNode::name))
                .containsExactly("10.0.0.1:6379");
    }
}
