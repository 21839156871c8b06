package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.operation.NodeRoutes;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.verify.MoveCheck;
import org.clusterarium.app.engine.operation.verify.ServerReader;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real servers change, or stop answering, between the MIGRATE of a slot and its handover to the target. */
@Tag("slow")
class SlotHandoverTest {
    /** A key of slot 0. */
    private static final String KEY = "{06S}";

    @TempDir
    private Path folder;

    @AutoClose
    private final TestDeployment cluster = TestDeployment.cluster(3, 2, "--cluster-node-timeout", "15000");

    private Optional<Reason> problem = Optional.empty();

    /** Sends one command after the other, and lets a test replace each reply or act before it arrives. */
    private record Tapped(ClusterGateway real, BiFunction<String, Supplier<NodeReply>, NodeReply> tap)
            implements ClusterGateway {
        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            String line = node.port() + " "
                    + IntStream.range(0, command.size()).mapToObj(command::text).collect(Collectors.joining(" "));
            return CompletableFuture.completedStage(tap.apply(line, () -> real.ask(node, command)));
        }

        @Override
        public ConnectionMode mode() {
            return real.mode();
        }

        @Override
        public void close() {
            real.close();
        }
    }

    /** Where connections cannot be listed, the marks are all that shows another tool. */
    @Test
    void aSlotThatAnotherToolSendsElsewhereIsNotHandedOver() throws IOException {
        OperationState end = move((line, send) -> {
            NodeReply reply = send.get();
            if (line.contains(" MIGRATE ")) {
                cluster.send(2, "CLUSTER", "SETSLOT", "0", "IMPORTING", id(0).value());
                cluster.send(0, "CLUSTER", "SETSLOT", "0", "MIGRATING", id(2).value());
            }
            return reply;
        });

        assertThat(end.reason(0).orElseThrow().all()).extracting(Reason::what).contains(MoveObstacle.MARK_CHANGED);
        assertThat(view().slotsOf(id(0)).contains(0)).isTrue();
        assertThat(cluster.send(1, "CLUSTER", "COUNTKEYSINSLOT", "0")).isEqualTo(new NodeReply.Int(1));
    }

    @Test
    void aWriteToTheSuccessorOfTheSourceSurvives() throws IOException {
        AtomicBoolean isFirst = new AtomicBoolean(true);

        OperationState end = move((line, send) -> {
            NodeReply reply = send.get();
            if (line.contains("GETKEYSINSLOT") && reply.texts().isEmpty() && isFirst.getAndSet(false)) {
                promote(3);
                assertThat(cluster.send(3, "SET", "new" + KEY, "written").isOk())
                        .isTrue();
            }
            return reply;
        });

        assertThat(end.result().unverifiedReasons()).extracting(Reason::what).contains(CheckResult.SERVED_HALF_MOVED);
        Await.until(
                "the target serves the write",
                () -> cluster.send(1, "GET", "new" + KEY).equals(NodeReply.Text.of("written")));
    }

    @Test
    void aTargetThatGivesNoViewGetsNoSlot() throws IOException {
        AtomicBoolean hasKey = new AtomicBoolean();

        OperationState end = move((line, send) -> {
            hasKey.compareAndSet(false, line.contains(" MIGRATE "));
            return hasKey.get() && line.equals(port(1) + " CLUSTER NODES")
                    ? new NodeReply.Error("ERR not now")
                    : send.get();
        });

        assertThat(end.phase()).isEqualTo(OperationPhase.FAILED);
        assertThat(cluster.server(1).ask("CLUSTER", "NODES")).contains("[0-<-");
    }

    @Test
    @Timeout(60)
    void anUnreadableViewStopsTheMove() throws IOException {
        AtomicBoolean isNext = new AtomicBoolean();

        OperationState end = move((line, send) -> {
            isNext.compareAndSet(false, line.contains(" MIGRATE "));
            return line.equals(port(1) + " CLUSTER NODES") && isNext.getAndSet(false) ? NodeReply.Text.OK : send.get();
        });

        assertThat(end.phase()).isEqualTo(OperationPhase.FAILED);
        assertThat(cluster.server(1).ask("CLUSTER", "NODES")).contains("[0-<-");
    }

    @Test
    void aKeyThatIsDeletedAfterATimeoutLeavesADoubt() throws IOException {
        OperationState end = move((line, send) -> {
            if (!line.contains(" MIGRATE ")) {
                return send.get();
            }
            cluster.send(0, "MIGRATE", "127.0.0.1", port(1), KEY, "0", "5000", "COPY");
            cluster.send(0, "DEL", KEY);
            return new NodeReply.Error("IOERR error or timeout reading to target instance");
        });

        assertThat(cluster.server(1).ask("GET", KEY))
                .as("the deleted key is back")
                .isEqualTo("value");
        assertThat(end.result().unverifiedReasons())
                .extracting(Reason::what)
                .containsExactly(MoveObstacle.KEYS_UNCONFIRMED);
    }

    @Test
    void aKeyThatIsDeletedJustBeforeItIsSentAgainLeavesADoubt() throws IOException {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        cluster.send(0, "SET", "other" + KEY, "value");
        OperationState end = move((line, send) -> {
            if (line.contains(" MIGRATE ") && isFirst.getAndSet(false)) {
                cluster.send(0, "MIGRATE", "127.0.0.1", port(1), KEY, "0", "5000", "COPY");
                return new NodeReply.Error("IOERR error or timeout reading to target instance");
            } else if (line.contains(" MIGRATE ")) {
                cluster.send(0, "DEL", KEY);
            }
            return send.get();
        });

        assertThat(cluster.server(1).ask("GET", KEY))
                .as("the deleted key is back")
                .isEqualTo("value");
        assertThat(end.result().unverifiedReasons())
                .extracting(Reason::what)
                .containsExactly(MoveObstacle.KEYS_UNCONFIRMED);
    }

    @Test
    void aSourceThatRestartsWithAnOlderValueDoesNotOverwriteTheTarget() throws IOException {
        AtomicBoolean isFirst = new AtomicBoolean(true);

        OperationState end = move((line, send) -> {
            if (!line.contains(" MIGRATE ") || !isFirst.getAndSet(false)) {
                return send.get();
            }
            cluster.send(0, "SAVE");
            cluster.send(0, "SET", KEY, "newer");
            send.get();
            cluster.server(0).kill();
            cluster.server(0).startAgain();
            Await.until(
                    "it serves again",
                    () -> cluster.server(0).ask("CLUSTER", "INFO").contains("cluster_state:ok"));
            return NodeReply.Unreachable.CLOSED;
        });

        assertThat(end.result().unverifiedReasons()).contains(Reason.of(CheckResult.CHECK_TARGET_RESTARTED, id(0)));
        cluster.send(1, "CLUSTER", "SETSLOT", "0", "NODE", id(1).value());
        assertThat(cluster.server(1).ask("GET", KEY)).isEqualTo("newer");
    }

    @ParameterizedTest
    @CsvSource({"INCR, new", "DEL, ''"})
    void otherKeysAtTheSuccessorOfTheTargetLeaveADoubt(String command, String prefix) throws IOException {
        cluster.send(0, "SET", KEY, "value");
        NodeId target = id(1);
        try (ServerGateway real = new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            ServerReader reader =
                    new ServerReader(real, new NodeRoutes(view(), List.of(), SecretSupplier.NONE), Time.REAL);
            MoveCheck check = new MoveCheck(reader, new SlotMove(id(0), target, SlotSet.ofSlots(List.of(0))), 1, false);
            check.begin(List.of(), new HashSet<>());
            move((line, send) -> send.get());
            Await.until(
                    "the replica knows of the slot",
                    () -> ClusterNodesParser.parse(cluster.server(4).ask("CLUSTER", "NODES"))
                            .slotsOf(target)
                            .contains(0));
            assertThat(check.after(true)).allMatch(result -> result.outcome() == Verification.Outcome.PASSED);
            promote(4);
            assertThat(cluster.send(4, command, prefix + KEY).isOk()).isTrue();

            assertThat(check.repeat(id(4), List.of(), new HashSet<>()))
                    .contains(Verification.unverified(CheckResult.CHECK_TARGET_RESTARTED, target));
        }
    }

    @Test
    void aStopNamesASlotThatAThirdMasterHasTaken() throws IOException {
        move((line, send) -> {
            if (!line.contains(" MIGRATE ")) {
                return send.get();
            }
            cluster.send(0, "DEL", KEY);
            cluster.send(2, "CLUSTER", "BUMPEPOCH");
            for (int master : List.of(2, 1, 0)) {
                cluster.send(master, "CLUSTER", "SETSLOT", "0", "NODE", id(2).value());
                cluster.send(master, "CLUSTER", "SETSLOT", "0", "STABLE");
            }
            return new NodeReply.Error("ERR refused");
        });

        assertThat(problem).map(Reason::what).contains(Drift.SLOTS_TAKEN);
    }

    private String port(int server) {
        return Integer.toString(cluster.addresses().get(server).port());
    }

    private NodeId id(int server) {
        return new NodeId(cluster.server(server).ask("CLUSTER", "MYID"));
    }

    private void promote(int replica) {
        cluster.send(replica, "CLUSTER", "FAILOVER");
        Await.until(
                "the target knows the new master",
                () -> !view().slotsOf(id(replica)).isEmpty());
    }

    private ClusterTopology view() {
        return ClusterNodesParser.parse(cluster.server(1).ask("CLUSTER", "NODES"));
    }

    /** Moves the slot of one key from the first master to the second. */
    private OperationState move(BiFunction<String, Supplier<NodeReply>, NodeReply> tap) throws IOException {
        cluster.send(0, "SET", KEY, "value");
        Await.until(
                "the replica is known and has the key",
                () -> !view().replicasOf(id(0)).isEmpty()
                        && cluster.send(3, "DBSIZE").equals(cluster.send(0, "DBSIZE")));
        ClusterTopology now = view();
        PlanStep step = new PlanStep.MoveSlots(new SlotMove(id(0), id(1), SlotSet.ofSlots(List.of(0))));
        Plan plan = new Plan(Plan.PlanKind.FIX, DeploymentIdentity.of(now), List.of(), List.of(step));
        try (ServerGateway real = new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);
                OperationRun run = OperationRun.begin(
                        new OperationContext(new Tapped(real, tap), SecretSupplier.NONE, real, folder),
                        TestOperations.journals(folder),
                        plan,
                        now,
                        RunnerOptions.DEFAULT,
                        OperationPace.FULL,
                        OperationListener.NONE)) {
            OperationState end = run.run(now);
            problem = run.progress().problem();
            return end;
        }
    }
}
