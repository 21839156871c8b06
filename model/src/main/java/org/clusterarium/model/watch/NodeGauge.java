package org.clusterarium.model.watch;

import java.util.Map;
import org.clusterarium.model.topology.NodeId;

/** Polls servers for extra metrics while a view shows them. */
@FunctionalInterface
public interface NodeGauge {
    /** The latest metrics of each node that has reported any. While this is being called, the nodes are polled every few seconds. Never blocks; one thread at a time. */
    Map<NodeId, NodeVitals> poll();
}
