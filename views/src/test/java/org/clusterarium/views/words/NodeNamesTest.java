package org.clusterarium.views.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class NodeNamesTest {
    private static final NodeId ONE = new NodeId("a".repeat(40));
    private static final NodeId OTHER = new NodeId("b".repeat(40));

    @Test
    void hostsWithNumbersAreShortAndAddressesAreComplete() {
        assertThat(names("host01", "host02")).containsExactly("01:7000", "02:7001");
        assertThat(names("10.0.0.11", "10.0.0.12")).containsExactly("10.0.0.11:7000", "10.0.0.12:7001");
        assertThat(names("alpha", "::1")).containsExactly("alpha:7000", "[::1]:7001");
    }

    @Test
    void theOnlyHostIsLeftOutIfItHasNoNameAlsoForANewcomer() {
        assertThat(names("127.0.0.1", "127.0.0.1")).containsExactly("7000", "7001");
        NodeNames names = NodeNames.of(snapshot("127.0.0.1", "127.0.0.1"));
        assertThat(names.at(NodeAddress.of("127.0.0.1", 7_002))).isEqualTo("7002");
        assertThat(names.at(NodeAddress.of("10.0.0.2", 7_002))).isEqualTo("10.0.0.2:7002");
    }

    private static List<String> names(String host, String otherHost) {
        NodeNames names = NodeNames.of(snapshot(host, otherHost));
        return List.of(names.of(ONE), names.of(OTHER));
    }

    private static DeploymentSnapshot snapshot(String host, String otherHost) {
        ClusterTopology topology = ClusterNodesParser.parse("""
                %s 10.9.9.9:7000@17000 myself,master - 0 0 1 connected 0-16383
                %s 10.9.9.9:7001@17001 slave %s 0 0 1 connected
                """.formatted(ONE.value(), OTHER.value(), ONE.value()));
        List<HostStatus> hosts = new ArrayList<>();
        if (host.equals(otherHost)) {
            hosts.add(host(host, topology.nodes().stream().map(ClusterNode::id).toList()));
        } else {
            hosts.add(host(host, List.of(ONE)));
            hosts.add(host(otherHost, List.of(OTHER)));
        }
        return new DeploymentSnapshot(1, topology, hosts, Map.of(), ClusterHealth.UNKNOWN, ProbeReport.NONE);
    }

    private static HostStatus host(String name, List<NodeId> nodes) {
        return new HostStatus(new Host(name, name), ProcessState.RUNNING, 0, nodes);
    }
}
