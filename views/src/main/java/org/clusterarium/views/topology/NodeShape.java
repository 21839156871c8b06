package org.clusterarium.views.topology;

import java.util.Optional;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.ClusterNode;

/**
 * A node on the canvas.
 *
 * @param cutOff as {@link org.clusterarium.model.deployment.DeploymentSnapshot#isCutOff} says
 * @param outdated whether it claims slots that a master with a higher config epoch has taken over
 * @param shard number of its shard from 0, or -1 for a node without one
 * @param x of its centre, in pixels
 * @param radius of its disc without the ring, in pixels
 * @param cellWidth room for its captions, in pixels
 */
public record NodeShape(
        ClusterNode node,
        Optional<NodeStatus> status,
        boolean cutOff,
        boolean outdated,
        int shard,
        double x,
        double y,
        double radius,
        double cellWidth) {
    private static final double CAPTION_OVERHANG = 45;

    /** The same without what changes from one poll to the next while nothing happens. */
    NodeShape withoutFigures() {
        return new NodeShape(
                node.withoutTimes(),
                status.map(NodeStatus::withoutFigures),
                cutOff,
                outdated,
                shard,
                x,
                y,
                radius,
                cellWidth);
    }

    /** Radius of the ring that tells the share of the slots. */
    double ring() {
        return radius * 1.17;
    }

    /** Distance from the centre to where links end: outside the ring. */
    double reach() {
        return radius * 1.3;
    }

    /** Middle of the line of text below the node, in pixels. */
    double captionY(double zoom) {
        return y + reach() + 13 * zoom;
    }

    /** Width of the line of text below the node at most, in pixels: links pass beside it. */
    double captionWidth(double zoom) {
        return Math.min(cellWidth - 8, 2 * (reach() + CAPTION_OVERHANG * zoom));
    }

    boolean contains(double pointX, double pointY) {
        return Math.hypot(pointX - x, pointY - y) <= reach();
    }
}
