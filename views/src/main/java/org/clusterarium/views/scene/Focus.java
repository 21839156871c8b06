package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.SlotReadings;

/**
 * The user's state in the live view: hover, selection, zoom, pending plan and display options.
 *
 * @param whatIfHosts the hosts whose failure is being predicted
 * @param slots the slots selected to be moved
 * @param slot the single selected slot, or -1
 * @param zoomed the slots that fill the width of the bar
 * @param plan the previewed plan that waits for Apply
 * @param waiting the moves of the operation under way that are paused or wait for their turn
 * @param byHost whether 13 to 60 nodes are grouped by host instead of in rows
 * @param heat the slot readings for the heat map, if the user has requested them
 * @param reducesMotion whether ribbons jump instead of swinging
 * @param turn how far the nodes have come on their way to the chosen layout; see {@link LayoutTurn}
 */
public record Focus(
        Optional<NodeId> selected,
        Optional<NodeId> hovered,
        Optional<String> host,
        Set<String> whatIfHosts,
        SlotSet slots,
        int slot,
        SlotRange zoomed,
        Optional<Plan> plan,
        List<SlotMove> waiting,
        boolean byHost,
        RowChoice rows,
        Optional<SlotReadings> heat,
        boolean reducesMotion,
        PictureChoice picture,
        double turn) {

    /** The whole bar. */
    public static final SlotRange ALL_SLOTS = new SlotRange(0, HashSlot.COUNT - 1);

    /** The initial state: nothing is selected, hovered or zoomed. */
    public static final Focus NONE = new Focus(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Set.of(),
            SlotSet.EMPTY,
            -1,
            ALL_SLOTS,
            Optional.empty(),
            List.of(),
            false,
            RowChoice.DEFAULT,
            Optional.empty(),
            false,
            PictureChoice.DEFAULT,
            1);

    /** Returns a copy with rows that are sorted or scrolled otherwise. */
    public Focus withRows(RowChoice choice) {
        return new Focus(
                selected,
                hovered,
                host,
                whatIfHosts,
                slots,
                slot,
                zoomed,
                plan,
                waiting,
                byHost,
                choice,
                heat,
                reducesMotion,
                picture,
                turn);
    }

    /** Returns a copy with another choice of layout, news and view. */
    public Focus showing(PictureChoice choice, double progress) {
        return new Focus(
                selected,
                hovered,
                host,
                whatIfHosts,
                slots,
                slot,
                zoomed,
                plan,
                waiting,
                byHost,
                rows,
                heat,
                reducesMotion,
                choice,
                progress);
    }

    /** Returns a copy in which these slots are selected. */
    public Focus withSlots(SlotSet chosen) {
        return new Focus(
                selected,
                hovered,
                host,
                whatIfHosts,
                chosen,
                slot,
                zoomed,
                plan,
                waiting,
                byHost,
                rows,
                heat,
                reducesMotion,
                picture,
                turn);
    }

    /** The moves to come: those that wait, then those of the plan. The plan cannot have the slots that the operation under way takes first. */
    List<SlotMove> planned(Moment moment) {
        SlotSet taken = SlotSet.union(
                Stream.concat(waiting.stream(), moment.moving().stream()).map(SlotMove::slots));
        List<SlotMove> moves = new ArrayList<>(waiting);
        for (SlotMove move : plan.map(Plan::moves).orElse(List.of())) {
            SlotSet rest = move.slots().minus(taken);
            if (!rest.isEmpty()) {
                moves.add(new SlotMove(move.source(), move.target(), rest));
            }
        }
        return moves;
    }

    Optional<NodeId> hoveredOrSelected() {
        return hovered.or(() -> selected);
    }
}
