package org.clusterarium.views.operation;

import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** What is being dragged. */
public sealed interface DragContent {
    /** Slots, to be dropped on the master that shall get them. */
    record Slots(SlotSet slots) implements DragContent {}

    /** A part of a master's slots. Which ones, and how many, depends on the master that they are dropped on. */
    record Share(NodeId source) implements DragContent {}

    /** A node, to be dropped on the master that it shall follow. */
    record Node(NodeId id) implements DragContent {}
}
