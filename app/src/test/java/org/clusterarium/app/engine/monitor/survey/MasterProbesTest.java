package org.clusterarium.app.engine.monitor.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MasterProbesTest {
    private static boolean isPaused(String flags, String command) {
        String clients = "id=3 addr=10.0.0.1:50000 name= flags=N db=0 cmd=client|list user=default\n"
                + "id=4 addr=10.0.0.1:50001 name= flags=" + flags + " db=0 cmd=" + command + " user=default\n";
        return MasterProbes.PAUSED.matcher(clients).find();
    }

    @Test
    void onlyAPauseKeepsAWriteWaiting() {
        assertThat(isPaused("b", "set")).isTrue();
        assertThat(isPaused("N", "set")).isFalse();
        assertThat(isPaused("b", "blpop")).isFalse();
        assertThat(isPaused("b", "xreadgroup")).isFalse();
        assertThat(isPaused("b", "cluster|setslot"))
                .as("Valkey waits for its replicas")
                .isFalse();
        assertThat(isPaused("b", "flushall")).isFalse();
    }

    /** Redis 8 searches on threads of its own: else each busy cluster with an index would be called an outage. */
    @Test
    void aSearchOfAModuleIsNoPause() {
        assertThat(isPaused("b", "FT.SEARCH")).isFalse();
        assertThat(isPaused("b", "_FT.AGGREGATE")).isFalse();
        assertThat(isPaused("b", "ft.cursor|read")).isFalse();
        assertThat(isPaused("b", "VSIM")).isFalse();
    }

    /** Sentinels end the connections of a server that they reconfigure, also in the middle of a check. */
    private static final class Silent implements ClusterGateway {
        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OBSERVE;
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            return CompletableFuture.completedStage(new NodeReply.Unreachable("closed", TroubleKind.LOST));
        }

        @Override
        public CompletionStage<List<NodeReply>> sendAll(NodeAddress node, List<NodeCommand> commands) {
            throw new AssertionError("The probe asks one question at a time");
        }

        @Override
        public void close() {}
    }

    @Test
    void aServerThatFallsSilentDuringACheckDoesNotEndTheCheck() {
        NodeQueries questions = new NodeQueries(new Silent(), Time.REAL, ExchangeListener.NONE);

        assertThat(new AclProbes(questions, Time.REAL, NodeAddress.of("127.0.0.1", 6379))
                        .hasDeniedWrites(Duration.ofMinutes(1)))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "+@all -@write, -@all +get, false",
        "+@all, -@all +get, false",
        "+@all -@write, -@all +get +set, false",
        "+@all, -@all +get +set, true",
        "+@all, +@all, true"
    })
    void theReadOnlyStateOfAMigrationEndsWhenEveryUserMayWriteAgain(String ofDefault, String ofShop, boolean isOver) {
        Stream<NodeReply> users = Stream.of(
                        "user clusterarium-migration on #0a ~* +@all",
                        "user clusterarium-migration:default off +@all",
                        "user clusterarium-migration:shop off -@all +get +set",
                        "user default on nopass ~* " + ofDefault,
                        "user shop on #0b ~* " + ofShop)
                .map(NodeReply.Text::of);

        assertThat(AclProbes.areRightsRestored(new NodeReply.Array(users.toList())))
                .isEqualTo(isOver);
    }
}
