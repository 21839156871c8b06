package org.clusterarium.views.topology;

import java.util.List;
import org.clusterarium.model.topology.NodeId;

/**
 * A shard on the canvas: a column with its title, its nodes and its slots, in pixels.
 *
 * @param shard its number from 0, -1 for nodes that belong to none, or {@link #SENTINELS}
 * @param name under which Sentinels know its master; empty if none does
 * @param nodes from the top to the bottom
 */
public record ShardShape(int shard, String name, List<NodeId> nodes, double x, double y, double width, double height) {
    /** The column of the Sentinels. */
    static final int SENTINELS = -2;
}
