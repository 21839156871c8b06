package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.app.engine.operation.run.TestOperations.awaitPhase;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;
import static org.clusterarium.app.engine.operation.run.TestOperations.now;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.operation.RecoveryAdvisor;
import org.clusterarium.model.operation.Suspensions;
import org.clusterarium.model.plan.LockObstacle;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.DelayProxy;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One slot with many keys moves between real servers. */
@Tag("slow")
class LargeSlotTest {
    private static final int KEYS = 20_000;

    /** The slot would take more than three minutes. */
    private static final OperationPace SLOW = new OperationPace(100);

    @TempDir
    private Path folder;

    @AutoClose
    private final TestDeployment cluster = TestDeployment.cluster(3, 0, "--cluster-node-timeout", "15000");

    @BeforeEach
    void fill() {
        cluster.send(
                0,
                "EVAL",
                "for i = 1, ARGV[1] do redis.call('SET', KEYS[1] .. i, i) end",
                "1",
                MovingSlot.TAG,
                "" + KEYS);
        assertThat(keysAt(0)).isEqualTo(KEYS);
    }

    @Test
    void fromAfarTheKeysStillMoveInBatchesAndThePlanCountsThem() {
        List<DelayProxy> proxies = cluster.addresses().stream()
                .map(server -> DelayProxy.to(server.port(), Duration.ofMillis(20)))
                .toList();
        List<String> words = new ArrayList<>(
                List.of("cluster", "reshard", proxies.getFirst().address().hostAndPort(), "--yes"));
        words.addAll(List.of(
                "--slot-ranges",
                "" + MovingSlot.NUMBER,
                "--to",
                cluster.send(1, "CLUSTER", "MYID").exact()));
        for (int i = 0; i < proxies.size(); i++) {
            words.addAll(List.of(
                    "--address-map",
                    cluster.addresses().get(i).hostAndPort() + "="
                            + proxies.get(i).address().hostAndPort()));
        }
        Commands commands = new Commands(folder);
        try {
            assertThat(commands.execute(words.toArray(String[]::new)))
                    .as(commands.said())
                    .isZero();
        } finally {
            proxies.forEach(DelayProxy::close);
        }

        assertThat(commands.out()).contains("1 slot, 20000 keys, about");
        assertThat(keysAt(1)).isEqualTo(KEYS);
        String calls = cluster.send(0, "INFO", "commandstats")
                .exact()
                .replaceAll("(?s).*cmdstat_migrate:calls=(\\d+).*", "$1");
        assertThat(Integer.parseInt(calls)).isLessThan(KEYS / 10);
    }

    @Test
    void aPauseStopsInsideTheSlotAndAResumeCompletesIt() {
        try (RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            Operations operations = begin(session);
            operations.pause();
            awaitPhase(operations, OperationPhase.PAUSED);
            assertHalfMoved(operations, MoveObstacle.PAUSED_INSIDE);

            operations.setPace(OperationPace.FULL);
            operations.resume();
            awaitPhase(operations, OperationPhase.DONE);
            assertThat(now(operations).state().result().unverifiedReasons()).isEmpty();
            assertThat(Suspensions.notice(now(operations).state())).isEmpty();
            assertThat(keysAt(1)).isEqualTo(KEYS);
        }
    }

    @Test
    void aMoveThatWasCancelledInsideTheSlotCanBeUndone() {
        try (RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            Operations operations = begin(session);
            operations.cancel();
            awaitPhase(operations, OperationPhase.CANCELLED);
            assertHalfMoved(operations, MoveObstacle.CANCELLED_INSIDE);

            var views =
                    done(operations.inspection().survey(Set.of())).observation().views();
            TestOperations.run(
                    operations,
                    RecoveryAdvisor.advise(now(operations).state(), views).requireRollBack());
            assertThat(keysAt(0)).isEqualTo(KEYS);
            assertThat(cluster.send(0, "CLUSTER", "NODES").exact()).doesNotContain("->-");
        }
    }

    @Test
    void aMoveOnThisComputerBlocksAnotherMoveButNoFailover() throws IOException {
        try (RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            begin(session);
            OperationJournals journals = TestOperations.journals(folder);

            journals.requireNoUnfinished(node -> true, PlanKind.FAILOVER);
            assertThatThrownBy(() -> journals.requireNoUnfinished(node -> true, PlanKind.RESHARD))
                    .isInstanceOfSatisfying(
                            RefusedException.class,
                            refused -> assertThat(refused.reason().what()).isEqualTo(LockObstacle.OTHER_PROCESS));
        }
    }

    private Operations begin(RemoteSession session) {
        Operations operations = MovingSlot.operations(session);
        done(operations.start(MovingSlot.plan(operations, cluster), SLOW));
        Await.until("keys move", () -> now(operations).movedKeys() > 0);
        return operations;
    }

    private void assertHalfMoved(Operations operations, MoveObstacle notice) {
        assertThat(Suspensions.notice(now(operations).state()))
                .map(Reason::what)
                .contains(notice);
        assertThat(keysAt(0)).isPositive();
        assertThat(keysAt(0) + keysAt(1)).isEqualTo(KEYS);
        assertThat(cluster.send(0, "CLUSTER", "NODES").exact()).contains(MovingSlot.NUMBER + "->-");
        assertThat(cluster.send(1, "CLUSTER", "NODES").exact()).contains(MovingSlot.NUMBER + "-<-");
    }

    private long keysAt(int server) {
        return ((NodeReply.Int) cluster.send(server, "DBSIZE")).value();
    }
}
