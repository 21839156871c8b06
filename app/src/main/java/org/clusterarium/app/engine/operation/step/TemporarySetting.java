package org.clusterarium.app.engine.operation.step;

import java.util.List;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeId;

/** An option of a server that an operation changes for a while. The configuration file keeps the old value. */
record TemporarySetting(NodeId node, String name) {
    NodeCommand question() {
        return NodeCommand.of("CONFIG", "GET", name);
    }

    /** Whether the reply to {@link #question} has this value. */
    static boolean shows(NodeReply reply, String value) {
        return ServerQuery.settings(List.of(reply)).containsValue(value);
    }

    /** Whether the reply to {@link #question} shows that CONFIG has been renamed, or that the server lacks the option. */
    static boolean isMissing(NodeReply reply) {
        return reply.isUnknownCommand() || reply.equals(new NodeReply.Array(List.of()));
    }

    /**
     * Sets the value, and reads it back. Does nothing if the option {@link #isMissing}.
     *
     * @throws RefusedException if the server does not show the value afterwards
     */
    void set(StepIo io, String value) {
        List<NodeReply> replies = io.ask(node, List.of(NodeCommand.of("CONFIG", "SET", name, value), question()));
        if (isMissing(replies.getLast()) || shows(replies.getLast(), value)) {
            return;
        }
        throw StepIo.refusal(replies)
                .map(refusal -> new RefusedException(StepObstacle.TAKES_IT_NOT, node, Reason.fromReply(refusal)))
                .orElseGet(() -> new RefusedException(CheckResult.NOT_CHANGED, node));
    }
}
