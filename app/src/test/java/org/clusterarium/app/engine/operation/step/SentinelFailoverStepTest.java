package org.clusterarium.app.engine.operation.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

/** A planned failover with two Sentinels. The test plays the Sentinels' part, and decides when time passes. */
class SentinelFailoverStepTest {
    private static final NodeId MASTER = new NodeId("a".repeat(40));
    private static final NodeId REPLICA = new NodeId("b".repeat(40));
    private static final String MASTER_HOST = "10.0.0.1";
    private static final String REPLICA_HOST = "10.0.0.2";
    private static final String THIRD_HOST = "10.0.0.5";

    private final ManualTime time = new ManualTime();
    private final Server master = new Server("");
    private final Server replica = new Server(MASTER_HOST);
    private final Server third = new Server("");
    private final Sentinel first = new Sentinel();
    private final Sentinel second = new Sentinel();
    private final List<List<String>> pipelines = new ArrayList<>();

    /** A write between the last CLIENT KILL and REPLICAOF would be acknowledged, and never reach the replica. */
    @Test
    void aMasterOfRedis60StepsDownInOnePipeline() {
        master.version = "6.0.16";

        start();
        time.pass(1);

        assertThat(pipelines).contains(List.of("CLIENT KILL", "INFO", "CLIENT PAUSE", "CLIENT KILL", "REPLICAOF"));
    }

    @Test
    void aMasterThatHasSteppedDownTakesWritesAgainIfTheSentinelGivesUp() {
        master.version = "6.0.16";
        RunningStep step = start();
        time.pass(1);
        assertThat(master.follows).isEqualTo(REPLICA_HOST);

        first.isBusy = false;
        time.pass(1);

        assertThat(step.failure().map(Reason::what)).contains(SentinelObstacle.FAILOVER_GIVEN_UP);
        assertThat(master.follows).isEmpty();
    }

    @Test
    void theMasterDoesNotFollowAReplicaThatRanACancelledPromotion() {
        replica.follows = "";
        RunningStep step = start();
        time.pass(10);
        assertThat(master.follows).isEmpty();
        assertThat(master.isPaused).isFalse();

        replica.follows = MASTER_HOST;
        time.pass(1);
        assertThat(first.isBusy).isTrue();
        promote();
        time.pass(1);

        assertThat(step.isComplete()).isTrue();
        assertThat(step.progress().verifications).isEmpty();
    }

    @Test
    void norDoesItIfThatPromotionRunsDuringThePause() {
        replica.offset = 90;
        start();
        time.pass(1);
        assertThat(master.isPaused).isTrue();

        replica.follows = "";
        time.pass(5);

        assertThat(master.follows).isEmpty();
        assertThat(master.isPaused).isFalse();
    }

    @Test
    void aFailoverWithoutProgressIsCancelled() {
        RunningStep step = start();

        time.pass(11);

        assertThat(step.failure().map(Reason::what)).contains(StepObstacle.FAILOVER_CALLED_OFF);
        assertThat(first.isBusy).isFalse();
        assertThat(master.isPaused).isFalse();
    }

    @Test
    void theFailoverOfAHangingSentinelDoesNotCountAsCancelled() {
        RunningStep step = start();
        time.pass(1);

        first.hangs = true;
        time.pass(20);

        assertThat(step.failure().map(Reason::what)).contains(SentinelObstacle.SENTINEL_HANGS);
        assertThat(master.isPaused).isFalse();
    }

    @Test
    void writesStayPausedWhileAnotherSentinelReplacesTheMaster() {
        RunningStep step = start();
        time.pass(1);

        second.isBusy = true;
        time.pass(12);
        assertThat(master.isPaused).isTrue();
        promote();
        time.pass(1);

        assertThat(step.isComplete()).isTrue();
        assertThat(master.follows).isEqualTo(REPLICA_HOST);
        assertThat(step.progress().verifications).isEmpty();
    }

    @Test
    void aFailoverThatBeginsAsThePauseEndsIsFollowedButNotVerified() {
        RunningStep step = start();
        time.pass(9);
        assertThat(master.isPaused).isFalse();

        promote();
        time.pass(2);

        assertThat(master.follows).isEqualTo(REPLICA_HOST);
        assertThat(step.progress().verifications)
                .containsExactly(Verification.unverified(CheckResult.WRITES_NOT_PAUSED, MASTER));
    }

    @Test
    void aFailoverIsNotVerifiedIfTheOldMasterHangsBeforeItFollows() {
        RunningStep step = start();
        time.pass(1);

        master.isSilent = true;
        promote();
        time.pass(1);

        assertThat(step.isComplete()).isTrue();
        assertThat(step.progress().verifications)
                .containsExactly(Verification.unverified(CheckResult.MASTER_MAY_WAKE, MASTER));
    }

    @Test
    void aFailoverIsNotVerifiedIfThePauseRanOutBeforeTheOldMasterFollowed() {
        RunningStep step = start();
        time.pass(1);

        // the program cannot see the new master, and so leaves the old one to the Sentinels
        replica.isSilent = true;
        promote();
        time.pass(20);
        master.follows = REPLICA_HOST;
        replica.isSilent = false;
        time.pass(1);

        assertThat(step.isComplete()).isTrue();
        assertThat(step.progress().verifications)
                .containsExactly(Verification.unverified(CheckResult.WRITES_NOT_PAUSED, MASTER));
    }

