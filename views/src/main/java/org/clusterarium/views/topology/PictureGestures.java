package org.clusterarium.views.topology;

import java.util.Optional;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.operation.DragContent;
import org.clusterarium.views.operation.DragViewModel;
import org.clusterarium.views.scene.Actor;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.SlotBar;

/**
 * The mouse gestures in the picture. A drag along the bar selects slots. A drag from the bar, a ribbon or a master picks up slots, and one from a replica picks up
 * that replica. Points are in the pixels of the scene. Needs no UI toolkit.
 */
final class PictureGestures {
    /** A shorter movement counts as a click. */
    private static final double MIN_DRAG = 6;

    private static final double HANDLE_REACH = 6;
    /** The steepest drag that counts as selecting along the bar. A drag towards a master is steeper. */
    private static final double MAX_SLOPE_ALONG = 1.0 / 6;

    private static final double MIN_ALONG = 14;
    private static final double BELOW_BAR = 12;

    private enum Phase {
        NONE,
        PRESSED,
        SELECTS,
        CARRIES
    }

    private final SelectionViewModel selection;
    private final DragViewModel drag;
    private Phase phase = Phase.NONE;
    private double fromX;
    private double fromY;
    private double lastX;
    private double lastY;
    private int anchor;
    private SlotSet settled = SlotSet.EMPTY;
    private SlotSet previousSelection = SlotSet.EMPTY;

    PictureGestures(SelectionViewModel selection, DragViewModel drag) {
        this.selection = selection;
        this.drag = drag;
    }

    /** @param adds whether a new range joins the slots that are selected */
    void press(LiveScene scene, double x, double y, boolean adds) {
        fromX = x;
        fromY = y;
        lastX = x;
        lastY = y;
        phase = Phase.PRESSED;
        settled = selection.slots().get();
        anchor = scene.slotAt(x, y);
        previousSelection = adds ? selection.slots().get() : SlotSet.EMPTY;
        if (anchor >= 0) {
            scene.bar().ifPresent(bar -> takeHandle(bar, x));
        }
    }

    /** If the press is on an end of a selected range, starts to resize that range. Its other end stays fixed. */
    private void takeHandle(SlotBar bar, double x) {
        for (SlotRange range : selection.slots().get().ranges()) {
            double left = bar.x(range.first());
            double right = bar.x(range.last() + 1);
            boolean isLeft = Math.abs(left - x) <= HANDLE_REACH;
            if (right - left > 3 * HANDLE_REACH && (isLeft || Math.abs(right - x) <= HANDLE_REACH)) {
                anchor = isLeft ? range.last() : range.first();
                previousSelection = selection.slots().get().minus(SlotSet.of(range));
                phase = Phase.SELECTS;
            }
        }
    }

    /** The pointer has moved with its button down. */
    void move(LiveScene scene, double x, double y) {
        boolean isBelowBar =
                scene.bar().filter(bar -> y <= bar.box().bottom() + BELOW_BAR).isEmpty();
        if (phase == Phase.PRESSED && Math.hypot(x - fromX, y - fromY) >= MIN_DRAG) {
            if (anchor < 0 || isBelowBar) {
                carry(pickedUp(scene));
            } else if (Math.abs(x - fromX) >= MIN_ALONG && isAlong(x, y)) {
                phase = Phase.SELECTS;
            }
        }
        if (phase == Phase.SELECTS) {
            select(scene.bar().map(bar -> bar.slotAt(x)).orElse(anchor), x, y, isBelowBar);
        }
        if (phase == Phase.CARRIES) {
            drag.over(scene.targetAt(x, y));
        }
    }

    /** Extends the selection. A pointer on its way to a master crosses more of the bar, so the drag carries the range as it was when the pointer turned away. */
    private void select(int slot, double x, double y, boolean hasLeft) {
        SlotSet slots =
                previousSelection.plus(SlotSet.of(new SlotRange(Math.min(anchor, slot), Math.max(anchor, slot))));
        if (!hasLeft && isAlong(x, y)) {
            lastX = x;
            lastY = y;
            settled = slots;
        }
        selection.slots().set(hasLeft ? settled : slots);
        if (hasLeft) {
            carry(Optional.of(new DragContent.Slots(settled)));
        }
    }

    private boolean isAlong(double x, double y) {
        return Math.abs(y - lastY) <= MAX_SLOPE_ALONG * Math.abs(x - lastX);
    }

    /** The button is up again. The window drops the carried slots or node, also outside the picture. */
    void release() {
        phase = Phase.NONE;
    }

    private void carry(Optional<DragContent> content) {
        phase = content.isPresent() ? Phase.CARRIES : Phase.NONE;
        content.ifPresent(drag::begin);
    }

    private Optional<DragContent> pickedUp(LiveScene scene) {
        SlotSet selected = selection.slots().get();
        return scene.nodeAt(fromX, fromY)
                .flatMap(scene::actor)
                .filter(actor -> actor.kind() != Actor.Kind.SENTINEL)
                .map(actor -> {
                    if (actor.slots().isEmpty()) {
                        return new DragContent.Node(actor.id());
                    }
                    boolean takesSelection = anchor >= 0
                            ? selected.contains(anchor)
                            : !actor.slots().and(selected).isEmpty();
                    return takesSelection ? new DragContent.Slots(selected) : new DragContent.Share(actor.id());
                });
    }
}
