package org.clusterarium.app.engine.operation.step;

import java.util.List;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.topology.NodeId;

/** Ends an attempt at moves: doubts the result for each source or target that has restarted. A quick restart makes no command fail. */
public record FindRestartsStep() implements Step {
    @Override
    public void needs(RequiredRights rights) {
        // the moves need INFO at the same nodes
    }

    @Override
    public void run(StepIo io) {
        StepContext context = io.context();
        List<NodeId> masters = context.endsOfMoves();
        List<NodeReply> replies = io.askWithTimeout(masters.stream()
                .map(master -> new Question(context.addressOf(master), StepIo.INFO))
                .toList());
        for (int i = 0; i < masters.size(); i++) {
            if (context.hasRestarted(masters.get(i), replies.get(i))) {
                io.progress().doubt(CheckResult.CHECK_TARGET_RESTARTED, masters.get(i));
            }
        }
    }
}
