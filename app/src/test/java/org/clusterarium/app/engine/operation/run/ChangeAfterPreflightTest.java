package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeId;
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
                    .contains(PlanObstacle.ROLE_CHANGED);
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

    private static Function<ClusterPicture, Plan> removalOf(NodeId node) {
        return picture -> RemoveNodePlanner.plan(
                picture, new RemoveNodePlanner.RemoveNodeRequest(node, Measure.SLOTS, false, true));
    }

    /** Runs a plan, with a change just before its first step. Returns why steps have failed. */
    private List<PlanObstacle> failures(TestDeployment servers, Function<ClusterPicture, Plan> planner, Runnable change)
            throws IOException {
        try (RemoteSession session = TestOperations.open(folder, servers.addresses());
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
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
                OperationState end = run.run(picture.topology());
                assertThat(end.isOutdated()).as(end.phase().name()).isTrue();
                return end.steps(StepStatus.FAILED).stream()
                        .flatMap(step -> end.reason(step.number()).orElseThrow().all())
                        .map(Reason::what)
                        .toList();
            }
        }
    }
}
