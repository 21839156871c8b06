package org.clusterarium.views.scene;

import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.views.control.LabelPlacer.Box;

/**
 * The bar of the slots, to scale.
 *
 * @param shown the slots from its left edge to its right edge
 */
public record SlotBar(Box box, SlotRange shown) {

    /** The left edge of a slot; the nearer end of the bar for a slot that is not shown. */
    public double x(int slot) {
        return box.left() + box.width() * Math.clamp((slot - shown.first()) / (double) shown.size(), 0.0, 1.0);
    }

    /** The slot at this x, or the nearest one that is shown. */
    public int slotAt(double x) {
        return Math.clamp(
                (long) Math.floor((x - box.left()) / box.width() * shown.size()) + shown.first(),
                shown.first(),
                shown.last());
    }

    boolean shows(SlotRange range) {
        return range.last() >= shown.first() && range.first() <= shown.last();
    }

    /** The part of the bar for a range. It is never too narrow to be seen. */
    Box part(SlotRange range, double minWidth) {
        double left = x(range.first());
        double right = x(range.last() + 1);
        return Box.around((left + right) / 2, box.middleY(), Math.max(minWidth, right - left), box.height());
    }

    /**
     * The range that is shown after one step of the mouse wheel. The slot under the pointer stays in place.
     *
     * @param factor below 1 zooms in
     */
    public SlotRange zoomed(double x, double factor) {
        double wanted = shown.size() * factor;
        int size = Math.clamp((long) (factor < 1 ? Math.floor(wanted) : Math.ceil(wanted)), 1, HashSlot.COUNT);
        double before = Math.clamp((x - box.left()) / box.width(), 0.0, 0.999);
        int first = Math.clamp(slotAt(x) - (long) (size * before), 0, HashSlot.COUNT - size);
        return new SlotRange(first, first + size - 1);
    }
}
