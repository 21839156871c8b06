package org.clusterarium.app.engine.operation.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.operation.NodeRoutes;
import org.clusterarium.app.engine.operation.Throttle;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Pacing;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.MigrateTuning;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.SlotMigration.Request;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

/** The keys of a source, at a server that answers when the test says so. */
class MigrateQueueTest {
    private static final NodeReply OK = NodeReply.Text.of("OK");
    private static final NodeReply BUSY = new NodeReply.Error("BUSYKEY Target key name already exists.");
    private static final NodeReply TIMEOUT = new NodeReply.Error("IOERR error or timeout reading to target instance");
    private static final NodeId SOURCE = new NodeId("a".repeat(40));
    private static final NodeId TARGET = new NodeId("b".repeat(40));
    private static final String NODES = SOURCE + " 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-99\n" + TARGET
            + " 10.0.0.2:6379@16379 master - 0 0 2 connected 100-16383\n";

    private final ScriptedServer server = new ScriptedServer();
    private final List<NodeReply> heard = new ArrayList<>();
    private boolean isWanted = true;
    private final Throttle throttle = new Throttle();
    private final NodeRoutes routes = new NodeRoutes(ClusterNodesParser.parse(NODES), List.of(), SecretSupplier.NONE);
    private final MigrateQueue queue =
            new MigrateQueue(server, routes, throttle, new MigrateTuning(0, 15_000), Runnable::run);

    @Test
    void aBatchWaitsBehindTheOneAtTheSourceAndLeavesWithoutTheRunner() {
        add(2 * MigrateQueue.MAX_IN_BATCH + 1, 0, 10);
        queue.send();
        assertThat(server.sent).hasSize(1);
        assertThat(server.sent.get(0)).hasSize(MigrateQueue.MAX_IN_BATCH);
        server.answer(0);
        assertThat(heard).hasSize(MigrateQueue.MAX_IN_BATCH).containsOnly(OK);
        assertThat(server.sent).hasSize(2);
        queue.send();
        server.answer(1);
        assertThat(server.sent).hasSize(3);
    }

    @Test
    void afterAnErrorTheRestWaitsForItsTurnAgain() {
        add(MigrateQueue.MAX_IN_BATCH + 4, 0, 10);
        queue.send();
        server.answerOnly(0, NodeReply.Text.of("OK"), BUSY);
        assertThat(heard).containsExactly(OK, BUSY);
        assertThat(server.sent).as("the runner hears first").hasSize(1);
        queue.send();
        server.answer(1);
        queue.send();
        server.answer(2);
        assertThat(heard).hasSize(MigrateQueue.MAX_IN_BATCH + 4);
    }

    @Test
    void aTargetThatHangsKeepsTheSourceWaitingOnlyOnce() {
        int all = 2 * MigrateQueue.MAX_IN_BATCH + 4;
        add(all, 0, 10);
        queue.send();
        server.answerOnly(0, TIMEOUT);
        queue.send();
        assertThat(server.sent).as("nothing more goes to it unasked").hasSize(1);
        assertThat(heard).hasSize(all).startsWith(TIMEOUT);
        assertThat(heard.subList(1, all)).containsOnly(MigrateCommand.WITHHELD);
        add(1, 0, 10);
        queue.send();
        assertThat(server.sent).as("nor what comes later").hasSize(1);
        queue.onReply(TARGET, OK);
        add(1, 0, 10);
        queue.send();
        assertThat(server.sent).as("it lives").hasSize(2);
    }

    @Test
    void anotherDatabaseIsChosenAroundEachCommand() {
        add(1, 0, 10);
        add(1, 3, 10);
        queue.send();
        assertThat(server.sent.get(0))
                .extracting(command -> command.name() + " " + command.text(1))
                .containsExactly("MIGRATE 10.0.0.2", "SELECT 3", "MIGRATE 10.0.0.2", "SELECT 0");
        server.answer(0, NodeReply.Text.of("OK"), new NodeReply.Error("ERR DB index is out of range"));
        assertThat(heard).containsExactly(OK, new NodeReply.Error("ERR DB index is out of range"));
    }

    @Test
    void withAPaceTheNextBatchWaits() {
        throttle.pace(new OperationPace(1), System.nanoTime());
        add(4, 0, 1);
        assertThat(queue.size().keys()).isEqualTo(1);
        queue.send();
        server.answer(0);
        queue.send();
        assertThat(server.sent).hasSize(1);
        throttle.pace(OperationPace.FULL, System.nanoTime());
        queue.send();
        assertThat(server.sent).hasSize(2);
    }

    @Test
    void keysThatAreNoLongerWantedOrTooManyForThePaceComeBackUnsent() {
        add(2, 0, 10);
        isWanted = false;
        queue.send();
        isWanted = true;
        add(1, 0, 10);
        throttle.pace(new OperationPace(1), System.nanoTime());
        queue.send();
        assertThat(server.sent).isEmpty();
        assertThat(heard).hasSize(3).containsOnly(MigrateCommand.POSTPONED);
    }

    private void add(int migrations, int database, int keys) {
        for (int slot = 0; slot < migrations; slot++) {
            List<byte[]> names = IntStream.range(0, keys)
                    .mapToObj(key -> ("k" + key).getBytes(StandardCharsets.UTF_8))
                    .toList();
            NodeCommand migrate =
                    routes.migrateTo(TARGET, routes.addressOf(SOURCE)).of(names, database, 60_000, List.of());
            List<NodeCommand> commands = database == 0
                    ? List.of(migrate)
                    : List.of(NodeCommand.of("SELECT", "" + database), migrate, NodeCommand.of("SELECT", "0"));
            queue.add(
                    new Request(slot, SOURCE, commands, commands.indexOf(migrate), names, 0),
                    TARGET,
                    () -> isWanted,
                    heard::add);
        }
    }

    /** Remembers what was sent. */
    private static final class ScriptedServer implements ClusterGateway {
        private final List<List<NodeCommand>> sent = new ArrayList<>();
        private final List<CompletableFuture<List<NodeReply>>> open = new ArrayList<>();

        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OPERATE;
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            return sendAll(node, List.of(command)).thenApply(replies -> replies.get(0));
        }

        @Override
        public CompletionStage<List<NodeReply>> sendAll(NodeAddress node, List<NodeCommand> commands) {
            sent.add(commands);
            open.add(new CompletableFuture<>());
            return open.get(open.size() - 1);
        }

        /** Answers the question about the server's time itself, so that the tests see only the keys. */
        @Override
        public CompletionStage<List<NodeReply>> sendPaced(
                NodeAddress node, List<List<NodeCommand>> groups, Pacing pacing) {
            List<NodeCommand> commands = ClusterGateway.flat(groups);
            assertThat(commands.getFirst()).isSameAs(MigrateTuning.QUESTION);
            return sendAll(node, commands.subList(1, commands.size()))
                    .thenApply(replies -> Stream.concat(Stream.of(NodeReply.Text.of("")), replies.stream())
                            .toList());
        }

        /** All further replies of the batch are OK. */
        void answer(int batch, NodeReply... first) {
            List<NodeReply> replies = new ArrayList<>(List.of(first));
            while (replies.size() < sent.get(batch).size()) {
                replies.add(NodeReply.Text.of("OK"));
            }
            open.get(batch).complete(replies);
        }

        /** The server was sent no more than this. */
        void answerOnly(int batch, NodeReply... replies) {
            open.get(batch).complete(List.of(replies));
        }

        @Override
        public void close() {
            // nothing is open
        }
    }
}
