package org.clusterarium.views.slotmap;

import java.util.Optional;
import java.util.function.ToIntBiFunction;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseDragEvent;
import javafx.scene.input.MouseEvent;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.operation.DragContent;
import org.clusterarium.views.operation.DragViewModel;

/**
 * Mouse gestures on the slot map. Dragging from a slot selects a range; with Shift it adds one. Dragging the selection carries it, to be dropped on a node. Dragging
 * upwards out of the map, towards the picture, carries an even share of the slots of the master where the drag began.
 */
final class SlotSelectionGesture {
    /** How far above the map a selection turns into a drag, in pixels. A user who selects the first row overshoots by less. */
    private static final double ABOVE_MAP = 40;

    private final SlotMapViewModel viewModel;
    private final ToIntBiFunction<Double, Double> slotAt;
    private Optional<DragViewModel> drag = Optional.empty();
    private Optional<DragContent> carried = Optional.empty();
    private int pressedSlot = SelectionViewModel.NO_SLOT;
    private boolean isSelecting;

    /** @param slotAt the slot at a point of the node that is listened to, or -1 */
    SlotSelectionGesture(SlotMapViewModel viewModel, ToIntBiFunction<Double, Double> slotAt) {
        this.viewModel = viewModel;
        this.slotAt = slotAt;
    }

    void setDrag(DragViewModel model) {
        drag = Optional.of(model);
    }

    void listenTo(Node canvas) {
        canvas.addEventHandler(MouseEvent.MOUSE_PRESSED, this::press);
        // use a filter, not a handler, because the controls around the map consume the event
        EventHandler<MouseEvent> carry = event -> carry(canvas);
        canvas.sceneProperty().subscribe((before, scene) -> {
            if (before != null) {
                before.removeEventFilter(MouseEvent.DRAG_DETECTED, carry);
            }
            if (scene != null) {
                scene.addEventFilter(MouseEvent.DRAG_DETECTED, carry);
            }
        });
        canvas.setOnMouseDragged(this::select);
        canvas.setOnMouseReleased(event -> {
            isSelecting = false;
            carried = Optional.empty();
        });
        canvas.addEventHandler(
                MouseDragEvent.MOUSE_DRAG_OVER, event -> drag.ifPresent(model -> model.over(ownerAt(event))));
        canvas.addEventHandler(
                MouseDragEvent.MOUSE_DRAG_EXITED, event -> drag.ifPresent(model -> model.over(Optional.empty())));
    }

    /** Starts the drag. It is called by a filter on the scene, because a fast pointer has left the map before JavaFX detects the drag. */
    private void carry(Node canvas) {
        if (carried.isPresent() && drag.isPresent()) {
            canvas.startFullDrag();
            drag.get().begin(carried.get());
        }
    }

    private int slot(MouseEvent event) {
        return slotAt.applyAsInt(event.getX(), event.getY());
    }

    private void press(MouseEvent event) {
        int slot = slot(event);
        boolean hit = event.getButton() == MouseButton.PRIMARY && slot != SelectionViewModel.NO_SLOT;
        SlotSet selected = viewModel.selection().slots().get();
        boolean carries = hit && !event.isShiftDown() && selected.contains(slot);
        carried = carries ? Optional.of(new DragContent.Slots(selected)) : Optional.empty();
        pressedSlot = slot;
        isSelecting = hit && !carries;
        if (isSelecting) {
            viewModel.beginRange(slot, event.isShiftDown());
        }
    }

    private void select(MouseEvent event) {
        int slot = slot(event);
        if (!isSelecting) {
            return;
        }
        if (event.getY() < -ABOVE_MAP && !event.isShiftDown()) {
            isSelecting = false;
            viewModel.selection().slots().set(SlotSet.EMPTY);
            viewModel.selection().slot().set(SelectionViewModel.NO_SLOT);
            carried = viewModel.ownerOf(pressedSlot).map(DragContent.Share::new);
        } else if (slot != SelectionViewModel.NO_SLOT && !event.isStillSincePress()) {
            viewModel.extendRange(slot);
        }
        // JavaFX detects only one drag in a gesture
        event.setDragDetect(!isSelecting);
    }

    /** The drop target under the pointer: the slot's owner, unless that slot is part of the selection. */
    private Optional<NodeId> ownerAt(MouseEvent event) {
        int slot = slot(event);
        boolean onItself = viewModel.selection().slots().get().contains(Math.max(0, slot));
        return onItself ? Optional.empty() : viewModel.ownerOf(slot);
    }
}
