package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/**
 * {@link PlanStep.Forget}: all are told at once, and nodes that could not be told are told again, as long as the first ones are still banned from
 * learning of the node. Then no node may know it any more.
 */
final class ForgetStep extends NodeStep {
    private static final long MILLIS_PER_SECOND = 1_000;
    /** Some seconds less than the ban, for the way. */
    private static final long PATIENCE_SECONDS = PlanStep.FORGET_WINDOW_MILLIS / MILLIS_PER_SECOND - 5;

    private final NodeId node;
    private final List<NodeId> by;
    private final Set<NodeId> told = new TreeSet<>();

    ForgetStep(StepContext context, PlanStep.Forget step) {
        super(context);
        node = step.node();
        by = step.by();
    }

    static NodeCommand command(NodeId node) {
        return NodeCommand.of("CLUSTER", "FORGET", node.value());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.atEach(by, "cluster|nodes", "cluster|forget");
    }

    @Override
    public void begin() {
        List<NodeId> asked = by.stream().filter(one -> !told.contains(one)).toList();
        askEach(asked.stream().map(this::addressOf).toList(), command(node), replies -> {
            Object refusal = "";
            for (int i = 0; i < replies.size(); i++) {
                NodeReply reply = replies.get(i);
                if (reply.isOk() || isUnknown(reply)) {
                    told.add(asked.get(i));
                } else {
                    refusal = why(PlanObstacle.NODE_SAYS, asked.get(i), said(reply));
                }
            }
            verify(refusal);
        });
    }

    private static boolean isUnknown(NodeReply reply) {
        return reply instanceof NodeReply.Failure refused && refused.message().contains("Unknown node");
    }

    private void verify(Object refusal) {
        if (told.size() < by.size()) {
            laterWithin(PATIENCE_SECONDS, this::begin, why(PlanObstacle.NOT_FORGOTTEN, node, refusal));
            return;
        }
        views(by.stream().map(this::addressOf).toList(), views -> {
            List<NodeId> remembering = views.stream()
                    .filter(view -> Membership.isListed(view, node))
                    .flatMap(view -> view.myself().stream())
                    .map(ClusterNode::id)
                    .toList();
            if (views.size() < by.size()) {
                laterWithin(PATIENCE_SECONDS, this::begin, why(PlanObstacle.FORGET_UNCONFIRMED, node));
            } else if (remembering.isEmpty()) {
                complete();
            } else {
                told.removeAll(remembering);
                laterWithin(PATIENCE_SECONDS, this::begin, why(PlanObstacle.LEARNT_AGAIN, remembering, node));
            }
        });
    }
}
