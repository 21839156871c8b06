package org.clusterarium.app.operation.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.app.operation.OperationContext;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.AtomicMove;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.ServerTask;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Moves that an operation left to the servers, which go on with them when its process has died. To go back or to leave the operation needs them
 * to end: otherwise slots would still change hands afterwards. Blocks.
 */
final class UnfinishedTasks {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final OperationContext context;
    private final OperationState state;
    private final ClusterTopology now;

    /** @param now each node as it describes itself */
    UnfinishedTasks(OperationContext context, OperationState state, ClusterTopology now) {
        this.context = context;
        this.state = state;
        this.now = now;
    }

    /**
     * Cancels them, and waits until they have ended one way or the other.
     *
     * @param left gets why some may go on
     * @return whether there were any, so that slots may have moved since the cluster was looked at
     */
    boolean end(List<Reason> left) {
        Map<NodeId, AtomicMove> running = running();
        long end = System.nanoTime() + PATIENCE_NANOS;
        running.values().forEach(this::cancel);
        for (AtomicMove move : running.values()) {
            while (task(move).isPresent()) {
                if (System.nanoTime() > end) {
                    left.add(Reason.of(PlanObstacle.SERVERS_GO_ON, move.move().slots(), move.node()));
                    break;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
        return !running.isEmpty();
    }

    /** By the node that has the task. */
    private Map<NodeId, AtomicMove> running() {
        Map<NodeId, AtomicMove> running = new TreeMap<>();
        List<SlotMove> begun = new ArrayList<>();
        for (StepStatus status : List.of(StepStatus.BEGUN, StepStatus.INTERRUPTED, StepStatus.FAILED)) {
            state.steps(status).stream()
                    .map(OperationStep::move)
                    .flatMap(Optional::stream)
                    .forEach(begun::add);
        }
        for (SlotMove move : begun) {
            for (MoveDriver driver : MoveDriver.values()) {
                if (driver.isAtomic()) {
                    AtomicMove one = new AtomicMove(driver, move);
                    if (task(one).isPresent()) {
                        running.put(one.node(), one);
                    }
                }
            }
        }
        return running;
    }

    private Optional<ServerTask> task(AtomicMove move) {
        return now.node(move.node())
                .filter(ClusterNode::isUsable)
                .map(node -> move.find(ServerTask.list(ask(node, move.poll())), java.util.Set.of())
                        .filter(task -> !task.state().isOver()))
                .orElse(Optional.empty());
    }

    private void cancel(AtomicMove move) {
        task(move).ifPresent(task -> now.node(move.node()).ifPresent(node -> ask(node, move.cancel(task.name()))));
    }

    private NodeReply ask(ClusterNode node, NodeCommand command) {
        return context.gateway()
                .send(node.address(), command)
                .toCompletableFuture()
                .exceptionally(refused -> new NodeReply.Failure(String.valueOf(refused.getMessage())))
                .join();
    }
}
