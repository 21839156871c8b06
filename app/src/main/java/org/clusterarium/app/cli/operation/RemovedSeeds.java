package org.clusterarium.app.cli.operation;

import java.io.IOException;
import java.util.List;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;

/** Replaces removed servers in the seeds of saved connections. */
final class RemovedSeeds {
    private RemovedSeeds() {}

    static void drop(Environment environment, SshSettings tunnel, Session session, PreviewedPlan planned)
            throws IOException {
        Plan plan = planned.plan();
        AddressMap routes = session.gateway().routes();
        List<NodeAddress> removed = plan.leavingNodes()
                .map(node -> routes.reachable(node.id(), node.address()).withoutBus())
                .toList();
        List<NodeAddress> remaining = Projection.after(planned.topology(), plan).nodes().stream()
                .filter(ClusterNode::isUsable)
                .map(node -> routes.reachable(node.id(), node.address()).withoutBus())
                .toList();
        for (NodeAddress seed : removed) {
            environment.dropSeed(seed, remaining, tunnel);
        }
    }
}
