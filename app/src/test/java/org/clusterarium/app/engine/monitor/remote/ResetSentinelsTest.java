package org.clusterarium.app.engine.monitor.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.app.engine.monitor.remote.WatchedOutagesTest.open;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.SnapshotCheck;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sentinels that were reset while their master was dead. */
@Tag("slow")
class ResetSentinelsTest {
    @TempDir
    private Path journals;

    @Test
    void aReplicaThatResetSentinelsDoNotKnowIsPromotedOnlyWhileTheyAreStopped() {
        try (TestDeployment group =
                        TestDeployment.replicated(TestServer.REDIS_7, 2).withSentinels(TestServer.REDIS_7, 3);
                RemoteSession session = open(group.sentinels().getFirst(), journals)) {
            NodeId master = id(group.server(0));
            NodeId replica = id(group.server(1));
            Await.until(
                    "all answer",
                    () -> session.latest().answers(replica)
                            && session.latest().answers(id(group.server(2)))
                            && session.latest().sentinels().answering().size() == 3);
            String name = session.latest().sentinels().masterNames().getFirst();
            group.sentinels()
                    .forEach(one -> one.send(
                            "SENTINEL",
                            "SET",
                            name,
                            "down-after-milliseconds",
                            one.equals(group.sentinels().getFirst()) ? "60000" : "90000"));
            group.server(0).kill();
            group.sentinels().forEach(one -> one.send("SENTINEL", "RESET", name));
            Await.until(
                    "the reset is seen",
                    () -> session.latest().hasLostLink(replica, master)
                            && !session.latest().answers(master)
                            && session.latest().sentinels().servers().size() == 1);
            assertThat(SnapshotCheck.check(session.latest(), ClusterObservation.of(session.latest())))
                    .as("the quorum needs a slower Sentinel too")
                    .anyMatch(finding ->
                            finding instanceof SentinelFinding.MasterDown down && down.downAfterMillis() == 90_000);

            session.switchMode(ConnectionMode.OPERATE, "");
            Operations operations = session.operations().orElseThrow();
            assertThatThrownBy(() -> failover(session, master, replica)).hasMessageContaining("Stop all Sentinels");
            assertThatThrownBy(() -> FailoverPlanner.plan(
                            picture(session), new FailoverRequest(master, Optional.empty(), false)))
                    .hasMessageContaining("Stop all Sentinels");

            group.sentinels().forEach(RedisProcess::kill);
            Await.until(
                    "they are silent",
                    () -> session.latest().sentinels().answering().isEmpty());
            operations
                    .start(failover(session, master, replica), OperationPace.FULL)
                    .toCompletableFuture()
                    .join();
            Await.until(
                    "the plan has ended",
                    () -> Set.of(OperationPhase.DONE, OperationPhase.FAILED)
                            .contains(operations.current().orElseThrow().state().phase()));
            assertThat(operations.current().orElseThrow().state().phase()).isEqualTo(OperationPhase.DONE);

            String port = Integer.toString(group.server(1).address().port());
            assertThat(group.server(1).ask("INFO", "replication")).contains("role:master");
            assertThat(group.server(2).ask("INFO", "replication")).contains("master_port:" + port);
        }
    }

    private static NodeId id(RedisProcess server) {
        return AddressId.of(server.address());
    }

    private static Plan failover(RemoteSession session, NodeId master, NodeId replica) {
        return FailoverPlanner.plan(picture(session), new FailoverRequest(master, Optional.of(replica), false));
    }

    static ClusterPicture picture(RemoteSession session) {
        return session.inspection()
                .orElseThrow()
                .survey(Set.of())
                .toCompletableFuture()
                .join()
                .picture();
    }
}
