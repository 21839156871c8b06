package org.clusterarium.app.engine.operation.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** Steps that wait for a node, in a time that passes as the test says. */
class WaitingStepsTest {
    private static final NodeId AWAY = new NodeId("a".repeat(40));
    private static final NodeId OTHER = new NodeId("b".repeat(40));
    private static final String NODES = AWAY + " 10.0.0.1:6379@16379 master - 0 0 1 connected 0-99\n" + OTHER
            + " 10.0.0.2:6379@16379 myself,master - 0 0 2 connected 100-16383\n";

    private final ManualTime clock = new ManualTime();
    private ClusterTopology topology = ClusterNodesParser.parse(NODES);

    private StepContext context(Function<NodeCommand, CompletionStage<NodeReply>> away, String other) {
        return context(PlanKind.FIX, away, other);
    }

    private StepContext context(PlanKind kind, Function<NodeCommand, CompletionStage<NodeReply>> away, String other) {
        return new StepContext(
                new OperationContext(
                        new TwoNodes(away, other),
                        SecretSupplier.NONE,
                        (node, sink) -> {
                            throw new IllegalStateException("no data is asked for");
                        },
                        Path.of(""),
                        clock),
                new Plan(kind, new DeploymentIdentity(List.of(), 0, 0), List.of(), List.of()),
                topology,
                ServerCapabilities.MINIMAL,
                RunnerOptions.DEFAULT);
    }

    private static RunningStep start(StepContext context, PlanStep planned) {
        return RunningStep.start(context, Step.of(context, planned));
    }

    @Test
    void aLongWaitNamesTheAwaitedNode() {
        RunningStep step =
                start(context(command -> new CompletableFuture<>(), NODES), new PlanStep.AwaitReturn(List.of(AWAY)));
        clock.pass(1);
        assertThat(step.awaited()).isEmpty();
        clock.pass(4);
        assertThat(step.awaited()).hasValueSatisfying(why -> {
            assertThat(why.what()).isEqualTo(StepObstacle.GIVES_NO_ANSWER);
            assertThat(why.facts()).startsWith(AWAY);
        });
        clock.pass(900);
        assertThat(step.awaited()).isEmpty();
        assertThat(step.failure().orElseThrow().what()).isEqualTo(StepObstacle.AFTER);
    }

    @Test
    void anyStepNamesTheServerWhoseReplyIsOverdue() {
        RunningStep step = start(context(command -> new CompletableFuture<>(), NODES), new PlanStep.Reset(AWAY, false));
        clock.pass(4);
        assertThat(step.awaited()).isEmpty();
        clock.pass(2);
        assertThat(step.awaited().map(Reason::text).orElse("")).startsWith("node 10.0.0.1:6379 does not answer");
    }

    @Test
    void aMoveThatStandsStillNamesTheEndThatDoesNotAnswer() {
        AtomicReference<NodeReply> pong = new AtomicReference<>(new NodeReply.Nil());
        CompletableFuture<Void> ended = new CompletableFuture<>();
        RunningStep step =
                RunningStep.start(context(command -> CompletableFuture.completedStage(pong.get()), NODES), new Step() {
                    @Override
                    public void needs(RequiredRights rights) {
                        // the step only waits
                    }

                    @Override
                    public void run(StepIo io) {
                        StallWatch.start(io, new SlotMove(OTHER, AWAY, SlotSet.ofSlots(List.of(100))), ended);
                        io.await(ended);
                    }
                });
        clock.pass(4);
        assertThat(step.awaited()).isEmpty();
        clock.pass(2);
        assertThat(step.awaited().map(Reason::text)).contains("node " + AWAY + " does not answer: PING");

        pong.set(NodeReply.Text.of("cluster_state:fail"));
        clock.pass(2);
        assertThat(step.awaited().orElseThrow().text()).contains("considers the cluster down");

        pong.set(NodeReply.Text.of("PONG"));
        clock.pass(2);
        assertThat(step.awaited()).isEmpty();
        ended.complete(null);
    }

    /** Without the master's password a replica begins a copy each second, which is refused. */
    @Test
    void aCopyMayTakeItsTimeButNotOneThatNeverBegins() {
        String served = "role:master\r\nslave0:ip=10.0.0.1,port=6379,state=wait_bgsave\r\n";
        assertThat(copyingFor(1000, served)).contains("still copying");
        assertThat(copyingFor(400, served)).as("another one is served").contains("has no link to", "after");
        assertThat(copyingFor(1000, "role:master\r\n")).contains("has no link to", "after");
    }

    /**
     * Returns what is said after 200 seconds.
     *
     * @param millis of each second in which the replica says that it copies
     */
    private String copyingFor(int millis, String master) {
        RunningStep step = start(
                context(
                        command -> {
                            boolean copies = TimeUnit.NANOSECONDS.toMillis(clock.nanoTime()) % 1000 < millis;
                            return CompletableFuture.completedStage(NodeReply.Text.of(
                                    "role:slave\r\nmaster_sync_in_progress:" + (copies ? 1 : 0) + "\r\n"));
                        },
                        master),
                new PlanStep.AwaitReplica(AWAY, OTHER));
        clock.pass(200);
        return step.awaited().or(step::failure).map(Reason::text).orElse("");
    }

