package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.app.engine.operation.run.TestOperations.awaitPhase;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;
import static org.clusterarium.app.engine.operation.run.TestOperations.now;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.support.MigratingCluster;
import org.clusterarium.app.support.MigratingCluster.Kind;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.operation.AtomicMove;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.operation.Remedy;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Slots that servers move by themselves, as {@link MigratingCluster} has it from the documentation. */
class ServerMoveTest {
    private static final int SLOTS = 300;
    private static final int SHARE = 5_461;
    /** These have 50 keys together. They move alone, before the others. */
    private static final int FIRST_SLOTS = 17;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void theServersAreAskedOnTheRightSideAndTheOwnersCount(Kind kind) {
        try (MigratingCluster cluster = new MigratingCluster(kind, 3);
                RemoteSession session = open(cluster)) {
            Operations operations = operations(session);
            cluster.hold(true);
            done(operations.start(reshard(operations, cluster), OperationPace.FULL, MoveMethod.ATOMIC));
            assertThat(now(operations).byServers())
                    .as("known before any key has moved")
                    .isTrue();
            Await.until("keys travel", () -> cluster.sends(1));
            if (kind == Kind.REDIS) {
                Await.until("it is told how many", () -> now(operations).movedKeys() > 0);
                assertThat(now(operations).estimated()).isTrue();
            }
            assertThat(now(operations).doneSlots()).isZero();
            cluster.hold(false);

            awaitPhase(operations, OperationPhase.DONE);
            assertThat(cluster.slots(1)).isEqualTo(SHARE + SLOTS);
            assertThat(now(operations).doneSlots()).isEqualTo(SLOTS);
            assertThat(now(operations).movedKeys()).isEqualTo((long) SLOTS * MigratingCluster.KEYS_PER_SLOT);
            assertThat(now(operations).estimated()).isFalse();
            boolean pulls = kind == Kind.REDIS;
            assertThat(cluster.changes(0)).isEqualTo(pulls ? List.of() : List.of("MIGRATESLOTS", "MIGRATESLOTS"));
            assertThat(cluster.changes(1))
                    .isEqualTo(pulls ? List.of("MIGRATION IMPORT", "MIGRATION IMPORT") : List.of());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aPauseCancelsTheTaskWhereItWasBegunAndGoingOnBeginsAnother(Kind kind) throws IOException {
        try (MigratingCluster cluster = new MigratingCluster(kind, 3);
                RemoteSession session = open(cluster)) {
            Operations operations = operations(session);
            cluster.hold(true);
            done(operations.start(reshard(operations, cluster), OperationPace.FULL, MoveMethod.ATOMIC));
            Await.until("keys travel", () -> cluster.sends(1));
            operations.pause();
            awaitPhase(operations, OperationPhase.PAUSED);
            Path journal = OperationJournals.in(folder.resolve("operations")).getFirst();
            assertThat(JournalFile.read(journal).state().method()).isEqualTo(MoveMethod.ATOMIC);
            assertThat(cluster.sends(0)).isFalse();
            assertThat(cluster.slots(1)).isEqualTo(SHARE);
            int asked = kind == Kind.REDIS ? 1 : 0;
            assertThat(cluster.changes(asked))
                    .last()
                    .isEqualTo(kind == Kind.REDIS ? "MIGRATION CANCEL" : "CANCELSLOTMIGRATIONS");

            cluster.hold(false);
            operations.resume();
            awaitPhase(operations, OperationPhase.DONE);
            assertThat(cluster.slots(1)).isEqualTo(SHARE + SLOTS);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theServersTaskIsFoundAgainAfterACrash(Kind kind) throws IOException {
        try (MigratingCluster cluster = new MigratingCluster(kind, 3);
                RemoteSession session = open(cluster)) {
            Operations operations = operations(session);
            cluster.hold(true);
            Plan plan = reshard(operations, cluster);
            Operation operation =
                    OperationJournals.prepare(plan, picture(operations).topology(), SLOTS);
            MoveDriver driver = kind == Kind.REDIS ? MoveDriver.CLUSTER_MIGRATION : MoveDriver.MIGRATESLOTS;
            AtomicMove move =
                    new AtomicMove(driver, operation.steps().getFirst().move().orElseThrow());
            int asked = kind == Kind.REDIS ? 1 : 0;
            try (JournalFile journal = TestOperations.journals(folder).begin(operation)) {
                journal.append(new OperationEvent.Atomic(), System.currentTimeMillis());
                journal.append(new OperationEvent.Begun(0), System.currentTimeMillis());
                send(session, cluster, asked, move.start());
            }
            done(operations.resumeUnfinished(
                    done(operations.unfinished()).getFirst().id(), OperationPace.FULL));
            Await.until("keys travel", () -> cluster.sends(1));
            cluster.hold(false);
            awaitPhase(operations, OperationPhase.DONE);
            assertThat(cluster.changes(asked)).as("begun once").hasSize(1);
            assertThat(cluster.slots(1)).isEqualTo(SHARE + SLOTS);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aServerThatHasForgottenItsTaskIsAskedOnceMore(Kind kind) {
        try (MigratingCluster cluster = new MigratingCluster(kind, 3);
                RemoteSession session = open(cluster)) {
            Operations operations = operations(session);
            cluster.hold(true);
            done(operations.start(reshard(operations, cluster), OperationPace.FULL, MoveMethod.ATOMIC));
            Await.until("keys travel", () -> cluster.sends(1));
            cluster.hold(false);
            cluster.forget(0);
            awaitPhase(operations, OperationPhase.DONE);
            assertThat(cluster.slots(1)).isEqualTo(SHARE + SLOTS);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aTaskThatTheServersGiveUpIsReportedWithTheirReasonAndNoSlotHasMoved(Kind kind) {
        try (MigratingCluster cluster = new MigratingCluster(kind, 3);
                RemoteSession session = open(cluster)) {
            Operations operations = operations(session);
            String ofTarget = "Ran out of memory (OOM) during slot import";
            cluster.fail(kind == Kind.REDIS ? ofTarget : "Connection lost to target.", ofTarget);
            done(operations.start(reshard(operations, cluster), OperationPace.FULL, MoveMethod.ATOMIC));
            Await.until("it has failed", () -> now(operations).state().phase() == OperationPhase.FAILED);
            Reason reason = now(operations).state().reason(0).orElseThrow();
            assertThat(reason.text()).contains(ofTarget);
            assertThat(Remedy.of(reason)).isEqualTo(Remedy.MORE_MEMORY);
            assertThat(cluster.slots(1)).isEqualTo(SHARE);
            assertThat(cluster.sends(1)).as("a destination that goes on trying").isFalse();

            cluster.fail("", "");
            operations.resume();
            Await.until("it is done", () -> now(operations).state().phase() == OperationPhase.DONE);
        }
    }

    /** Valkey gives a migration up when the source has paused its clients too long, as on a busy machine; another attempt usually succeeds. */
    @Test
    void aMigrationThatRanOutOfItsPauseIsBegunAgain() {
        try (MigratingCluster cluster = new MigratingCluster(Kind.VALKEY, 3);
                RemoteSession session = open(cluster)) {
            Operations operations = operations(session);
            cluster.fail("Unpaused before migration completed (migration may have succeeded with lost writes)", "");
            done(operations.start(reshard(operations, cluster), OperationPace.FULL, MoveMethod.ATOMIC));
            Await.until("it is tried again", () -> cluster.changes(0).size() > 1);
            cluster.fail("", "");
            awaitPhase(operations, OperationPhase.DONE);
            assertThat(cluster.slots(1)).isEqualTo(SHARE + SLOTS);
        }
    }

    @Test
    void aPauseDoesNotCancelAnotherUsersTaskAtTheSource() {
        try (MigratingCluster cluster = new MigratingCluster(Kind.VALKEY, 3);
                RemoteSession session = open(cluster)) {
            Operations operations = operations(session);
            cluster.hold(true);
            send(
                    session,
                    cluster,
                    0,
                    NodeCommand.of("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", "5000", "5001", "NODE", cluster.id(2)));
            done(operations.start(reshard(operations, cluster), OperationPace.FULL, MoveMethod.ATOMIC));
            Await.until("keys travel", () -> cluster.sends(1));
            operations.pause();
            Await.until("a pause is wanted", () -> now(operations).state().phase() == OperationPhase.PAUSING);
            cluster.hold(false);
            awaitPhase(operations, OperationPhase.PAUSED);
            assertThat(cluster.changes(0)).containsOnly("MIGRATESLOTS");
            assertThat(cluster.slots(1)).as("brought to its end").isEqualTo(SHARE + FIRST_SLOTS);
            assertThat(cluster.slots(2)).isEqualTo(SHARE + 3);
        }
    }

    private RemoteSession open(MigratingCluster cluster) {
        RemoteSession session = TestOperations.open(folder, cluster.addresses());
        session.switchMode(ConnectionMode.OPERATE, "");
        return session;
    }

    private static Operations operations(RemoteSession session) {
        return session.operations().orElseThrow();
    }

    private static void send(RemoteSession session, MigratingCluster cluster, int node, NodeCommand command) {
        done(session.gateway().send(cluster.addresses().get(node), command));
    }

    private static ClusterPicture picture(Operations operations) {
        return done(operations.inspection().survey(Set.of())).picture();
    }

    private static Plan reshard(Operations operations, MigratingCluster cluster) {
        return ReshardPlanner.plan(
                picture(operations),
                new ReshardRequest.Number(new NodeId(cluster.id(1)), SLOTS, List.of(new NodeId(cluster.id(0)))));
    }
}
