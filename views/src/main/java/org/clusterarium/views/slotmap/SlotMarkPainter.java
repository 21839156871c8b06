package org.clusterarium.views.slotmap;

import java.util.List;
import javafx.scene.canvas.GraphicsContext;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.Brush.Lettering;
import org.clusterarium.views.control.LabelPlacer;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** Outlines and labels slots on the map: selected slots solid, staged ones dashed, and moving ones solid in the accent colour. */
final class SlotMarkPainter {
    /** With more ranges than this, outlines become unreadable, so the ranges are only shaded. */
    private static final int MAX_OUTLINES = 300;

    /** How many ranges are considered when placing a label. */
    private static final int MAX_LABELLED = 20;

    private final Brush brush;
    private final Messages messages;
    private final Quantities quantities;

    private record Style(Token colour, double shade, boolean dashed) {}

    SlotMarkPainter(Brush brush, Messages messages, Quantities quantities) {
        this.brush = brush;
        this.messages = messages;
        this.quantities = quantities;
    }

    /** @param places records the areas that the marks occupy, in pixels of the map */
    void draw(
            GraphicsContext graphics,
            SlotGrid grid,
            double left,
            SlotMarks marks,
            SlotSet selected,
            LabelPlacer places) {
        graphics.save();
        graphics.translate(left, 0);
        mark(graphics, grid, marks.staged(), new Style(Token.SCRUBBER, 0.10, true));
        mark(graphics, grid, marks.moving(), new Style(Token.ACCENT, 0.30, false));
        mark(graphics, grid, selected, new Style(Token.SCRUBBER, 0.28, false));
        for (SlotSet slots : List.of(marks.staged(), marks.moving(), selected)) {
            slots.ranges().stream()
                    .limit(MAX_OUTLINES)
                    .forEach(range -> parts(grid, range).forEach(places::reserve));
        }
        label(graphics, grid, selected, "", places);
        label(graphics, grid, marks.staged().minus(selected), "mark.staged", places);
        label(graphics, grid, marks.moving().minus(selected), "mark.moving", places);
        graphics.restore();
    }

    private void mark(GraphicsContext graphics, SlotGrid grid, SlotSet slots, Style style) {
        if (slots.isEmpty()) {
            return;
        }
        List<SlotRange> ranges = slots.ranges();
        double zoom = brush.zoom();
        graphics.setFill(brush.palette().color(style.colour(), style.shade()));
        for (SlotRange range : ranges) {
            outline(graphics, grid, range);
            graphics.fill();
        }
        if (ranges.size() > MAX_OUTLINES) {
            return;
        }
        for (boolean backing : new boolean[] {true, false}) {
            graphics.setStroke(brush.palette().color(backing ? Token.BACKGROUND : style.colour()));
            graphics.setLineWidth((backing ? 3.4 : 1.6) * zoom);
            graphics.setLineDashes(style.dashed() && !backing ? new double[] {5 * zoom, 4 * zoom} : new double[0]);
            for (SlotRange range : ranges) {
                outline(graphics, grid, range);
                graphics.stroke();
            }
        }
        graphics.setLineDashes();
    }

    /** The corners of a range, which may begin and end in the middle of a row. */
    private static void outline(GraphicsContext graphics, SlotGrid grid, SlotRange range) {
        double top = grid.y(range.first());
        double bottom = grid.y(range.last()) + grid.cellHeight();
        double from = grid.x(range.first());
        double to = grid.x(range.last()) + grid.cellWidth();
        graphics.beginPath();
        if (bottom - top < 1.5 * grid.cellHeight()) {
            graphics.rect(from, top, to - from, bottom - top);
            return;
        }
        double secondRowTop = top + grid.cellHeight();
        double lastRowTop = bottom - grid.cellHeight();
        boolean isTwoSeparatePieces = secondRowTop > lastRowTop - 0.5 && from > to;
        if (isTwoSeparatePieces) {
            graphics.rect(from, top, grid.width() - from, grid.cellHeight());
            graphics.rect(0, lastRowTop, to, grid.cellHeight());
            return;
        }
        graphics.moveTo(from, top);
        graphics.lineTo(grid.width(), top);
        graphics.lineTo(grid.width(), lastRowTop);
        graphics.lineTo(to, lastRowTop);
        graphics.lineTo(to, bottom);
        graphics.lineTo(0, bottom);
        graphics.lineTo(0, secondRowTop);
        graphics.lineTo(from, secondRowTop);
        graphics.closePath();
    }

