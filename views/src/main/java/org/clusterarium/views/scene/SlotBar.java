package org.clusterarium.views.scene;

import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.views.control.LabelPlacer.Box;

/**
 * The bar of the slots, to scale.
 *
 * @param shown the slots from its beginning to its end
 * @param isUpright whether it runs from top to bottom instead of from left to right
 */
public record SlotBar(Box box, SlotRange shown, boolean isUpright) {
    /** The one of a point's coordinates that changes along the bar. */
    public double along(double x, double y) {
        return isUpright ? y : x;
    }

    /** How far a point lies from the bar, on the side of the nodes. */
    public double beyond(double x, double y) {
        return isUpright ? x - box.right() : y - box.bottom();
    }

    /** Where along the bar a slot begins; the nearer end of the bar for a slot that is not shown. */
    public double position(int slot) {
        return start() + length() * Math.clamp((slot - shown.first()) / (double) shown.size(), 0.0, 1.0);
    }

    /** The slot at this position along the bar, or the nearest one that is shown. */
    public int slotAt(double position) {
        return Math.clamp(
                (long) Math.floor((position - start()) / length() * shown.size()) + shown.first(),
                shown.first(),
                shown.last());
    }

    private double start() {
        return along(box.left(), box.top());
    }

    private double length() {
        return along(box.width(), box.height());
    }

    /** The same bar with x and y exchanged, if it is upright. */
    SlotBar lying() {
        return isUpright ? new SlotBar(mirrored(box), shown, false) : this;
    }

    /** A box with x and y exchanged. */
    static Box mirrored(Box box) {
        return new Box(box.top(), box.left(), box.height(), box.width());
    }

    /** The part of the bar for one slot. */
    public Box part(int slot) {
        return part(new SlotRange(slot, slot), 0);
    }

    boolean shows(SlotRange range) {
        return range.last() >= shown.first() && range.first() <= shown.last();
    }

    /** The part of the bar for a range. It is never too narrow to be seen. */
    Box part(SlotRange range, double minWidth) {
        double from = position(range.first());
        double to = position(range.last() + 1);
        Box lying = lying().box();
        Box part = Box.around((from + to) / 2, lying.middleY(), Math.max(minWidth, to - from), lying.height());
        return isUpright ? mirrored(part) : part;
    }

    /**
     * The range that is shown after one step of the mouse wheel. The slot under the pointer stays in place.
     *
     * @param factor below 1 zooms in
     */
    public SlotRange zoomed(double position, double factor) {
        double wanted = shown.size() * factor;
        int size = Math.clamp((long) (factor < 1 ? Math.floor(wanted) : Math.ceil(wanted)), 1, HashSlot.COUNT);
        double before = Math.clamp((position - start()) / length(), 0.0, 0.999);
        int first = Math.clamp(slotAt(position) - (long) (size * before), 0, HashSlot.COUNT - size);
        return new SlotRange(first, first + size - 1);
    }
}
