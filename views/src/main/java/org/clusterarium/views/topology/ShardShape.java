package org.clusterarium.views.topology;

import java.util.List;
import org.clusterarium.model.topology.NodeId;

/**
 * A shard on the canvas: a column with its title, its nodes and its slots, in pixels.
 *
 * @param shard its number from 0, or -1 for nodes that belong to none
 * @param nodes from the top to the bottom
 */
public record ShardShape(int shard, List<NodeId> nodes, double x, double y, double width, double height) {}