    /** What a range covers with its outline: the rest of its first row, whole rows, the beginning of its last row. */
    private List<Box> parts(SlotGrid grid, SlotRange range) {
        int firstRow = range.first() / grid.columns();
        int lastRow = range.last() / grid.columns();
        double from = grid.x(range.first());
        double to = grid.x(range.last()) + grid.cellWidth();
        if (firstRow == lastRow) {
            return List.of(part(grid, firstRow, 1, from, to));
        }
        return List.of(
                part(grid, firstRow, 1, from, grid.width()),
                part(grid, firstRow + 1, lastRow - firstRow - 1, 0, grid.width()),
                part(grid, lastRow, 1, 0, to));
    }

    private Box part(SlotGrid grid, int row, int rows, double from, double to) {
        double line = 2 * brush.zoom();
        double height = rows * grid.cellHeight();
        return new Box(
                from - line, row * grid.cellHeight() - line, to - from + 2 * line, rows == 0 ? 0 : height + 2 * line);
    }

    /** Draws a label beside one of the ranges, the first if possible. */
    private void label(GraphicsContext graphics, SlotGrid grid, SlotSet slots, String key, LabelPlacer places) {
        if (slots.isEmpty()) {
            return;
        }
        double zoom = brush.zoom();
        SlotRange first = slots.ranges().getFirst();
        String count = messages.get("chosen", slots.size(), quantities.count(slots.size()));
        String whole = key.isEmpty()
                ? first.toString().replace('-', '–') + " · " + count
                : messages.get(key, quantities.count(slots.size()));
        double room = grid.width() - 14 * zoom;
        String text = brush.fitting(room, Lettering.BADGE, whole, count, quantities.count(slots.size()));
        double width = brush.width(text, Lettering.BADGE) + 14 * zoom;
        double height = OwnerLabels.HEIGHT * zoom;
        Box box = places.best(slots.ranges().stream()
                .limit(MAX_LABELLED)
                .flatMap(range -> beside(grid, range, width, height).stream())
                .toList());
        Token ink = key.equals("mark.moving") ? Token.ACCENT : Token.SCRUBBER;
        brush.tag(graphics, text, box, ink, brush.palette().color(Token.BACKGROUND, 0.88));
    }

    /** The candidate positions of a label: after, before, below and above a range, all clamped to the map. */
    private List<Box> beside(SlotGrid grid, SlotRange range, double width, double height) {
        double gap = 8 * brush.zoom();
        double from = grid.x(range.first());
        double to = grid.x(range.last()) + grid.cellWidth();
        double above = grid.y(range.first());
        double below = grid.y(range.last()) + grid.cellHeight();
        double half = grid.cellHeight() / 2;
        return List.of(
                onMap(grid, to + gap, below - half - height / 2, width, height),
                onMap(grid, from - gap - width, above + half - height / 2, width, height),
                onMap(grid, to - width, below + gap / 2, width, height),
                onMap(grid, from, above - gap / 2 - height, width, height),
                onMap(grid, grid.width() - width, below + gap / 2, width, height),
                onMap(grid, grid.width() - width, above - gap / 2 - height, width, height));
    }

    private static Box onMap(SlotGrid grid, double left, double top, double width, double height) {
        return new Box(
                Math.clamp(left, 0, Math.max(0, grid.width() - width)),
                Math.clamp(top, 0, Math.max(0, grid.height() - height)),
                width,
                height);
    }
}
