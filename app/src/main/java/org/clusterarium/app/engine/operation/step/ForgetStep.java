package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeId;

/**
 * {@link PlanStep.Forget}: sends CLUSTER FORGET to all nodes at once, and retries where it failed while the ban on the first nodes lasts.
 * Then verifies that no node lists the forgotten node.
 */
record ForgetStep(PlanStep.Forget step) implements Step {
    /** How long a node ignores gossip about a forgotten node (the ban), less a few seconds for latency. */
    private static final Duration TIMEOUT =
            Duration.ofMillis(PlanStep.FORGET_WINDOW_MILLIS).minusSeconds(5);

    static NodeCommand command(NodeId node) {
        return NodeCommand.of("CLUSTER", "FORGET", node.value());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.atEach(step.by(), "cluster|nodes", "cluster|forget");
    }

    @Override
    public void run(StepIo io) {
        if (io.context().plan().kind() != PlanKind.FIX
                && io.context().isCluster()
                && io.context().now().isUsable(step.node())) {
            // its master may have died during earlier steps, and no node would vote for a forgotten replica
            new PlannedRoles(io).requireDispensable(step);
        }
        // a member that was down when the plan was made may be back by now
        io.askEach(
                io.context().absentFrom(step).stream()
                        .map(io.context()::addressOf)
                        .toList(),
                command(step.node()));
        Deadline deadline = io.deadline(TIMEOUT);
        Set<NodeId> pending = new HashSet<>(step.by());
        while (true) {
            Optional<Reason> problem = forget(io, pending).or(() -> verify(io, pending));
            if (problem.isEmpty()) {
                return;
            }
            deadline.retry(problem.get());
        }
    }

    /** Sends CLUSTER FORGET to the pending nodes, and removes those that accept it from the set. Returns the last refusal. */
    private Optional<Reason> forget(StepIo io, Set<NodeId> pending) {
        List<NodeId> nodes = step.by().stream().filter(pending::contains).toList();
        List<NodeReply> replies =
                io.askEach(nodes.stream().map(io.context()::addressOf).toList(), command(step.node()));
        Optional<Reason> refusal = Optional.empty();
        for (int i = 0; i < replies.size(); i++) {
            if (replies.get(i).isOk() || isUnknown(replies.get(i))) {
                pending.remove(nodes.get(i));
            } else {
                refusal =
                        Optional.of(Reason.of(StepObstacle.NODE_SAYS, nodes.get(i), Reason.fromReply(replies.get(i))));
            }
        }
        return refusal.map(reason -> Reason.of(StepObstacle.NOT_FORGOTTEN, step.node(), reason));
    }

    private static boolean isUnknown(NodeReply reply) {
        return reply instanceof NodeReply.Error refused && refused.message().contains("Unknown node");
    }

    /** Adds the nodes that list the forgotten node again to the pending ones. Returns why the step is not done. */
    private Optional<Reason> verify(StepIo io, Set<NodeId> pending) {
        List<NodeView> views =
                io.views(step.by().stream().map(io.context()::addressOf).toList());
        if (views.size() < step.by().size()) {
            return Optional.of(Reason.of(StepObstacle.FORGET_UNCONFIRMED, step.node()));
        }
        List<NodeId> remembering = views.stream()
                .filter(view -> Membership.isListed(view.topology(), step.node()))
                .map(NodeView::observer)
                .toList();
        pending.addAll(remembering);
        return remembering.isEmpty()
                ? Optional.empty()
                : Optional.of(Reason.of(StepObstacle.LEARNT_AGAIN, remembering, step.node()));
    }
}
