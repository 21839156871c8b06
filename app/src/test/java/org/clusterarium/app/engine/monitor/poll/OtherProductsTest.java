package org.clusterarium.app.engine.monitor.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.check.LossForecast;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.NodeReader;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** Reads replies in the form that Kvrocks 2.14.0 gives them. */
class OtherProductsTest {
    private static final NodeId FIRST = new NodeId("a".repeat(40));
    private static final String NODES = """
            %1$s 10.0.0.1:6666@16666 myself,master - 0 0 1 connected 0-5460
            %2$s 10.0.0.2:6666@16666 master - 0 0 1 connected 5461-10922
            %3$s 10.0.0.3:6666@16666 master - 0 0 1 connected 10923-16383
            %4$s 10.0.0.4:6666@16666 slave %1$s 0 0 1 connected
            """.formatted(FIRST.value(), "b".repeat(40), "c".repeat(40), "d".repeat(40));

    private record Kvrocks(boolean isCluster) implements ClusterGateway {
        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OBSERVE;
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            String info = "kvrocks_version:2.14.0\r\nredis_version:4.0.0\r\nrole:master\r\ncluster_enabled:"
                    + (isCluster ? 1 : 0) + "\r\n";
            NodeReply reply = NodeReply.Text.of(
                    switch (command.words()) {
                        case "CLUSTER NODES" -> NODES;
                        case "CLUSTER INFO" -> "cluster_state:ok\r\n";
                        default -> info;
                    });
            boolean isRefused = command.name().equals("CLUSTER") && !isCluster;
            return CompletableFuture.completedStage(
                    isRefused ? new NodeReply.Error("ERR Cluster mode is not enabled") : reply);
        }

        @Override
        public void close() {}
    }

    private static NodeObservation read(boolean isCluster) {
        return new NodeReader(new Kvrocks(isCluster), () -> 1, new ClientCommandsTest.NoContext())
                .read(NodeAddress.of("10.0.0.1", 6666), Optional.empty())
                .toCompletableFuture()
                .join()
                .orElseThrow();
    }

    @Test
    void aServerOutsideAClusterIsKnownByItsInfo() {
        assertThat(read(false).shape()).isEqualTo(Shape.STANDALONE);
    }

    @Test
    void noReplicaIsPromisedToTakeOverAndEqualEpochsAreNoFault() {
        ClusterTopology cluster = read(true).view();

        assertThat(cluster.has(Capability.EPOCHS)).isFalse();
        assertThat(LossForecast.of(cluster, Map.of(), List.of(FIRST)).interrupted())
                .isEqualTo(SlotSet.EMPTY);
    }
}
