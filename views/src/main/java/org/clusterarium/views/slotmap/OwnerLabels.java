package org.clusterarium.views.slotmap;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.canvas.GraphicsContext;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.Brush.Lettering;
import org.clusterarium.views.control.LabelPlacer;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** Draws the owner's name on each long run of slots, in places without other marks. The legend lists all owners. */
final class OwnerLabels {
    /** The height of every label on the map, in pixels at 100 % zoom. */
    static final double HEIGHT = 18;

    /** The minimum height of a band that gets a label. */
    private static final double MIN_BAND_HEIGHT = 11;

    private static final double MARGIN = 10;
    private static final double STEP = 3;
    /** The number of horizontal positions tried for a label. */
    private static final int HORIZONTAL_POSITIONS = 6;

    private final Brush brush;
    private final Quantities quantities;
    private final HeatWords words;

    OwnerLabels(Brush brush, Quantities quantities, HeatWords words) {
        this.brush = brush;
        this.quantities = quantities;
        this.words = words;
    }

    /** Draws on a canvas whose origin is the corner of the map. */
    void draw(
            GraphicsContext graphics,
            SlotGrid grid,
            OwnershipMap ownership,
            NodeNames names,
            Optional<SlotHeat> heat,
            LabelPlacer places) {
        for (OwnershipMap.Run run : ownership.runs()) {
            // the band is the rows that the run fills completely
            double top = grid.y(run.first() + grid.columns() - 1);
            double bottom = grid.y(Math.max(0, run.last() + 1 - grid.columns())) + grid.cellHeight();
            if (bottom - top < MIN_BAND_HEIGHT * brush.zoom() || run.state() == SlotState.CONFLICT) {
                continue;
            }
            String text = run.owner().map(names::of).map(name -> name + "  ·  ").orElse("") + size(run, heat);
            places.free(candidates(grid, top, bottom, brush.width(text, Lettering.BADGE) + 18 * brush.zoom()))
                    .ifPresent(box -> draw(graphics, box, text, run.state()));
        }
    }

    /** The candidate positions of a label, best first: at the left and vertically centred in the run, then off-centre, then further right. */
    private List<Box> candidates(SlotGrid grid, double top, double bottom, double width) {
        double zoom = brush.zoom();
        double height = Math.min(HEIGHT * zoom, bottom - top);
        double maxOffset = (bottom - top - height) / 2;
        double room = grid.width() - width - 2 * MARGIN * zoom;
        List<Box> candidates = new ArrayList<>();
        for (int column = 0; column < HORIZONTAL_POSITIONS; column++) {
            double x = MARGIN * zoom + Math.max(0, room) * column / (HORIZONTAL_POSITIONS - 1);
            for (double off = 0; off <= maxOffset; off += STEP * zoom) {
                candidates.add(new Box(x, (top + bottom - height) / 2 - off, width, height));
                candidates.add(new Box(x, (top + bottom - height) / 2 + off, width, height));
            }
        }
        return candidates;
    }

    private void draw(GraphicsContext graphics, Box box, String text, SlotState state) {
        boolean bad = state == SlotState.DOWN || state == SlotState.REFUSING || state == SlotState.HOLE;
        brush.tag(
                graphics,
                text,
                box,
                bad ? Token.DANGER : Token.TEXT,
                brush.palette().color(Token.SURFACE, 0.84));
    }

    /** A run's size as text: its number of slots, or its total by the heat measure once all slots are measured. */
    private String size(OwnershipMap.Run run, Optional<SlotHeat> heat) {
        return heat.filter(known -> !known.shares().isEmpty())
                .map(SlotHeat::readings)
                .map(readings -> words.amount(
                        readings.measure(), readings.sum(SlotSet.of(new SlotRange(run.first(), run.last())))))
                .orElseGet(() -> quantities.count(run.size()));
    }
}
