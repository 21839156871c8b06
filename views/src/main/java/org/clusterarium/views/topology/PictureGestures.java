package org.clusterarium.views.topology;

import java.util.Optional;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.operation.DragContent;
import org.clusterarium.views.scene.Actor;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.SlotBar;

/**
 * The mouse gestures in the picture. A drag along the bar selects slots. A drag from the bar, a ribbon or a master picks up slots, and one from a replica picks up
 * that replica. Points are in the pixels of the scene. Needs no UI toolkit.
 */
public final class PictureGestures {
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

    /** What the gestures act on, in the window or in a web page. */
    public interface Hand {
        SlotSet selected();

        void select(SlotSet slots);

        void pickUp(DragContent content);

        /** What was picked up is over a node, or over none. */
        void over(Optional<NodeId> target);
    }

    private final Hand hand;
    private Phase phase = Phase.NONE;
    private double fromX;
    private double fromY;

    /** Where the pointer last moved along the bar: its position on the bar, and its distance from it. */
    private double lastAlong;

    private double lastBeyond;

    /** The fixed end of the range being selected; negative if the press was not on a slot. */
    private int anchorSlot;

    /** A drag that begins on selected slots carries them, even if it first goes along the bar. */
    private boolean beganOnSelection;

    private SlotSet rangeBeforeTurn = SlotSet.EMPTY;
    private SlotSet previousSelection = SlotSet.EMPTY;

    public PictureGestures(Hand hand) {
        this.hand = hand;
    }

    /** @param adds whether a new range joins the slots that are selected */
    public void press(LiveScene scene, double x, double y, boolean adds) {
        fromX = x;
        fromY = y;
        lastAlong = along(scene, x, y);
        lastBeyond = beyond(scene, x, y);
        phase = Phase.PRESSED;
        rangeBeforeTurn = hand.selected();
        anchorSlot = scene.slotAt(x, y);
        previousSelection = adds ? hand.selected() : SlotSet.EMPTY;
        if (anchorSlot >= 0) {
            scene.bar().ifPresent(bar -> takeHandle(bar, lastAlong));
        }
        beganOnSelection = !adds && phase == Phase.PRESSED && anchorSlot >= 0 && rangeBeforeTurn.contains(anchorSlot);
    }

    /** If the press is on an end of a selected range, starts to resize that range. Its other end stays fixed. */
    private void takeHandle(SlotBar bar, double along) {
        for (SlotRange range : hand.selected().ranges()) {
            double left = bar.position(range.first());
            double right = bar.position(range.last() + 1);
            boolean isLeft = Math.abs(left - along) <= HANDLE_REACH;
            if (right - left > 3 * HANDLE_REACH && (isLeft || Math.abs(right - along) <= HANDLE_REACH)) {
                anchorSlot = isLeft ? range.last() : range.first();
                previousSelection = hand.selected().minus(SlotSet.of(range));
                phase = Phase.SELECTS;
            }
        }
    }

    /** The pointer has moved with its button down. */
    public void move(LiveScene scene, double x, double y) {
        double along = along(scene, x, y);
        double beyond = beyond(scene, x, y);
        boolean isBelowBar = beyond > BELOW_BAR;
        if (phase == Phase.PRESSED && Math.hypot(x - fromX, y - fromY) >= MIN_DRAG) {
            if (anchorSlot < 0 || isBelowBar) {
                carry(pickedUp(scene));
            } else if (Math.abs(along - lastAlong) >= MIN_ALONG && isAlong(along, beyond)) {
                phase = Phase.SELECTS;
            }
        }
        if (phase == Phase.SELECTS) {
            select(scene.bar().map(bar -> bar.slotAt(along)).orElse(anchorSlot), along, beyond, isBelowBar);
        }
        if (phase == Phase.CARRIES) {
            hand.over(scene.targetAt(x, y));
        }
    }

    /** Extends the selection. A pointer on its way to a master crosses more of the bar, so the drag carries the range as it was when the pointer turned away. */
    private void select(int slot, double along, double beyond, boolean hasLeftBar) {
        SlotSet slots = previousSelection.plus(
                SlotSet.of(new SlotRange(Math.min(anchorSlot, slot), Math.max(anchorSlot, slot))));
        if (!hasLeftBar && !beganOnSelection && isAlong(along, beyond)) {
            lastAlong = along;
            lastBeyond = beyond;
            rangeBeforeTurn = slots;
        }
        hand.select(hasLeftBar ? rangeBeforeTurn : slots);
        if (hasLeftBar) {
            carry(Optional.of(new DragContent.Slots(rangeBeforeTurn)));
        }
    }

    private boolean isAlong(double along, double beyond) {
        return Math.abs(beyond - lastBeyond) <= MAX_SLOPE_ALONG * Math.abs(along - lastAlong);
    }

    private static double along(LiveScene scene, double x, double y) {
        return scene.bar().map(bar -> bar.along(x, y)).orElse(x);
    }

    private static double beyond(LiveScene scene, double x, double y) {
        return scene.bar().map(bar -> bar.beyond(x, y)).orElse(Double.MAX_VALUE);
    }

    /** The button is up again. The window drops the carried slots or node, also outside the picture. */
    public void release() {
        phase = Phase.NONE;
    }

    private void carry(Optional<DragContent> content) {
        phase = content.isPresent() ? Phase.CARRIES : Phase.NONE;
        content.ifPresent(hand::pickUp);
    }

    private Optional<DragContent> pickedUp(LiveScene scene) {
        SlotSet selected = hand.selected();
        return scene.nodeAt(fromX, fromY)
                .flatMap(scene::actor)
                .filter(actor -> actor.kind() != Actor.Kind.SENTINEL)
                .map(actor -> {
                    if (actor.slots().isEmpty()) {
                        return new DragContent.Node(actor.id());
                    }
                    boolean takesSelection = anchorSlot >= 0
                            ? selected.contains(anchorSlot)
                            : !actor.slots().and(selected).isEmpty();
                    return takesSelection ? new DragContent.Slots(selected) : new DragContent.Share(actor.id());
                });
    }
}
