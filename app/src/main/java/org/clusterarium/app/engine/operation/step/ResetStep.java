package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;

/**
 * {@link PlanStep.Reset}: a replica loses its data, which its master still has; a master with keys refuses.
 * An interrupted operation may have removed the node long ago, so the step first checks that it still sees itself as a member of this cluster.
 */
record ResetStep(PlanStep.Reset step) implements Step {
    /** How long to wait for a node that is down. It was up when the plan was made, and a restart may bring it back as a member. */
    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(5);

    /** Connection failures that mean no server listens at the address. */
    private static final Set<TroubleKind> GONE =
            EnumSet.of(TroubleKind.REFUSED, TroubleKind.NO_ROUTE, TroubleKind.UNKNOWN_HOST);

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "cluster|nodes", "cluster|reset");
    }

    @Override
    public void run(StepIo io) {
        Optional<ClusterTopology> member = view(io).filter(view -> needsReset(view, io.context()));
        if (member.isPresent()) {
            new PlannedRoles(io).requireOtherCopy(step, member.get());
            io.require(
                    step.node(),
                    StepObstacle.NOT_RESET,
                    NodeCommand.of("CLUSTER", "RESET", step.hard() ? "HARD" : "SOFT"));
            new DataFile(io, step.node()).rewrite();
        }
    }

    /** The node's view of the cluster; empty if the node is gone. */
    private Optional<ClusterTopology> view(StepIo io) {
        Deadline deadline = io.deadline(RESTART_TIMEOUT);
        while (true) {
            NodeReply reply = io.ask(step.node(), ServerQuery.VIEW);
            if (!(reply instanceof NodeReply.Unreachable silence && GONE.contains(silence.kind()))) {
                return Optional.of(ClusterNodesParser.parse(reply.text()
                        .orElseThrow(() ->
                                new RefusedException(StepObstacle.NOT_RESET, step.node(), Reason.fromReply(reply)))));
            } else if (deadline.isOver()) {
                return Optional.empty();
            }
            io.sleep(StepIo.POLL_INTERVAL);
        }
    }

    /** Whether the node still needs the reset. A lone node needs it only to change its id (HARD). A node in another cluster must keep its state. */
    private boolean needsReset(ClusterTopology view, StepContext context) {
        boolean isAlone = view.nodes().size() == 1;
        boolean hasSameId =
                view.myself().filter(self -> self.id().equals(step.node())).isPresent();
        return isAlone
                ? hasSameId && step.hard()
                : view.nodes().stream()
                        .anyMatch(node ->
                                !node.has(NodeFlag.MYSELF) && context.routes().knows(node.id()));
    }
}
