package org.clusterarium.app.engine.operation.run;

import java.util.List;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Rolls back a failed cluster creation by resetting its nodes, so that it can be retried.
 * CLUSTER RESET is enough, and unlike CLUSTER FORGET it does not ban the nodes for a minute.
 */
public record CreateRollback(OperationContext context, Plan plan) {

    /** Resets all nodes; blocks. Returns false if a node does not answer or has keys by now. Then no nodes, or only some, were reset. */
    public boolean reset() {
        List<NodeAddress> nodes =
                plan.nodes().stream().map(PlannedNode::address).toList();
        boolean areEmpty = ServerQuery.askEach(context.gateway(), nodes.stream(), NodeCommand.of("DBSIZE")).stream()
                .allMatch(reply -> reply instanceof NodeReply.Int keys && keys.value() == 0);
        return areEmpty
                && ServerQuery.askEach(context.gateway(), nodes.stream(), NodeCommand.of("CLUSTER", "RESET", "SOFT"))
                        .stream()
                        .allMatch(NodeReply::isOk);
    }
}
