package org.clusterarium.views.slotmap;

import org.clusterarium.model.topology.SlotSet;

/**
 * The slots that are highlighted on the map.
 *
 * @param staged the slots that the staged plan would move
 * @param moving the slots that an operation is moving now
 */
public record SlotMarks(SlotSet staged, SlotSet moving) {
    public static final SlotMarks NONE = new SlotMarks(SlotSet.EMPTY, SlotSet.EMPTY);
}
