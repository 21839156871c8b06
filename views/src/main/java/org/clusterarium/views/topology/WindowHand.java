package org.clusterarium.views.topology;

import java.util.Optional;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.operation.DragContent;
import org.clusterarium.views.operation.DragViewModel;

/** Lets the gestures of the picture act on the selection and the drag of the window. */
record WindowHand(SelectionViewModel selection, DragViewModel drag) implements PictureGestures.Hand {
    @Override
    public SlotSet selected() {
        return selection.slots().get();
    }

    @Override
    public void select(SlotSet slots) {
        selection.slots().set(slots);
    }

    @Override
    public void pickUp(DragContent content) {
        drag.begin(content);
    }

    @Override
    public void over(Optional<NodeId> target) {
        drag.over(target);
    }
}
