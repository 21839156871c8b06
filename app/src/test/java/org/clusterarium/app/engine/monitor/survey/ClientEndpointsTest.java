package org.clusterarium.app.engine.monitor.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.HealthCheck;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class ClientEndpointsTest {
    private static final String NODES =
            "a".repeat(40) + " 127.0.0.1:7001@17001 myself,master - 0 0 1 connected 0-16383\n";

    private static List<Finding> findings(String reachedAt) {
        ClusterGateway gateway = new ClusterGateway() {
            @Override
            public ConnectionMode mode() {
                return ConnectionMode.OBSERVE;
            }

            @Override
            public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
                return CompletableFuture.completedStage(
                        !node.host().equals(reachedAt)
                                ? NodeReply.Unreachable.CLOSED
                                : switch (command.words()) {
                                    case "CLUSTER NODES" -> NodeReply.Text.of(NODES);
                                    case "CLUSTER INFO" ->
                                        NodeReply.Text.of("cluster_state:ok\r\ncluster_current_epoch:1\r\n");
                                    case "INFO" -> NodeReply.Text.of("role:master\r\n");
                                    default -> new NodeReply.Error("ERR unknown command");
                                });
            }

            @Override
            public void close() {}
        };
        return HealthCheck.check(new Inspector(gateway, AddressMap.EMPTY, Time.REAL)
                .at(List.of(NodeAddress.of(reachedAt, 7001)), FailureDomains.NONE, Set.of())
                .observation());
    }

    @Test
    void aLoopbackAddressIsAFindingOnlyFromAnotherComputer() {
        Finding loopback = new MembershipFinding.LoopbackAnnounced(List.of(new NodeId("a".repeat(40))));

        assertThat(findings("192.0.2.2")).contains(loopback);
        assertThat(findings("127.0.0.1")).doesNotContain(loopback);
        assertThat(findings("localhost")).doesNotContain(loopback);
    }
}
