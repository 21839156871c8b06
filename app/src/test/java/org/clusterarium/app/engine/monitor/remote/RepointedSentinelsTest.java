package org.clusterarium.app.engine.monitor.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.app.engine.monitor.remote.ResetSentinelsTest.picture;
import static org.clusterarium.app.engine.monitor.remote.WatchedOutagesTest.open;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.check.SentinelCheck;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Masters that have changed without a failover of their Sentinels. */
@Tag("slow")
class RepointedSentinelsTest {
    private static final String NAME = TestDeployment.MASTER_NAME;

    @TempDir
    private Path journals;

    @Test
    void sentinelsAdoptAMasterThatWasPromotedByHandAndTheOldOneIsSeenWhenItReturns() {
        try (TestDeployment group =
                        TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 3);
                RemoteSession session = open(group.sentinels().getFirst(), journals)) {
            NodeId old = AddressId.of(group.server(0).address());
            NodeId promoted = AddressId.of(group.server(1).address());
            Await.until(
                    "all answer",
                    () -> session.latest().answers(old)
                            && session.latest().answers(promoted)
                            && session.latest().sentinels().answering().size() == 3);
            group.sentinels().forEach(one -> one.send("SENTINEL", "SET", NAME, "down-after-milliseconds", "70000"));
            Await.until(
                    "the new time is read",
                    () -> session.latest().sentinels().opinions(NAME).stream()
                            .allMatch(one -> one.master().settings().downAfterMillis() == 70_000));
            group.server(0).kill();
            group.sentinels().getLast().kill();
            List<RedisProcess> left = group.sentinels().subList(0, 2);
            left.forEach(one -> one.send("SENTINEL", "RESET", NAME));
            Await.until(
                    "the reset is seen",
                    () -> session.latest().sentinels().opinions(NAME).stream()
                            .allMatch(one -> one.master().voters() == 1));
            group.server(1).send("REPLICAOF", "NO", "ONE");
            session.switchMode(ConnectionMode.OPERATE, "");

            Plan repoint = SentinelPlanner.repoint(picture(session), NAME, promoted);
            run(session, repoint);

            assertThat(left).allSatisfy(one -> {
                var master = one.send("SENTINEL", "MASTER", NAME).fields();
                assertThat(master.get("port").text())
                        .contains(Integer.toString(group.server(1).address().port()));
                assertThat(master.get("down-after-milliseconds").text()).contains("70000");
            });
            Await.until(
                    "the old master is no member",
                    () -> session.latest().topology().node(old).isEmpty()
                            && session.troubles().stream()
                                    .noneMatch(trouble ->
                                            AddressId.of(trouble.node()).equals(old)));
            Await.until(
                    "the forgotten Sentinel is reported",
                    () -> SentinelCheck.check(session.latest().sentinels(), Optional.empty()).stream()
                            .anyMatch(SentinelFinding.NamesOldMaster.class::isInstance));

            group.server(0).startAgain();

            Await.until(
                    "the split brain is seen",
                    () -> session.latest().answers(old)
                            && !session.latest().rivals().isEmpty());
            assertThatThrownBy(() -> run(session, repoint)).hasMessageContaining("Discard this plan");
            run(session, ReplicatePlanner.plan(picture(session), old, Optional.of(promoted)));
            assertThat(group.server(0).ask("INFO", "replication")).contains("master_link_status:up");
        }
    }

    private static void run(RemoteSession session, Plan plan) {
        Operations operations = session.operations().orElseThrow();
        operations.start(plan, OperationPace.FULL).toCompletableFuture().join();
        Await.until(
                "the plan has ended",
                () -> Set.of(OperationPhase.DONE, OperationPhase.FAILED)
                        .contains(operations.current().orElseThrow().state().phase()));
        assertThat(operations.current().orElseThrow().state().phase()).isEqualTo(OperationPhase.DONE);
    }
}
