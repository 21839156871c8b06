package org.clusterarium.app.engine.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** What a move depends on is never guessed because a server was busy for a moment. */
class ServerCapabilitiesTest {
    private static final NodeId SOURCE = new NodeId("a".repeat(40));
    private static final NodeId TARGET = new NodeId("b".repeat(40));
    private static final SlotMove MOVE = new SlotMove(SOURCE, TARGET, SlotSet.ofSlots(List.of(5)));
    private static final Plan PLAN = new Plan(
            PlanKind.RESHARD,
            new DeploymentIdentity(List.of(), 0, 0),
            List.of(),
            List.of(new PlanStep.MoveSlots(MOVE)));
    private static final ClusterTopology NOW =
            ClusterNodesParser.parse(SOURCE + " 127.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-16383\n" + TARGET
                    + " 127.0.0.1:6380@16380 master - 0 0 2 connected\n");

    /** Valkey with 16 databases whose nodes send each other keys by TLS. */
    private static final class Busy implements ClusterGateway {
        private final TroubleKind trouble;
        private final String info;
        private int silences;

        Busy(TroubleKind trouble, int silences, String info) {
            this.info = info;
            this.trouble = trouble;
            this.silences = silences;
        }

        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OPERATE;
        }

        @Override
        public CompletionStage<List<NodeReply>> sendAll(NodeAddress node, List<NodeCommand> commands) {
            assertThat(commands).allMatch(command -> CommandPolicy.permitsStep(mode(), command));
            boolean answers = node.port() == 6379 || silences-- <= 0;
            return CompletableFuture.completedFuture(commands.stream()
                    .map(command -> answers ? answer(command) : new NodeReply.Unreachable("no answer in time", trouble))
                    .toList());
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            return sendAll(node, List.of(command)).thenApply(replies -> replies.get(0));
        }

        private NodeReply answer(NodeCommand command) {
            String last = new String(command.arguments().get(command.arguments().size() - 1), StandardCharsets.UTF_8);
            return switch (last) {
                case "INFO" -> NodeReply.Text.of(info);
                case "tls-cluster" -> pairs(last, "yes");
                case "cluster-databases" -> pairs(last, "16");
                case "tls-port" -> pairs(last, "6390");
                default -> new NodeReply.Nil();
            };
        }

        private static NodeReply pairs(String... words) {
            return new NodeReply.Array(
                    List.of(words).stream().<NodeReply>map(NodeReply.Text::of).toList());
        }

        @Override
        public void close() {
            // nothing is open
        }
    }

    private static ServerCapabilities ask(TroubleKind trouble, int silences) {
        OperationContext context = new OperationContext(
                new Busy(trouble, silences, ""), SecretSupplier.NONE, (node, sink) -> 0, Path.of("unused"));
        return ServerCapabilities.ask(context, PLAN, PLAN.steps(), NOW, MoveMethod.KEY_BY_KEY);
    }

    @Test
    void aTargetThatReportsNoMemoryIsNotTakenForOneWithoutALimit() {
        assertThatThrownBy(() -> ask(TroubleKind.NO_ANSWER, 0).requireKnownMemory(MOVE))
                .hasMessageContaining(TARGET + " does not report its memory");
    }

    @Test
    void aServerThatWasBusyIsAskedAgain() {
        for (int silences = 0; silences <= 2; silences++) {
            ServerCapabilities capabilities = ask(TroubleKind.NO_ANSWER, silences);
            assertThat(capabilities.databases()).isEqualTo(16);
            NodeAddress source = NOW.node(SOURCE).orElseThrow().address();
            assertThat(capabilities
                            .routes(NOW, PLAN, SecretSupplier.NONE)
                            .migrateTo(TARGET, source)
                            .target()
                            .get()
                            .port())
                    .as("for TLS")
                    .isEqualTo(6390);
        }
    }

    private static ServerCapabilities ofServersThatSay(String info) {
        OperationContext context = new OperationContext(
                new Busy(TroubleKind.NO_ANSWER, 0, info), SecretSupplier.NONE, (node, sink) -> 0, Path.of("unused"));
        return ServerCapabilities.ask(context, PLAN, PLAN.steps(), NOW, MoveMethod.KEY_BY_KEY);
    }

    @Test
    void onlyALabWithLittleDataMovesSlotsInLargeWaves() {
        String real = "redis_version:7.0.15\r\n";
        String java = real + "clusterarium_version:0.1.0\r\n";
        int usual = RunnerOptions.DEFAULT.openSlots();

        ServerCapabilities lab = ofServersThatSay(java + "used_memory:1000000\r\n");
        assertThat(lab.slotsPerStep()).isEqualTo(1_024);
        assertThat(lab.openSlots(MOVE, usual, NOW)).isEqualTo(1_024);
        assertThat(lab.openSlots(MOVE, 3, NOW)).as("the user wants fewer").isEqualTo(3);
        for (String other : List.of(java + "used_memory:100000000\r\n", real + "used_memory:1000000\r\n")) {
            assertThat(ofServersThatSay(other).slotsPerStep()).isEqualTo(256);
            assertThat(ofServersThatSay(other).openSlots(MOVE, usual, NOW)).isEqualTo(256);
        }
    }

    @Test
    void aSilentServerIsNamedBeforeAnythingIsMoved() {
        assertThatThrownBy(() -> ask(TroubleKind.NO_ANSWER, 99))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(TARGET.toString())
                .hasMessageContaining("no answer in time");
        assertThatThrownBy(() -> ask(TroubleKind.REFUSED, 1))
                .as("asking again would not help")
                .isInstanceOf(RefusedException.class);
    }
}
