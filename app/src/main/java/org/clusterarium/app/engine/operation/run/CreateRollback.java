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
 * Nodes of which a cluster was to be made when that failed: they are made as empty as they were, so that nothing is in the way of the next try. CLUSTER
 * RESET is enough, and unlike CLUSTER FORGET it leaves no node that refuses them for a minute.
 */
public record CreateRollback(OperationContext context, Plan plan) {

    /** Blocks. False if a node does not answer, or has keys by now: then nothing was changed, or not all. */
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
