package org.clusterarium.app.engine.operation.preflight;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class ImportRoomTest {
    private static final String MASTER = "a".repeat(40);
    private static final NodeAddress SOURCE = NodeAddress.of("127.0.0.1", 6379);

    /** Two servers with their replies to INFO. */
    private record Servers(String source, String master) implements ClusterGateway {
        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OPERATE;
        }

        @Override
        public CompletionStage<List<NodeReply>> sendAll(NodeAddress node, List<NodeCommand> commands) {
            return send(node, commands.getFirst()).thenApply(List::of);
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            return CompletableFuture.completedFuture(NodeReply.Text.of(node.equals(SOURCE) ? source : master));
        }

        @Override
        public void close() {
            // nothing is open
        }
    }

    private static void require(String source, String master) {
        ImportRoom.require(
                new Servers(source, master),
                new PlanStep.ImportKeys(SOURCE, false, false, 0, 0),
                ClusterNodesParser.parse(MASTER + " 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-16383"));
    }

    @Test
    void unknownMemoryStopsAnImportOnlyIfItDecidesAboutEvictions() {
        assertThatThrownBy(() -> require("used_memory:5", "role:master"))
                .hasMessageContaining(MASTER + " does not report its memory");
        assertThatThrownBy(() -> require("role:master", "used_memory:5\r\nmaxmemory:9\r\nmaxmemory_policy:allkeys-lru"))
                .hasMessageContaining("127.0.0.1:6379 does not report its memory");
        assertThatCode(() -> require("role:master", "used_memory:5\r\nmaxmemory:0"))
                .doesNotThrowAnyException();
    }
}
