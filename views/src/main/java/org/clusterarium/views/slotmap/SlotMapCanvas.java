package org.clusterarium.views.slotmap;

import java.nio.IntBuffer;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.geometry.Point2D;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.image.PixelBuffer;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;
import javafx.scene.text.TextAlignment;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.Brush.Lettering;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.control.LabelPlacer;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** Draws the map (an image that is computed again only when an owner changed), its scale, labels and marks. */
final class SlotMapCanvas {
    private static final double GUTTER = 42;
    private static final double LABEL_HEIGHT = 18;
    private static final double OWNER_WIDTH = 3;

    private final CanvasStack canvas;
    private final Brush brush;
    private final SlotMarkPainter markPainter;
    private final OwnerLabels ownerLabels;
    private Supplier<SlotMarks> marks = () -> SlotMarks.NONE;
    private Optional<Drawn> drawn = Optional.empty();
    private SlotGrid grid = SlotGrid.of(1, 1);
    private NodeNames names = NodeNames.of(DeploymentSnapshot.EMPTY);

    /** The inputs of the last drawing. {@code colours} is the palette's revision; {@code marked} and {@code hovered} are slots. */
    private record Drawn(
            OwnershipMap ownership,
            Optional<SlotHeat> heat,
            Optional<NodeId> chosen,
            double width,
            double height,
            double scale,
            int colours,
            int marked,
            int hovered,
            SlotSet selected,
            SlotMarks marks) {
        boolean sameMap(Drawn other) {
            return ownership == other.ownership
                    && heat.equals(other.heat)
                    && chosen.equals(other.chosen)
                    && width == other.width
                    && height == other.height
                    && scale == other.scale
                    && colours == other.colours;
        }
    }

    SlotMapCanvas(CanvasStack canvas, Quantities quantities, Messages messages) {
        this.canvas = canvas;
        this.brush = canvas.brush();
        markPainter = new SlotMarkPainter(brush, messages, quantities);
        ownerLabels = new OwnerLabels(brush, quantities, new HeatWords(messages));
    }

    void setMarks(Supplier<SlotMarks> source) {
        marks = source;
    }

    /** The slot at a point of the canvas, or -1. */
    int slotAt(double x, double y) {
        return grid.slotAt(x - gutter(), y);
    }

    /** The centre of a slot's cell on the canvas. */
    Point2D centreOf(int slot) {
        return new Point2D(gutter() + grid.x(slot) + grid.cellWidth() / 2, grid.y(slot) + grid.cellHeight() / 2);
    }

    SlotGrid grid() {
        return grid;
    }

    private double gutter() {
        return Math.round(GUTTER * brush.zoom());
    }

    /** @param scale physical pixels per pixel of the screen the window is on */
    void draw(SlotMapViewModel viewModel, double scale) {
        Drawn next = new Drawn(
                viewModel.ownership(),
                viewModel.heat().heat().get(),
                viewModel.selection().node().get(),
                canvas.canvasWidth(),
                canvas.canvasHeight(),
                scale,
                canvas.palette().revision().get(),
                viewModel.selection().slot().get(),
                viewModel.hovered().get(),
                viewModel.selection().slots().get(),
                marks.get());
        if (drawn.filter(next::sameMap).isEmpty()) {
            grid = SlotGrid.of(Math.max(1, next.width() - gutter()), next.height());
            names = NodeNames.of(viewModel.moment().snapshot().get());
            drawMap(canvas.clearLayer(0), next);
        } else if (drawn.filter(next::equals).isPresent()) {
            return;
        }
        drawMarks(canvas.clearLayer(1), next);
        drawn = Optional.of(next);
    }

    private void drawMap(GraphicsContext graphics, Drawn map) {
        int width = (int) Math.max(1, Math.round(grid.width() * map.scale()));
        int height = (int) Math.max(1, Math.round(grid.height() * map.scale()));
        int[] pixels = new SlotPixels(brush.palette()).paint(map.ownership(), map.chosen(), map.heat(), width, height);
        PixelBuffer<IntBuffer> buffer =
                new PixelBuffer<>(width, height, IntBuffer.wrap(pixels), PixelFormat.getIntArgbPreInstance());
        graphics.drawImage(new WritableImage(buffer), gutter(), 0, grid.width(), grid.height());
        if (map.heat().isPresent()) {
            drawOwners(graphics, map.ownership());
        }
        drawScale(graphics);
    }

