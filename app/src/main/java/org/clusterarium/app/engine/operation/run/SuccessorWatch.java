package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.RecoveryAdvisor;
import org.clusterarium.model.operation.Succession;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Waits for replicas to take over from masters that failed in the middle of a step.
 *
 * @param steps the steps as they were carried out, by number
 * @param now the cluster before the failure
 * @param isStopWanted whether a stop was requested
 * @param listener receives what is waited for
 * @param onOtherFailure receives the views if no failover explains the failure
 */
record SuccessorWatch(
        ClusterGateway gateway,
        Map<Integer, PlanStep> steps,
        ClusterTopology now,
        BooleanSupplier isStopWanted,
        Consumer<Reason> listener,
        Consumer<List<NodeView>> onOtherFailure) {
    /** Cap on the node timeout that is used for the wait. With a longer one, a person will have stepped in before the failover. */
    private static final long LONGEST_NODE_TIMEOUT_MILLIS = 30_000;
    /** The time for the votes, which is added to twice the node timeout. */
    private static final long ELECTION_MILLIS = 5_000;

    private static final long PAUSE_MILLIS = 200;

    /**
     * Blocks while a replica may still take over.
     *
     * @return the cluster in which the steps can go on; empty if they failed for another reason, or no replica took over in time
     */
    Optional<List<NodeView>> await(OperationState state, ServerCapabilities capabilities) throws IOException {
        long timeoutMillis = 2 * nodeTimeoutMillis(state, capabilities) + ELECTION_MILLIS;
        long began = System.nanoTime();
        List<NodeView> views = List.of();
        try {
            while (!isStopWanted.getAsBoolean()
                    && System.nanoTime() - began < TimeUnit.MILLISECONDS.toNanos(timeoutMillis)) {
                views = ServerQuery.views(gateway, members(state.operation().plan(), views));
                Optional<Succession> succession =
                        views.isEmpty() ? Optional.empty() : Succession.of(state, steps, views);
                if (succession.isEmpty()) {
                    onOtherFailure.accept(views);
                    return Optional.empty();
                }
                Optional<NodeId> awaited = succession.get().awaited();
                listener.accept(awaited.map(master -> Reason.of(StepObstacle.HEIR_MISSING, master))
                        .orElseGet(() -> Reason.of(StepObstacle.HEIR_NOT_READY)));
                if (awaited.isEmpty() && RecoveryAdvisor.advise(state, views).canResume()) {
                    return Optional.of(views);
                }

                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted", e);
        }
    }

    /** The nodes to ask for views: the earlier members, and new nodes that get slots. Without their views the new nodes would count as dead. */
    private Stream<NodeAddress> members(Plan plan, List<NodeView> lastViews) {
        Stream<NodeAddress> newcomers = steps.values().stream()
                .flatMap(step -> step instanceof PlanStep.MoveSlots moved
                        ? Stream.of(moved.move().target())
                        : Stream.empty())
                .distinct()
                .filter(target -> now.node(target).isEmpty())
                .flatMap(target -> plan.node(target).stream())
                .map(PlannedNode::address);
        return Stream.concat(
                now.nodes().stream()
                        .filter(node -> node.isUsable() || isBack(node.id(), lastViews))
                        .map(ClusterNode::address),
                newcomers);
    }

    /** A master that hung may have woken up, and later steps can need it. */
    private static boolean isBack(NodeId node, List<NodeView> views) {
        return !views.isEmpty()
                && views.stream().allMatch(view -> view.topology().isUsable(node));
    }

    private long nodeTimeoutMillis(OperationState state, ServerCapabilities capabilities) {
        return state.steps(StepStatus.FAILED).stream()
                .flatMap(failed -> Succession.masters(steps.get(failed.number())).stream())
                .mapToLong(node -> Math.min(LONGEST_NODE_TIMEOUT_MILLIS, capabilities.nodeTimeoutMillis(node)))
                .max()
                .orElse(0);
    }
}
