package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.health.Monitor;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;

/** A slot of the first of three masters that moves to the second while a client writes. */
final class MovingSlot {
    static final String TAG = "{bar}";
    static final int NUMBER = HashSlot.of(TAG.getBytes(StandardCharsets.UTF_8));

    private MovingSlot() {}

    static Operations operations(RemoteSession session) {
        Await.until("a server answers", () -> Monitor.isAnswering(session.latest()));
        session.switchMode(ConnectionMode.OPERATE, "");
        return session.operations().orElseThrow();
    }

    /** The slot goes from the first master to the second. */
    static Plan plan(Operations operations, TestDeployment cluster) {
        NodeId target = new NodeId(cluster.send(1, "CLUSTER", "MYID").text().orElseThrow());
        return ReshardPlanner.plan(
                done(operations.inspection().survey(Set.of())).picture(),
                new ReshardRequest.Chosen(target, SlotSet.ofSlots(List.of(NUMBER))));
    }

    static void assertAtomicIsRefused(Operations operations, TestDeployment cluster, String defect) {
        Plan plan = plan(operations, cluster);
        assertThatThrownBy(() -> done(operations.start(plan, OperationPace.FULL, MoveMethod.ATOMIC)))
                .hasMessageContaining(defect);
    }

    /** Writes new keys to the first master as long as it takes them. */
    static final class Writer implements AutoCloseable {
        private final TestDeployment cluster;
        private final ConcurrentLinkedQueue<String> acknowledged = new ConcurrentLinkedQueue<>();
        private final Thread thread = new Thread(this::write, "writer");
        private volatile boolean stopped;

        Writer(TestDeployment cluster) {
            this.cluster = cluster;
            thread.start();
            Await.until("it writes", () -> !acknowledged.isEmpty());
        }

        private void write() {
            for (int i = 0; !stopped; i++) {
                String key = TAG + "written:" + i;
                if (cluster.send(0, "SET", key, "x").equals(NodeReply.Text.of("OK"))) {
                    acknowledged.add(key);
                }
            }
        }

        /** Keys that a server should have and has not. */
        List<String> lost(int server) {
            return acknowledged.stream()
                    .filter(key -> !cluster.send(server, "EXISTS", key).equals(new NodeReply.Int(1)))
                    .toList();
        }

        @Override
        public void close() {
            stopped = true;
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
