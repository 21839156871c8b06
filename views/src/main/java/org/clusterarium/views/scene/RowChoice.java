package org.clusterarium.views.scene;

import java.util.Optional;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;

/**
 * How the user has sorted and scrolled the rows of the picture.
 *
 * @param first the number of the line at which the scrolled part begins
 * @param revealed a node that the rows scroll to, if it is out of sight
 * @param alone the name of the one master of the Sentinels that is shown
 */
public record RowChoice(Order order, int first, Optional<NodeId> revealed, Optional<String> alone) {
    public static final RowChoice DEFAULT = new RowChoice(Order.USUAL, 0, Optional.empty(), Optional.empty());

    /** What the rows are sorted by. */
    public enum Order {
        /** Slots, or the names that Sentinels have for their masters. */
        USUAL,
        MASTER,
        MEMORY,
        COMMANDS
    }

    /** A text in the picture that leads to another choice. */
    public record Offer(String label, Box box, RowChoice choice) {}

    RowChoice sortedBy(Order other) {
        return new RowChoice(other, 0, Optional.empty(), alone);
    }

    RowChoice from(int line) {
        return new RowChoice(order, line, Optional.empty(), alone);
    }

    RowChoice showingAlone(Optional<String> master) {
        return new RowChoice(order, 0, Optional.empty(), master);
    }

    public RowChoice revealing(Optional<NodeId> node) {
        return new RowChoice(order, first, node, alone);
    }
}
