package org.clusterarium.app.operation.step;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;

/**
 * {@link PlanStep.Reset}: a replica loses its data, which its master has; a master with keys refuses. The node may have been sent away long before,
 * by an operation that was interrupted then: so it is asked first whether it still takes itself for a member of this cluster.
 */
final class ResetStep extends FileStep {
    private static final int RESTART_SECONDS = 5;

    /** Nothing listens at its address. */
    private static final Set<TroubleKind> GONE =
            EnumSet.of(TroubleKind.REFUSED, TroubleKind.NO_ROUTE, TroubleKind.UNKNOWN_HOST);

    private final PlanStep.Reset step;

    ResetStep(StepContext context, PlanStep.Reset step) {
        super(context);
        this.step = step;
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "cluster|nodes", "cluster|reset");
    }

    @Override
    public void begin() {
        ask(step.node(), VIEW, reply -> {
            if (reply instanceof NodeReply.Unreachable silence && GONE.contains(silence.kind())) {
                giveTime();
            } else if (reply.text().isEmpty()) {
                fail(why(PlanObstacle.NOT_RESET, step.node(), said(reply)));
            } else if (isOfThisCluster(ClusterNodesParser.parse(reply.text().get()))) {
                reset();
            } else {
                complete();
            }
        });
    }

    /** When the plan was made it lived: a restart may bring it back as the member that it was. */
    private void giveTime() {
        if (seconds() < RESTART_SECONDS) {
            later(this::begin);
        } else {
            complete();
        }
    }

    /** A node that was reset already is alone; one that has joined another cluster since must keep what it has there. */
    private boolean isOfThisCluster(ClusterTopology view) {
        boolean isAlone = view.nodes().size() == 1;
        boolean isItself =
                view.myself().filter(self -> self.id().equals(step.node())).isPresent();
        return isAlone
                ? isItself && step.hard()
                : view.nodes().stream()
                        .anyMatch(node ->
                                !node.has(NodeFlag.MYSELF) && context().routes().knows(node.id()));
    }

    private void reset() {
        NodeCommand reset = NodeCommand.of("CLUSTER", "RESET", step.hard() ? "HARD" : "SOFT");
        order(
                step.node(),
                List.of(reset),
                PlanObstacle.NOT_RESET,
                () -> renewFile(step.node(), false, () -> completeWithFile(step.node())));
    }
}
