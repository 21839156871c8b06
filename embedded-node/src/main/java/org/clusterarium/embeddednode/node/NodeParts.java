package org.clusterarium.embeddednode.node;

import org.clusterarium.embeddednode.core.ClusterService;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.core.PersistenceService;
import org.clusterarium.embeddednode.core.ReplicationService;
import org.clusterarium.embeddednode.data.persistence.PersistenceCore;
import org.clusterarium.embeddednode.protocol.cluster.ClusterCore;
import org.clusterarium.embeddednode.protocol.replication.ReplicationCore;
import org.jspecify.annotations.Nullable;

/** Creates the parts of a node that have their own packages, each once and in this order. Parts must not access each other during construction. */
public interface NodeParts {
    /** The parts of a real node. */
    NodeParts STANDARD = new NodeParts() {};

    default PersistenceService persistence(NodeEnvironment node) {
        return new PersistenceCore(node);
    }

    default ReplicationService replication(NodeEnvironment node) {
        return new ReplicationCore(node);
    }

    /** Called for {@code cluster-enabled yes} only. */
    default ClusterService cluster(NodeEnvironment node, @Nullable String nodesConf) {
        return new ClusterCore(node, nodesConf);
    }
}
