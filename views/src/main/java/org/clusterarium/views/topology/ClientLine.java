package org.clusterarium.views.topology;

import java.util.List;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeId;

/**
 * The way of the writes from the client of a lab to one server.
 *
 * @param isTaken false if the server refuses them or does not answer
 */
record ClientLine(NodeId server, boolean isTaken) {
    /** None where there are many nodes: the lines would hide them. */
    static List<ClientLine> of(DeploymentSnapshot snapshot) {
        if (snapshot.topology().nodes().size() > TopologyViewModel.MANY_NODES) {
            return List.of();
        }
        return snapshot.probe().targets().stream()
                .flatMap(target -> snapshot.topology().nodes().stream()
                        .filter(node -> node.address().hostAndPort().equals(target.address()))
                        // the client gives up only after its timeout
                        .map(node -> new ClientLine(node.id(), target.acknowledges() && snapshot.answers(node.id()))))
                .toList();
    }
}
