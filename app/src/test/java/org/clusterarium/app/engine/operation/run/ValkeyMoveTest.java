package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.app.engine.operation.run.TestOperations.awaitPhase;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.AtomicMove;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.operation.ServerTask;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slots of Valkey 9 change hands while a client writes: whatever it was told to be written is found where it was written to. */
class ValkeyMoveTest {
    private static final int KEYS = 300;

    @TempDir
    private Path folder;

    /** Its own migration would put writes to database 0 into the last database that holds keys. */
    @Test
    void withSeveralDatabasesEachWriteStaysInItsOwn() {
        try (TestDeployment cluster = start("--cluster-databases", "4");
                RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            for (int i = 0; i < KEYS; i++) {
                cluster.send(0, "SET", MovingSlot.TAG + i, "x");
                cluster.send(0, "COPY", MovingSlot.TAG + i, MovingSlot.TAG + i, "DB", "3");
            }
            Operations operations = MovingSlot.operations(session);
            try (MovingSlot.Writer writer = new MovingSlot.Writer(cluster)) {
                MovingSlot.assertAtomicIsRefused(operations, cluster, "the wrong database");
                TestOperations.run(operations, MovingSlot.plan(operations, cluster));
                writer.close();
                assertThat(writer.lost(1)).isEmpty();
            }
            String info = cluster.send(1, "INFO", "keyspace").text().orElseThrow();
            assertThat(info).contains("db3:keys=" + KEYS + ",");
            assertThat(cluster.send(0, "CLUSTER", "GETSLOTMIGRATIONS")).isEqualTo(new NodeReply.Array(List.of()));
        }
    }

    @Test
    void aPauseCancelsItsOwnMigrationAndGoingOnBeginsAnother() {
        try (TestDeployment cluster = start("--enable-debug-command", "yes");
                RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            for (int i = 0; i < KEYS; i++) {
                cluster.send(0, "SET", MovingSlot.TAG + i, "x");
            }
            Operations operations = MovingSlot.operations(session);
            try (MovingSlot.Writer writer = new MovingSlot.Writer(cluster)) {
                cluster.send(0, "DEBUG", "SLOTMIGRATION", "PREVENT-PAUSE", "1");
                done(operations.start(MovingSlot.plan(operations, cluster), OperationPace.FULL, MoveMethod.ATOMIC));
                Await.until("a migration is under way", () -> migrations(cluster) == 1);
                operations.pause();
                awaitPhase(operations, OperationPhase.PAUSED);
                assertThat(cluster.send(0, "EXISTS", MovingSlot.TAG + 1)).isEqualTo(new NodeReply.Int(1));

                cluster.send(0, "DEBUG", "SLOTMIGRATION", "PREVENT-PAUSE", "0");
                operations.resume();
                awaitPhase(operations, OperationPhase.DONE);
                writer.close();
                assertThat(writer.lost(1)).isEmpty();
            }
            assertThat(migrations(cluster)).isEqualTo(2);
        }
    }

    /** Release 1.0.0 chose atomic migration itself, and its journals do not say so. */
    @Test
    void aTaskOfAJournalWithoutTheChoiceEndsBeforeKeysMoveOneByOne() throws IOException {
        try (TestDeployment cluster = start("--enable-debug-command", "yes");
                RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            for (int i = 0; i < KEYS; i++) {
                cluster.send(0, "SET", MovingSlot.TAG + i, "x");
            }
            Operations operations = MovingSlot.operations(session);
            Plan plan = MovingSlot.plan(operations, cluster);
            assertThat(done(operations.inspection().canMoveAtomically(plan))).isTrue();
            Operation operation =
                    OperationJournals.prepare(plan, session.latest().topology(), 4_096);
            cluster.send(0, "DEBUG", "SLOTMIGRATION", "PREVENT-PAUSE", "1");
            try (JournalFile journal = TestOperations.journals(folder).begin(operation)) {
                journal.append(new OperationEvent.Begun(0), System.currentTimeMillis());
                AtomicMove move =
                        new AtomicMove(MoveDriver.MIGRATESLOTS, plan.moves().getFirst());
                done(session.gateway().send(cluster.addresses().getFirst(), move.start()));
            }
            Await.until(
                    "the target imports",
                    () -> !cluster.send(1, "CLUSTER", "GETSLOTMIGRATIONS")
                            .items()
                            .isEmpty());

            done(operations.resumeUnfinished(
                    done(operations.unfinished()).getFirst().id(), OperationPace.FULL));
            awaitPhase(operations, OperationPhase.DONE);

            assertThat(ServerTask.list(cluster.send(0, "CLUSTER", "GETSLOTMIGRATIONS")))
                    .extracting(ServerTask::state)
                    .containsExactly(ServerTask.State.CANCELLED);
            assertThat(cluster.send(1, "CLUSTER", "COUNTKEYSINSLOT", "" + MovingSlot.NUMBER))
                    .isEqualTo(new NodeReply.Int(KEYS));
        }
    }

    /** Its own migration would make the target evict all it has. */
    @Test
    void aCacheThatIsNearlyFullGetsKeysOneByOne() {
        try (TestDeployment cluster = start();
                RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            for (int i = 0; i < KEYS; i++) {
                cluster.send(0, "SET", MovingSlot.TAG + i, "x".repeat(10_000));
            }
            // three are in use already, and these three would fit; but the source has six
            cluster.send(1, "CONFIG", "SET", "maxmemory-policy", "allkeys-lru", "maxmemory", "7500kb");
            Operations operations = MovingSlot.operations(session);
            MovingSlot.assertAtomicIsRefused(operations, cluster, "evict all its keys");
            TestOperations.run(operations, MovingSlot.plan(operations, cluster));
            assertThat(migrations(cluster)).isZero();
            assertThat(cluster.send(1, "CLUSTER", "COUNTKEYSINSLOT", "" + MovingSlot.NUMBER))
                    .isEqualTo(new NodeReply.Int(KEYS));
        }
    }

    private static TestDeployment start(String... options) {
        List<String> all = new ArrayList<>(List.of("--cluster-node-timeout", "15000"));
        all.addAll(List.of(options));
        return TestDeployment.cluster(TestServer.VALKEY_9, 3, 0, all.toArray(String[]::new));
    }

    private static int migrations(TestDeployment cluster) {
        return cluster.send(0, "CLUSTER", "GETSLOTMIGRATIONS") instanceof NodeReply.Array list
                ? list.items().size()
                : 0;
    }
}
