package org.clusterarium.app.engine.operation.preflight;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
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

/** Users need the commands that the servers at hand are sent, each where it is sent, and no others. */
class RightsTest {
    private static final NodeId SOURCE = new NodeId("a".repeat(40));
    private static final NodeId TARGET = new NodeId("b".repeat(40));
    private static final SlotSet SLOTS = SlotSet.ofSlots(List.of(5));

    private static ClusterTopology cluster(String marks) {
        return ClusterNodesParser.parse(SOURCE + " 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-16383" + marks
                + "\n" + TARGET + " 10.0.0.2:6379@16379 master - 0 0 2 connected\n");
    }

    /**
     * A server that tells what its user may do.
     *
     * @param movesSlots whether it has CLUSTER MIGRATION
     * @param denied words of commands
     */
    private record Server(boolean movesSlots, Set<String> denied) implements ClusterGateway {
        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OPERATE;
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            return CompletableFuture.completedFuture(answer(command));
        }

        private NodeReply answer(NodeCommand command) {
            List<String> words = command.arguments().stream()
                    .map(word -> new String(word, StandardCharsets.UTF_8))
                    .toList();
            if (words.contains("WHOAMI")) {
                return denied.contains("WHOAMI") ? new NodeReply.Error("NOPERM") : NodeReply.Text.of("ann");
            }
            if (words.contains("DRYRUN")) {
                if (denied.contains("DRYRUN")) {
                    return new NodeReply.Error("ERR Unknown subcommand or wrong number of arguments for 'DRYRUN'");
                }
                boolean isDenied = denied.stream().anyMatch(words::contains);
                return NodeReply.Text.of(isDenied ? "User ann has no permissions to run this command" : "OK");
            }
            NodeReply known = new NodeReply.Array(List.of());
            if (words.contains("shutdown")) {
                // COMMAND INFO lists a command that the user may not run
                return new NodeReply.Array(List.of(known));
            }
            return new NodeReply.Array(List.of(movesSlots ? known : new NodeReply.Nil(), new NodeReply.Nil()));
        }

        @Override
        public void close() {
            // nothing is open
        }
    }

    private static void require(Server server, String marks, PlanStep step) {
        MoveMethod method = server.movesSlots() ? MoveMethod.ATOMIC : MoveMethod.KEY_BY_KEY;
        Plan plan = new Plan(PlanKind.FIX, new DeploymentIdentity(List.of(), 0, 0), List.of(), List.of(step));
        OperationContext context =
                new OperationContext(server, SecretSupplier.NONE, (node, sink) -> 0, Path.of("unused"));
        Preflight.requireAccess(context, plan, cluster(marks), method);
    }

    @Test
    void atomicMigrationNeedsNoRightToMoveKeys() {
        PlanStep move = new PlanStep.MoveSlots(new SlotMove(SOURCE, TARGET, SLOTS));
        Set<String> byHand = Set.of("setslot", "migrate", "restore-asking");
        assertThatThrownBy(() -> require(new Server(false, byHand), "", move))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(
                        "\nACL SETUSER ann +cluster|setslot (~* +migrate +restore-asking)\nRun it on 10.0.0.1:6379, 10.0.0.2:6379.");
        assertThatCode(() -> require(new Server(true, byHand), "", move)).doesNotThrowAnyException();
        assertThatThrownBy(() -> require(new Server(true, byHand), " [5->-" + TARGET + "]", move))
                .as("what was left open is closed by hand everywhere")
                .hasMessageContaining("+cluster|setslot");
        assertThatThrownBy(() -> require(new Server(true, Set.of("dump")), " [5->-" + TARGET + "]", move))
                .as("copies that others left are compared")
                .hasMessageContaining("(~* +dump)\nRun it on 10.0.0.1:6379, 10.0.0.2:6379.");
        assertThatThrownBy(() -> require(new Server(true, Set.of("migration")), "", move))
                .hasMessageContaining("ACL SETUSER ann +cluster|migration\nRun it on 10.0.0.2:6379.");
    }

    @Test
    void aNodeThatTakesSlotsMustAlsoBeBelieved() {
        PlanStep claim = new PlanStep.ClaimSlots(TARGET, SLOTS);
        assertThatThrownBy(() -> require(new Server(false, Set.of("addslotsrange", "bumpepoch")), "", claim))
                .hasMessageContaining("+cluster|addslotsrange +cluster|bumpepoch\nRun it on 10.0.0.2:6379.");
        assertThatCode(() -> require(new Server(false, Set.of("migrate", "meet")), "", claim))
                .doesNotThrowAnyException();
    }

    @Test
    void serversThatDoNotReportRightsAreNotRefused() {
        assertThatCode(() -> require(
                        new Server(false, Set.of("WHOAMI", "DRYRUN", "shutdown")), "", new PlanStep.Shutdown(SOURCE)))
                .doesNotThrowAnyException();
        assertThatCode(() ->
                        require(new Server(false, Set.of("DRYRUN", "shutdown")), "", new PlanStep.Shutdown(SOURCE)))
                .as("before 7.0")
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> require(new Server(false, Set.of("shutdown")), "", new PlanStep.Shutdown(SOURCE)))
                .hasMessageContaining("+shutdown");
    }
}