    @Test
    void aFormerMasterThatTheClusterMovesToAnOrphanedMasterEndsOnlyAFailover() {
        String view = AWAY + " 10.0.0.1:6379@16379 myself,slave " + "c".repeat(40) + " 0 0 1 connected\n";
        Function<NodeCommand, CompletionStage<NodeReply>> moved = command -> CompletableFuture.completedStage(
                NodeReply.Text.of(command.name().equals("INFO") ? "role:slave\r\nmaster_link_status:up\r\n" : view));
        PlanStep await = new PlanStep.AwaitReplica(AWAY, OTHER);
        RunningStep failover = start(context(PlanKind.FAILOVER, moved, "role:master\r\n"), await);
        RunningStep other = start(context(PlanKind.ADD_NODE, moved, "role:master\r\n"), await);

        clock.pass(100);

        assertThat(failover.isComplete()).isTrue();
        assertThat(failover.progress().verifications())
                .containsExactly(Verification.passed(CheckResult.CHECKED_MIGRATED, AWAY));
        assertThat(other.failure().orElseThrow().text())
                .contains("is no longer a replica of", "to a master that had no replica");
    }

    @Test
    void aNodeThatDiesWhileItsKeysAreListedIsNamed() {
        StepContext context = context(
                command -> CompletableFuture.completedStage(
                        switch (command.words()) {
                            case "CLUSTER NODES" -> NodeReply.Text.of(NODES.replace(" master", " myself,master"));
                            case "CLUSTER SETSLOT" -> NodeReply.Text.of("OK");
                            default -> new NodeReply.Unreachable("connection refused", TroubleKind.LOST);
                        }),
                "");
        RunningStep step = start(context, new PlanStep.DeleteCopies(AWAY, OTHER, SlotSet.ofSlots(List.of(100)), false));
        assertThat(step.failure()).hasValueSatisfying(why -> {
            assertThat(why.what()).isEqualTo(StepObstacle.LISTS_NO_KEYS);
            assertThat(why.text()).endsWith(": connection refused").doesNotContain("10.0.0.1");
        });
    }

    @Test
    void aReplicaMayFollowItsMasterByAHostName() {
        topology = new ClusterTopology(Shape.REPLICATION, topology.nodes());
        String history = "master_replid:" + "1".repeat(40);
        Function<NodeCommand, CompletionStage<NodeReply>> named =
                command -> CompletableFuture.completedStage(NodeReply.Text.of(
                        "role:slave\r\nmaster_host:db.example\r\nmaster_port:6379\r\nmaster_link_status:up\r\n"
                                + history));
        PlanStep await = new PlanStep.AwaitReplica(AWAY, OTHER);
        RunningStep same = start(context(named, "role:master\r\n" + history), await);
        RunningStep foreign = start(context(named, "role:master\r\n" + history.replace('1', '2')), await);
        clock.pass(100);

        assertThat(same.isComplete()).isTrue();
        assertThat(foreign.failure()).isPresent();
    }

    @Test
    void aSentinelDoesNotPromoteAReplicaThatItsMasterListsUnderAnotherName() {
        topology = new ClusterTopology(
                Shape.REPLICATION,
                List.of(
                        topology.node(AWAY).orElseThrow().at(new NodeAddress("db.example", 6379, 0)),
                        topology.node(OTHER).orElseThrow()));
        NodeReply master = new NodeReply.Array(List.of(NodeReply.Text.of("10.0.0.2"), NodeReply.Text.of("6379")));
        String info =
                "run_id:same\r\nconnected_slaves:1\r\nslave0:ip=10.0.0.3,port=6379,state=online,offset=1,lag=0\r\n";
        RunningStep step = start(
                context(command -> CompletableFuture.completedStage(master), info),
                new SentinelStep.FailOver(
                        "shop",
                        AWAY,
                        OTHER,
                        FailoverMode.ORDERLY,
                        100,
                        false,
                        List.of(new NodeAddress("10.0.0.1", 26379, 0))));
        clock.pass(1);

        assertThat(step.failure().orElseThrow().text()).contains("twice, as 10.0.0.3:6379 and db.example:6379");
    }

    @Test
    void theOldMasterDoesNotFollowANewOneThatHasRestartedEmpty() {
        AtomicBoolean hasFailedOver = new AtomicBoolean();
        StepContext context = context(
                command -> CompletableFuture.completedStage(
                        switch (command.text(command.size() == 1 ? 0 : 1)) {
                            case "INFO" ->
                                NodeReply.Text.of(
                                        hasFailedOver.get()
                                                ? "run_id:second\nrole:master"
                                                : "run_id:first\nrole:slave");
                            case "FAILOVER" -> {
                                hasFailedOver.set(true);
                                yield NodeReply.Text.OK;
                            }
                            default ->
                                new NodeReply.Array(List.of(NodeReply.Text.of("10.0.0.2"), NodeReply.Text.of("6379")));
                        }),
                "run_id:old\nrole:master\nmaster_repl_offset:100");

        RunningStep step = start(
                context,
                new SentinelStep.FailOver(
                        "shop",
                        AWAY,
                        OTHER,
                        FailoverMode.FORCE,
                        100,
                        false,
                        List.of(new NodeAddress("10.0.0.1", 26379, 0))));
        clock.pass(1);

        assertThat(step.failure()).contains(Reason.of(PlanObstacle.LAST_COPY, OTHER));
    }

    private record TwoNodes(Function<NodeCommand, CompletionStage<NodeReply>> away, String other)
            implements ClusterGateway {
        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OPERATE;
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            return node.host().equals("10.0.0.1")
                    ? away.apply(command)
                    : CompletableFuture.completedStage(NodeReply.Text.of(other));
        }

        @Override
        public void close() {
            // nothing is open
        }
    }
}
