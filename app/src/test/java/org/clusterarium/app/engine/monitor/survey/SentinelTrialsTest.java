package org.clusterarium.app.engine.monitor.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.PromotionCheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SentinelTrialsTest {
    private static final NodeAddress SERVER = NodeAddress.of("127.0.0.1", 6379);

    @Test
    void aServerThatAnswersEverythingNamesTheMissingRight() {
        assertThat(SentinelTrials.ask(
                        new DeniesSlaveOf(new AtomicInteger(Integer.MAX_VALUE)), Time.REAL, List.of(SERVER)))
                .containsEntry(SERVER, new PromotionCheck("watcher", Set.of("slaveof"), Set.of(), false));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 6})
    void aServerThatFallsSilentDuringTheCheckHasNoResult(int answers) {
        assertThat(SentinelTrials.ask(new DeniesSlaveOf(new AtomicInteger(answers)), Time.REAL, List.of(SERVER)))
                .isEmpty();
    }

    /** @param answersLeft commands that the server answers before it falls silent */
    private record DeniesSlaveOf(AtomicInteger answersLeft) implements ClusterGateway {
        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OBSERVE;
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            return CompletableFuture.completedStage(
                    answersLeft.getAndDecrement() > 0 ? reply(command) : NodeReply.Unreachable.CLOSED);
        }

        private static NodeReply reply(NodeCommand command) {
            return switch (command.name()) {
                case "CLIENT" -> NodeReply.Text.of("id=7 name=sentinel-0123abcd-pubsub age=5 user=watcher");
                case "ACL" -> NodeReply.Text.of(command.text(3).equalsIgnoreCase("slaveof") ? "no permissions" : "OK");
                default -> new NodeReply.Array(List.of());
            };
        }

        @Override
        public void close() {}
    }
}
