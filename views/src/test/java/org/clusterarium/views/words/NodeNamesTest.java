package org.clusterarium.views.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class NodeNamesTest {
    private static final NodeId ONE = new NodeId("a".repeat(40));
    private static final NodeId OTHER = new NodeId("b".repeat(40));

    @Test
    void realServersHaveTheirShortNamesAndANewcomerItsAddress() {
        NodeNames names = NodeNames.of(new DeploymentSnapshot(
                1,
                ClusterNodesParser.parse("""
                %s 10.9.9.1:7000@17000,redis-1.example.org myself,master - 0 0 1 connected 0-16383
                %s 10.9.9.2:7000@17000,redis-2.example.org slave %s 0 0 1 connected
                """.formatted(ONE.value(), OTHER.value(), ONE.value())),
                List.of(),
                Map.of(),
                ClusterHealth.UNKNOWN,
                ProbeReport.NONE));

        assertThat(List.of(names.of(ONE), names.of(OTHER))).containsExactly("redis-1", "redis-2");
        assertThat(names.ofAddress(NodeAddress.of("10.9.9.2", 7_000))).isEqualTo("redis-2");
        assertThat(names.ofAddress(NodeAddress.of("10.0.0.2", 7_002))).isEqualTo("10.0.0.2:7002");
    }
}