    /** Draws the colour of the first slot's owner beside each row, because a heat map does not show owners. */
    private void drawOwners(GraphicsContext graphics, OwnershipMap ownership) {
        double width = OWNER_WIDTH * brush.zoom();
        for (int row = 0; row < grid.rows(); row++) {
            int shard = ownership.shard(row * grid.columns());
            if (shard >= 0) {
                graphics.setFill(brush.palette().color(Token.shard(shard)));
                graphics.fillRect(gutter() - width - 1, row * grid.cellHeight(), width, grid.cellHeight() + 0.5);
            }
        }
    }

    private void drawScale(GraphicsContext graphics) {
        double zoom = brush.zoom();
        int step = 1;
        while (step < grid.rows() && step * grid.cellHeight() < 16 * zoom) {
            step *= 2;
        }
        graphics.setFill(brush.palette().color(Token.MUTED));
        for (int row = 0; row < grid.rows(); row += step) {
            double y = Math.min(grid.height() - 5 * zoom, Math.max(5 * zoom, (row + 0.5) * grid.cellHeight()));
            String first = Integer.toString(row * grid.columns());
            brush.text(graphics, first, gutter() - 6 * zoom, y, Lettering.TINY, TextAlignment.RIGHT);
        }
    }

    private void drawMarks(GraphicsContext graphics, Drawn map) {
        LabelPlacer places = new LabelPlacer();
        markPainter.draw(graphics, grid, gutter(), map.marks(), map.selected(), places);
        if (map.hovered() != SelectionViewModel.NO_SLOT && map.hovered() != map.marked()) {
            graphics.setStroke(brush.palette().color(Token.SCRUBBER, 0.9));
            graphics.setLineWidth(1.2);
            box(graphics, map.hovered(), 2);
        }
        if (map.marked() != SelectionViewModel.NO_SLOT && map.selected().isEmpty()) {
            drawMarked(graphics, map.marked(), places);
        }
        graphics.save();
        graphics.translate(gutter(), 0);
        ownerLabels.draw(graphics, grid, map.ownership(), names, map.heat(), places);
        graphics.restore();
    }

    private void box(GraphicsContext graphics, int slot, double margin) {
        graphics.strokeRect(
                gutter() + grid.x(slot) - margin,
                grid.y(slot) - margin,
                grid.cellWidth() + 2 * margin,
                grid.cellHeight() + 2 * margin);
    }

    private void drawMarked(GraphicsContext graphics, int slot, LabelPlacer places) {
        double zoom = brush.zoom();
        Palette palette = brush.palette();
        graphics.setStroke(palette.color(Token.BACKGROUND));
        graphics.setLineWidth(4 * zoom);
        box(graphics, slot, 4 * zoom);
        graphics.setStroke(palette.color(Token.SCRUBBER));
        graphics.setLineWidth(2 * zoom);
        box(graphics, slot, 4 * zoom);
        String text = Integer.toString(slot);
        double width = brush.width(text, Lettering.BADGE) + 14 * zoom;
        double height = LABEL_HEIGHT * zoom;
        double cellX = gutter() + grid.x(slot) + grid.cellWidth() + 8 * zoom;
        double x = cellX + width > canvas.canvasWidth() ? gutter() + grid.x(slot) - width - 8 * zoom : cellX;
        double middle = grid.y(slot) + grid.cellHeight() / 2;
        double y = Math.clamp(middle - height / 2, 0, Math.max(0, canvas.canvasHeight() - height));
        places.reserve(new Box(x - gutter(), y, width, height));
        places.reserve(
                Box.around(grid.x(slot) + grid.cellWidth() / 2, grid.y(slot) + grid.cellHeight() / 2, height, height));
        brush.tag(graphics, text, new Box(x, y, width, height), Token.BACKGROUND, palette.color(Token.SCRUBBER));
    }
}
