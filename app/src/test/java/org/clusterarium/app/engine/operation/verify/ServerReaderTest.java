package org.clusterarium.app.engine.operation.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.operation.NodeRoutes;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class ServerReaderTest {
    private record Closing(AtomicInteger losses) implements ClusterGateway {
        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OPERATE;
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            return CompletableFuture.completedStage(
                    losses.getAndDecrement() > 0 ? NodeReply.Unreachable.CLOSED : NodeReply.Text.OK);
        }

        @Override
        public void close() {}
    }

    @Test
    void aQuestionIsAskedAgainAfterAClosedConnectionButNotForEver() {
        assertThat(askAfter(2)).isEqualTo(NodeReply.Text.OK);
        assertThatThrownBy(() -> askAfter(3)).isInstanceOf(ServerReader.NoAnswer.class);
    }

    private static NodeReply askAfter(int losses) {
        NodeRoutes routes = new NodeRoutes(ClusterTopology.EMPTY, List.of(), SecretSupplier.NONE);
        return new ServerReader(new Closing(new AtomicInteger(losses)), routes, Time.REAL)
                .require(new NodeAddress("127.0.0.1", 26379, 0), NodeCommand.of("PING"));
    }
}
