package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.app.engine.operation.run.TestOperations.awaitPhase;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;

import java.nio.file.Path;
import java.util.List;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.operation.ServerTask;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slots of Redis 8.6 change hands by CLUSTER MIGRATION while a client writes. */
@Tag("slow")
class RedisMoveTest {
    private static final int KEYS = 300;
    private static final int REPLICA_OF_TARGET = 4;
    private static final int REPLICA_OF_SOURCE = 3;

    @TempDir
    private Path folder;

    @AutoClose
    private TestDeployment cluster;

    @BeforeEach
    void fill() {
        cluster = TestDeployment.cluster(
                TestServer.REDIS_8_6, 3, 3, "--cluster-node-timeout", "2000", "--repl-diskless-sync-delay", "0");
        for (int i = 0; i < KEYS; i++) {
            cluster.send(0, "SET", MovingSlot.TAG + i, "x");
        }
        for (int replica : List.of(REPLICA_OF_SOURCE, REPLICA_OF_TARGET)) {
            Await.until("a replica has all data", () -> replication(replica).contains("master_link_status:up"));
        }
    }

    @Test
    void aPauseCancelsTheMigrationAtTheTargetAndGoingOnBeginsAnother() {
        try (RemoteSession session = TestOperations.open(folder, cluster.addresses());
                MovingSlot.Writer writer = new MovingSlot.Writer(cluster)) {
            Operations operations = beginSlowly(session);
            operations.pause();
            awaitPhase(operations, OperationPhase.PAUSED);
            assertThat(tasks(1)).hasSize(1).allMatch(task -> task.state() == ServerTask.State.CANCELLED);
            assertThat(cluster.send(0, "EXISTS", MovingSlot.TAG + 1)).isEqualTo(new NodeReply.Int(1));

            sendQuickly();
            operations.resume();
            awaitPhase(operations, OperationPhase.DONE);
            writer.close();
            assertThat(writer.lost(1)).isEmpty();
            assertThat(tasks(1)).hasSize(2);
        }
    }

    /** The successor deletes what had arrived, and does not go on by itself. */
    @Test
    void theTargetFailsOver() {
        failOver(REPLICA_OF_TARGET, REPLICA_OF_TARGET);
    }

    @Test
    void theSourceFailsOver() {
        failOver(REPLICA_OF_SOURCE, 1);
    }

    private void failOver(int replica, int owner) {
        try (RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            Operations operations = beginSlowly(session);
            cluster.send(replica, "CLUSTER", "FAILOVER", "FORCE");
            Await.until("the replica takes over", () -> replication(replica).contains("role:master"));
            sendQuickly();
            // the step fails, and begins again with the new master
            Await.until(
                    "it is done", () -> TestOperations.now(operations).state().phase() == OperationPhase.DONE);
            assertThat(cluster.send(owner, "CLUSTER", "COUNTKEYSINSLOT", "" + MovingSlot.NUMBER))
                    .isEqualTo(new NodeReply.Int(KEYS));
        }
    }

    /** The servers would put the older library of the source in the place of the newer one. */
    @Test
    void functionLibrariesOfTheTargetStay() {
        load(0, "return 1");
        load(1, "return 2");
        try (RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            Operations operations = MovingSlot.operations(session);
            MovingSlot.assertAtomicIsRefused(operations, cluster, "replace those of the target");
            TestOperations.run(operations, MovingSlot.plan(operations, cluster));
        }
        assertThat(tasks(1)).isEmpty();
        assertThat(cluster.send(1, "CLUSTER", "COUNTKEYSINSLOT", "" + MovingSlot.NUMBER))
                .isEqualTo(new NodeReply.Int(KEYS));
        assertThat(cluster.send(1, "FCALL", "answer", "0")).isEqualTo(new NodeReply.Int(2));
        assertThat(cluster.send(0, "FCALL", "answer", "0")).isEqualTo(new NodeReply.Int(1));
    }

    private void load(int server, String body) {
        String code = "#!lua name=shop\nredis.register_function('answer', function() " + body + " end)";
        assertThat(cluster.send(server, "FUNCTION", "LOAD", code)).isEqualTo(NodeReply.Text.of("shop"));
    }

    /** Each key takes the source 20 ms, so that something can happen meanwhile. */
    private Operations beginSlowly(RemoteSession session) {
        cluster.everywhere("CONFIG", "SET", "rdb-key-save-delay", "20000");
        Operations operations = MovingSlot.operations(session);
        done(operations.start(MovingSlot.plan(operations, cluster), OperationPace.FULL, MoveMethod.ATOMIC));
        Await.until("a migration is under way", () -> !tasks(1).isEmpty());
        return operations;
    }

    private String replication(int server) {
        return cluster.send(server, "INFO", "replication").text().orElse("");
    }

    private void sendQuickly() {
        cluster.everywhere("CONFIG", "SET", "rdb-key-save-delay", "0");
    }

    private List<ServerTask> tasks(int server) {
        return ServerTask.list(cluster.send(server, "CLUSTER", "MIGRATION", "STATUS", "ALL"));
    }
}