    @Test
    void aPlannedFailoverIsNotVerifiedIfTheMasterIsSilentFromTheStart() {
        master.isSilent = true;
        RunningStep step = start();
        time.pass(1);

        promote();
        time.pass(1);

        assertThat(step.isComplete()).isTrue();
        assertThat(step.progress().verifications)
                .containsExactly(Verification.unverified(CheckResult.MASTER_MAY_WAKE, MASTER));
    }

    @Test
    void clientsDoNotWaitForASentinelThatHangsFromTheStart() {
        first.hangs = true;
        RunningStep step = start();
        time.pass(3);
        assertThat(second.isBusy).isTrue();

        promote();
        time.pass(1);

        assertThat(step.isComplete()).isTrue();
        assertThat(master.isPaused).isFalse();
        assertThat(step.progress().verifications).isEmpty();
    }

    @Test
    void aDeadMasterThatTheSentinelsHaveReplacedNeedsNoSecondFailover() {
        master.isSilent = true;
        replica.follows = THIRD_HOST;
        first.names = THIRD_HOST;
        second.names = THIRD_HOST;

        RunningStep step = start(FailoverMode.FORCE, true);
        time.pass(5);

        assertThat(first.isBusy).isFalse();
        assertThat(step.isComplete()).as("%s", step.failure()).isTrue();
        assertThat(third.follows).isEmpty();
    }

    private void promote() {
        replica.follows = "";
        for (Sentinel sentinel : List.of(first, second)) {
            sentinel.names = REPLICA_HOST;
            sentinel.isBusy = false;
        }
    }

    private RunningStep start() {
        return start(FailoverMode.ORDERLY, false);
    }

    private RunningStep start(FailoverMode mode, boolean isOpen) {
        StepContext context = new StepContext(
                new OperationContext(new Network(), SecretSupplier.NONE, (node, sink) -> 0, Path.of(""), time),
                new Plan(Plan.PlanKind.FAILOVER, new DeploymentIdentity(List.of(), 0, 0), List.of(), List.of()),
                ClusterNodesParser.parse("""
                        %s 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-16383
                        %s 10.0.0.2:6379@16379 slave %s 0 0 1 connected
                        """.formatted(MASTER, REPLICA, MASTER)),
                ServerCapabilities.MINIMAL,
                RunnerOptions.DEFAULT);
        List<NodeAddress> sentinels = List.of(NodeAddress.of("10.0.0.3", 26379), NodeAddress.of("10.0.0.4", 26379));
        return RunningStep.start(
                context,
                Step.of(context, new SentinelStep.FailOver("shop", REPLICA, MASTER, mode, 100, isOpen, sentinels)));
    }

    private static NodeReply array(String... words) {
        return new NodeReply.Array(
                Stream.of(words).<NodeReply>map(NodeReply.Text::of).toList());
    }

    private static final class Server {
        private String version = "7.0.15";
        /** The host of its master; empty for a master. */
        private String follows;

        private long offset = 100;
        private boolean isPaused;
        private boolean isSilent;

        Server(String follows) {
            this.follows = follows;
        }

        NodeReply reply(NodeCommand command) {
            if (isSilent) {
                return NodeReply.Unreachable.CLOSED;
            }
            switch (command.words()) {
                case "INFO" -> {
                    String role = follows.isEmpty()
                            ? "master"
                            : "slave\nmaster_link_status:up\nmaster_port:6379\nmaster_host:" + follows;
                    return NodeReply.Text.of(
                            "redis_version:" + version + "\nmaster_repl_offset:" + offset + "\nrole:" + role);
                }
                case "REPLICAOF" -> follows = command.text(1).equals("NO") ? "" : command.text(1);
                case "CLIENT PAUSE" -> isPaused = true;
                case "CLIENT UNPAUSE" -> isPaused = false;
                default -> {}
            }
            return NodeReply.Text.OK;
        }
    }

    private static final class Sentinel {
        private String names = MASTER_HOST;
        private boolean isBusy;
        private boolean hangs;

        CompletionStage<NodeReply> answer(NodeCommand command) {
            return hangs ? new CompletableFuture<>() : CompletableFuture.completedStage(reply(command));
        }

        private NodeReply reply(NodeCommand command) {
            return switch (command.text(1)) {
                case "FAILOVER" -> {
                    isBusy = command.size() == 3;
                    yield isBusy ? NodeReply.Text.OK : new NodeReply.Error("ERR wrong number of arguments");
                }
                case "RESET" -> {
                    isBusy = false;
                    yield new NodeReply.Int(1);
                }
                case "MASTERS" -> {
                    String flags = isBusy ? "master,failover_in_progress" : "master";
                    yield new NodeReply.Array(
                            List.of(array("name", "shop", "ip", names, "port", "6379", "flags", flags)));
                }
                default -> array(names, "6379");
            };
        }
    }

    private final class Network implements ClusterGateway {
        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            return switch (node.host()) {
                case MASTER_HOST -> CompletableFuture.completedStage(master.reply(command));
                case REPLICA_HOST -> CompletableFuture.completedStage(replica.reply(command));
                case THIRD_HOST -> CompletableFuture.completedStage(third.reply(command));
                case "10.0.0.3" -> first.answer(command);
                default -> second.answer(command);
            };
        }

        @Override
        public CompletionStage<List<NodeReply>> sendAll(NodeAddress node, List<NodeCommand> commands) {
            pipelines.add(commands.stream().map(NodeCommand::words).toList());
            return ClusterGateway.super.sendAll(node, commands);
        }

        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OPERATE;
        }

        @Override
        public void close() {
            // nothing is open
        }
    }
}
