package org.clusterarium.app.operation.run;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.clusterarium.app.operation.NodeStep;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/** Another look at nodes that are known. Blocks. */
final class FreshViews {
    private FreshViews() {}

    /** How the living nodes of a cluster see it now; those that do not answer are left out. */
    static List<NodeView> of(ClusterGateway gateway, ClusterTopology known) {
        return of(gateway, known.nodes().stream().filter(ClusterNode::isUsable).map(ClusterNode::address));
    }

    /** The same of nodes at these addresses. */
    static List<NodeView> of(ClusterGateway gateway, Stream<NodeAddress> nodes) {
        List<CompletableFuture<NodeReply>> replies = nodes.map(node -> gateway.send(node, NodeStep.VIEW)
                        .exceptionally(lost -> new NodeReply.Nothing())
                        .toCompletableFuture())
                .toList();
        return NodeStep.views(replies.stream().map(CompletableFuture::join).toList());
    }
}
