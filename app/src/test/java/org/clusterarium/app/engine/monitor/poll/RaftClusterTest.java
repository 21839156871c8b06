package org.clusterarium.app.engine.monitor.poll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.HealthCheck;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.observe.NodeReader;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.twin.Twin;
import org.junit.jupiter.api.Test;

/** Reads replies in the form that the source of Valkey's branch {@code cluster-v2} gives them. All masters have the same epoch there. */
class RaftClusterTest {
    private static final NodeId FIRST = new NodeId("a".repeat(40));
    private static final String NODES = """
            %1$s 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-5460
            %2$s 10.0.0.2:6379@16379 master - 0 0 1 connected 5461-10922
            %3$s 10.0.0.3:6379@16379 master - 0 0 1 connected 10923-16383
            %4$s 10.0.0.4:6379@16379 slave,learner %1$s 0 0 1 connected
            """.formatted(FIRST.value(), "b".repeat(40), "c".repeat(40), "d".repeat(40));

    private final ClusterTopology view = new NodeReader(new Node(), () -> 1, new ClientCommandsTest.NoContext())
            .read(NodeAddress.of("10.0.0.1", 6379), Optional.empty())
            .toCompletableFuture()
            .join()
            .orElseThrow()
            .view();

    private record Node() implements ClusterGateway {
        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OBSERVE;
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            return CompletableFuture.completedStage(NodeReply.Text.of(
                    switch (command.words()) {
                        case "CLUSTER NODES" -> NODES;
                        case "CLUSTER INFO" ->
                            "cluster_state:ok\r\ncluster_raft_role:leader\r\ncluster_raft_current_term:1\r\n";
                        default -> "valkey_version:255.255.255\r\nrole:master\r\ncluster_enabled:1\r\n";
                    }));
        }

        @Override
        public void close() {}
    }

    @Test
    void theCheckNamesRaftAndPromisesNoFailover() {
        ClusterObservation seen = new ClusterObservation(
                List.of(new ClusterObservation.NodeView(FIRST, view)), Map.of(), Map.of(), Map.of(), Map.of());

        Health health = Health.of(HealthCheck.check(seen), Health.Circumstances.DEFAULT);

        assertThat(health.findings()).contains(new ReplicationFinding.RaftCluster());
        assertThat(health.isFailoverUnproven()).isTrue();
        assertThat(List.of(Capability.ELECTION, Capability.EPOCHS)).noneMatch(view::has);
    }

    @Test
    void itIsNotSimulated() {
        DeploymentSnapshot shown =
                new DeploymentSnapshot(1, view, List.of(), Map.of(), ClusterHealth.UNKNOWN, ProbeReport.NONE);

        assertThatThrownBy(() -> Twin.of(shown, Map.of())).hasMessageContaining("use Raft");
    }
}
