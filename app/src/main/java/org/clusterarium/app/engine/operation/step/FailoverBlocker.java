package org.clusterarium.app.engine.operation.step;

import java.util.List;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.FailoverBlock;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.topology.NodeId;

/** Sets and lifts the {@link FailoverBlock} of a replica, and reads it back. Does nothing if the plan needs no block, or the server lacks the setting. */
record FailoverBlocker(StepContext context, NodeId replica) {
    void needs(RequiredRights rights) {
        if (applies()
                && !lacksSetting(
                        rights.ask(replica, List.of(FailoverBlock.QUESTION)).getFirst())) {
            rights.at(replica, "config|get", "config|set");
        }
    }

    void block(StepIo io) {
        set(io, "yes");
    }

    void lift(StepIo io) {
        set(io, "no");
    }

    private void set(StepIo io, String value) {
        if (!applies()) {
            return;
        }
        List<NodeReply> replies = io.ask(replica, List.of(FailoverBlock.command(value), FailoverBlock.QUESTION));
        NodeReply readBack = replies.getLast();
        if (lacksSetting(readBack) || ServerQuery.settings(List.of(readBack)).containsValue(value)) {
            return;
        }
        throw StepIo.refusal(replies)
                .map(refusal -> new RefusedException(PlanObstacle.TAKES_IT_NOT, replica, Reason.fromReply(refusal)))
                .orElseGet(() -> new RefusedException(PlanObstacle.NOT_CHANGED, replica));
    }

    private boolean applies() {
        return ReplicatePlanner.blocksFailover(replica, context.plan(), context.before());
    }

    /** Whether CONFIG has been renamed, or the server is older than the setting. */
    private static boolean lacksSetting(NodeReply reply) {
        return reply.isUnknownCommand() || reply.equals(new NodeReply.Array(List.of()));
    }
}
