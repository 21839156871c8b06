package org.clusterarium.views.scene;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.SlotReadings;

/**
 * What the user points at, has chosen, or is about to do.
 *
 * @param slots chosen to be moved
 * @param slot the one slot that is selected, or -1
 * @param zoomed the slots that fill the width of the bar
 * @param plan the one that waits for Apply
 * @param byHost whether 13 to 60 nodes are grouped by host instead of by shard
 * @param heat what the slots hold, if the user has asked for it
 * @param reducesMotion whether ribbons jump instead of swinging
 */
public record Focus(
        Optional<NodeId> selected,
        Optional<NodeId> hovered,
        Optional<String> host,
        SlotSet slots,
        int slot,
        SlotRange zoomed,
        Optional<Plan> plan,
        boolean byHost,
        Optional<SlotReadings> heat,
        boolean reducesMotion) {

    /** The whole bar. */
    public static final SlotRange ALL_SLOTS = new SlotRange(0, HashSlot.COUNT - 1);

    /** The user has touched nothing. */
    public static final Focus NONE = new Focus(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            SlotSet.EMPTY,
            -1,
            ALL_SLOTS,
            Optional.empty(),
            false,
            Optional.empty(),
            false);

    List<SlotMove> planned() {
        return plan.map(Plan::moves).orElse(List.of());
    }

    Optional<NodeId> pointed() {
        return hovered.or(() -> selected);
    }
}
