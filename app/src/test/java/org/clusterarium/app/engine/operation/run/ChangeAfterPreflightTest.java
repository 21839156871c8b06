package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real servers change after the preflight checks have passed, so only the steps themselves can protect the keys. */
@Tag("slow")
class ChangeAfterPreflightTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6_2", "VALKEY_9"})
    void aReplicaWhoseMasterHasDiedIsNotForgotten(TestServer version) throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(version, 3, 1, "--cluster-replica-no-failover", "yes")) {
            NodeId replica = new NodeId(cluster.server(3).ask("CLUSTER", "MYID"));

            assertThat(failures(cluster, removalOf(replica), cluster.server(0)::kill))
                    .containsExactly(PlanObstacle.LAST_COPY);
            assertThat(cluster.server(1).ask("CLUSTER", "NODES")).contains(replica.value());
        }
    }

    @Test
    void aReplicaThatHasTakenOverIsNotForgotten() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1)) {
            NodeId replica = new NodeId(cluster.server(3).ask("CLUSTER", "MYID"));

            assertThat(failures(cluster, removalOf(replica), () -> cluster.send(3, "CLUSTER", "FAILOVER", "TAKEOVER")))
                    .contains(Drift.ROLE_CHANGED);
            assertThat(cluster.server(1).ask("CLUSTER", "NODES")).contains(replica.value());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6_2", "REDIS_8_8"})
    void theLastServerIsNotShutDown(TestServer version) throws IOException {
        try (TestDeployment servers = TestDeployment.replicated(version, 1)) {
            NodeId replica = AddressId.of(servers.server(1).address());

            assertThat(failures(servers, removalOf(replica), servers.server(0)::kill))
                    .containsExactly(PlanObstacle.LAST_COPY);
            assertThat(servers.server(1).isAlive()).isTrue();

            Commands commands = new Commands(folder);
            commands.set("CLUSTERARIUM_STATE_DIR", folder.toString());
            String seed = servers.server(1).address().hostAndPort();
            assertThat(commands.execute("cluster", "resume", seed))
                    .as(commands.said())
                    .isOne();
            assertThat(commands.said()).contains("may have the last copy", "make a new plan");
            assertThat(commands.execute("cluster", "resume", seed, "--roll-back"))
                    .as(commands.said())
                    .isOne();
            assertThat(commands.said())
                    .contains(
                            "cannot be undone now",
                            "--leave",
                            servers.server(0).address().hostAndPort());
            assertThat(commands.execute("cluster", "resume", seed, "--leave")).isZero();
        }
    }

    @Test
    void anOldMasterDoesNotCopyOneThatHasLostItsKeys() throws IOException {
        try (TestDeployment servers = TestDeployment.replicated(TestServer.VALKEY_9, 1)) {
            servers.send(1, "REPLICAOF", "NO", "ONE");
            servers.everywhere("SET", "foo", "value");
            NodeId old = AddressId.of(servers.server(0).address());

            assertThat(failures(
                            servers,
                            picture -> ReplicatePlanner.plan(picture, old, Optional.empty()),
                            () -> servers.send(1, "FLUSHALL")))
                    .containsExactly(PlanObstacle.MASTER_IS_EMPTY);
            assertThat(servers.server(0).ask("INFO")).contains("role:master");
        }
    }

    @Test
    void sentinelsAreNotResetAfterAFailover() throws IOException {
        try (TestDeployment servers =
                TestDeployment.replicated(TestServer.REDIS_7, 2).withSentinels(TestServer.REDIS_7, 1)) {
            RedisProcess sentinel = servers.sentinels().getFirst();
            Runnable failover = () -> {
                servers.server(0).kill();
                Await.until("the failover is over", () -> sentinel.log().contains("+switch-master"));
            };

            assertThat(failures(
                            servers,
                            picture -> SentinelPlanner.forgetDead(picture, TestDeployment.MASTER_NAME),
                            failover))
                    .containsExactly(Drift.ROLE_CHANGED);
            assertThat(sentinel.log()).doesNotContain("+reset-master");
        }
    }

    @Test
    void aFailoverBySentinelsStopsIfItsMasterHasRestarted() throws IOException {
        try (TestDeployment servers =
                TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 1)) {
            RedisProcess master = servers.server(0);
            servers.sentinels()
                    .getFirst()
                    .send("SENTINEL", "SET", TestDeployment.MASTER_NAME, "down-after-milliseconds", "60000");
            FailoverRequest request = new FailoverRequest(AddressId.of(master.address()), Optional.empty(), false);
            Runnable restart = () -> {
                master.kill();
                master.startAgain();
                Await.until("the replica is back", () -> master.ask("INFO").contains("state=online"));
            };

            assertThat(failures(servers, picture -> FailoverPlanner.plan(picture, request), restart))
                    .containsExactly(Drift.RESTARTED_SINCE);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_7", "REDIS_8_8"})
    void aMovedReplicaLeavesTheElectionToOneThatIsInSync(TestServer version) throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(version, 3, 3, "--cluster-migration-barrier", "9")) {
            RedisProcess moved = cluster.server(3);
            RedisProcess synced = cluster.server(5);
            NodeId replica = new NodeId(moved.ask("CLUSTER", "MYID"));
            NodeId master = new NodeId(cluster.server(2).ask("CLUSTER", "MYID"));
            // the larger offset gives the moved replica the first rank
            cluster.send(0, "SET", "{b}:page", "x".repeat(10_000));
            cluster.send(2, "SET", "{a}:order", "paid");
            Await.until(
                    "both replicas have their key",
                    () -> Stream.of(moved, synced)
                            .allMatch(one -> one.ask("INFO").contains("keys=1")));
            cluster.send(2, "CONFIG", "SET", "repl-diskless-sync", "yes");
            cluster.send(2, "CONFIG", "SET", "repl-diskless-sync-delay", "60");
            CompletableFuture<Void> death = CompletableFuture.runAsync(
                    () -> {
                        Await.until(
                                "all know the new role",
                                () -> cluster.servers().stream()
                                        .allMatch(one -> ClusterNodesParser.parse(one.ask("CLUSTER", "NODES"))
                                                .follows(replica, master)));
                        cluster.server(2).kill();
                    },
                    Thread::startVirtualThread);

            assertThat(failures(
                            cluster, picture -> ReplicatePlanner.plan(picture, replica, Optional.of(master)), () -> {}))
                    .contains(Drift.MASTER_GONE);

            death.join();
            assertThat(synced.ask("INFO")).contains("role:master");
            assertThat(synced.ask("GET", "{a}:order")).isEqualTo("paid");
            Await.until(
                    "the moved replica may take over again",
                    () -> !moved.ask("CLUSTER", "NODES").contains("nofailover"));
        }
    }

    @Test
    void aRollbackThatLeavesAStepOutIsNoSuccess() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1, "--cluster-migration-barrier", "9")) {
            NodeId replica = new NodeId(cluster.server(3).ask("CLUSTER", "MYID"));
            NodeId master = new NodeId(cluster.server(1).ask("CLUSTER", "MYID"));
            List<PlanStep> steps = List.of(
                    new PlanStep.Replicate(replica, master),
                    new PlanStep.AwaitReplica(replica, master),
                    new PlanStep.Configure(master, "timeout", "77", "0", false, false),
                    new PlanStep.Configure(replica, "timeout", "soon", "0", false, false));
            assertThat(failures(
                            cluster,
                            picture -> new Plan(
                                    Plan.PlanKind.REPLICATE,
                                    DeploymentIdentity.of(picture.topology()),
                                    List.of(),
                                    steps),
                            () -> {}))
                    .contains(StepObstacle.TAKES_IT_NOT);
            cluster.server(0).kill();
            Commands commands = new Commands(folder);
            commands.set("CLUSTERARIUM_STATE_DIR", folder.toString());
            String seed = cluster.server(1).address().hostAndPort();

            assertThat(commands.execute("cluster", "resume", seed, "--roll-back"))
                    .as(commands.said())
                    .isOne();

            assertThat(commands.said())
                    .contains("Undone in part", "rollback is incomplete")
                    .doesNotContain("[OK]");
            commands.execute("cluster", "check", seed);
            assertThat(commands.out()).contains("[NOTE] 0 keys in 2 masters").doesNotContain("[OK]");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_7", "REDIS_8_8"})
    void aRollbackRestoresADrainedMasterThatHasBecomeAReplica(TestServer version) throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(
                version, 3, 3, "--cluster-migration-barrier", "9", "--cluster-node-timeout", "5000")) {
            // a master that hides the option gets no pin
            cluster.send(0, "ACL", "SETUSER", "default", "-config|get");
            NodeId leaving = new NodeId(cluster.server(0).ask("CLUSTER", "MYID"));
            NodeId other = new NodeId(cluster.server(1).ask("CLUSTER", "MYID"));
            cluster.send(0, "SET", "b", "kept");
            cluster.send(1, "SET", "c", "kept");
            cluster.send(2, "SET", "a", "kept");
            assertThat(failures(
                            cluster, removalOf(leaving).andThen(plan -> failingAfterTheSync(plan, other)), () -> {}))
                    .contains(StepObstacle.TAKES_IT_NOT);
            Await.until(
                    "the drained master is a replica",
                    () -> cluster.server(0).ask("INFO").contains("master_link_status:up"));
            Commands commands = new Commands(folder);
            commands.set("CLUSTERARIUM_STATE_DIR", folder.toString());

            assertThat(commands.execute(
                            "cluster", "resume", cluster.server(1).address().hostAndPort(), "--roll-back"))
                    .as(commands.said())
                    .isZero();

            assertThat(cluster.server(0).ask("GET", "b")).isEqualTo("kept");
            assertThat(cluster.server(3).ask("CLUSTER", "NODES")).contains("myself,slave " + leaving);
        }
    }

    @Test
    void theRemovalOfADeadReplicaNamesTheWayOut() {
        try (TestDeployment servers = TestDeployment.replicated(TestServer.REDIS_7, 1)) {
            String dead = servers.server(1).address().hostAndPort();
            servers.server(1).kill();
            Await.until(
                    "the master has dropped it",
                    () -> servers.server(0).ask("INFO").contains("connected_slaves:0"));
            Commands commands = new Commands(folder);

            assertThat(commands.execute(
                            "cluster",
                            "remove-node",
                            servers.server(0).address().hostAndPort(),
                            dead,
                            "--yes"))
                    .isOne();

            assertThat(commands.err()).contains("sentinel reset --forget-servers");
        }
    }

    private static Plan failingAfterTheSync(Plan removal, NodeId node) {
        Stream<PlanStep> first = removal.steps().stream().takeWhile(step -> !(step instanceof PlanStep.AwaitClients));
        PlanStep refused = new PlanStep.Configure(node, "timeout", "soon", "0", false, false);
        return new Plan(
                removal.kind(),
                removal.madeFor(),
                removal.nodes(),
                Stream.concat(first, Stream.of(refused)).toList());
    }

    private static Function<ClusterPicture, Plan> removalOf(NodeId node) {
        return picture -> RemoveNodePlanner.plan(
                picture, new RemoveNodePlanner.RemoveNodeRequest(node, Measure.SLOTS, false, true));
    }

    /** Runs a plan, with a change just before its first step. Returns why steps have failed. */
    private List<ReasonCode> failures(TestDeployment servers, Function<ClusterPicture, Plan> planner, Runnable change)
            throws IOException {
        List<NodeAddress> seeds = Stream.concat(servers.sentinels().stream(), servers.servers().stream())
                .map(RedisProcess::address)
                .toList();
        try (RemoteSession session = TestOperations.open(folder, seeds);
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            Await.until(
                    "the Sentinels answer",
                    () -> session.latest().sentinels().answering().size()
                            == servers.sentinels().size());
            ClusterPicture picture = TestOperations.done(
                            session.operations().orElseThrow().inspection().survey(Set.of()))
                    .picture();
            OperationContext context = new OperationContext(gateway, SecretSupplier.NONE, gateway, folder);
            try (OperationRun run = OperationRun.begin(
                    context,
                    TestOperations.journals(folder),
                    planner.apply(picture),
                    picture.topology(),
                    RunnerOptions.DEFAULT,
                    OperationPace.FULL,
                    OperationListener.NONE)) {
                change.run();
                Await.until(
                        "restarted servers are connected again",
                        () -> servers.servers().stream()
                                .filter(RedisProcess::isAlive)
                                .allMatch(server -> gateway.ask(server.address(), NodeCommand.of("PING"))
                                        .isOk()));
                OperationState end = run.run(picture.topology());

                return end.steps(StepStatus.FAILED).stream()
                        .flatMap(step -> end.reason(step.number()).orElseThrow().all())
                        .map(Reason::what)
                        .toList();
            }
        }
    }
}
