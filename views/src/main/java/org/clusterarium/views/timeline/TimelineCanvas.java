package org.clusterarium.views.timeline;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.text.TextAlignment;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.Brush.Lettering;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.control.Sprites;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;

/** Draws the lanes (only when they changed), the ticks of the axis, which move below them, and the scrubber above. */
final class TimelineCanvas {
    private static final double MIN_NAMES_WIDTH = 76;
    private static final double MAX_NAMES_WIDTH = 150;
    private static final double NAME_MARGINS = 18;
    private static final double RIGHT_MARGIN = 12;
    private static final double TOP = 10;
    private static final double AXIS_HEIGHT = 18;
    /** Half the width of the scrubber's handle. */
    private static final double HANDLE = 6;

    private static final double MAX_PITCH = 26;
    private static final double TICK_ROOM = 74;
    /** Lanes that are closer together than this show no names. */
    private static final double MIN_PITCH_FOR_NAMES = 9.5;
    /** From this lane spacing on, names have their normal font size. */
    private static final double MIN_PITCH_FOR_NORMAL_FONT = 13;

    private final CanvasStack canvas;
    private final Brush brush;
    private final Messages messages;
    private final MarkWords words;
    private final LanePainter painter;
    private final ZoneId zone = ZoneId.systemDefault();
    private final Sprites ticks;
    private final Sprites scrubber;
    private Optional<Drawn> drawn = Optional.empty();
    private List<Lane> lanes = List.of();
    private List<Lane> relativeLanes = List.of();
    private List<String> names = List.of();
    private DeploymentSnapshot namedIn = DeploymentSnapshot.EMPTY;
    private TimeWindow window = new TimeWindow(0, 1);
    private double namesWidth = MIN_NAMES_WIDTH;

    /**
     * The state that the canvas shows; if it is equal, nothing needs to be redrawn.
     *
     * @param notes keyed by their offset from the start of the window, like all times of the lanes
     */
    private record Drawn(
            List<Lane> lanes,
            List<String> names,
            long spanMicros,
            Optional<NodeId> selected,
            Map<Long, String> notes,
            double width,
            double height,
            int colours) {}

    TimelineCanvas(CanvasStack canvas, Messages messages) {
        this.canvas = canvas;
        this.brush = canvas.brush();
        this.messages = messages;
        words = new MarkWords(messages);
        painter = new LanePainter(brush, words);
        ticks = canvas.addSpritesBelow(0);
        scrubber = canvas.addSpritesBelow(1);
    }

    MarkWords words() {
        return words;
    }

    /** The x at which the axis starts. It is a whole number, because a {@link #clip} on fractional pixels makes JavaFX paint each shape through a mask. */
    double axisLeft() {
        return Math.ceil(namesWidth * brush.zoom());
    }

    double axisWidth() {
        return Math.max(1, canvas.canvasWidth() - axisLeft() - RIGHT_MARGIN * brush.zoom());
    }

    private double pitch(int lanes) {
        double room = canvas.canvasHeight() - (TOP + AXIS_HEIGHT) * brush.zoom();
        return Math.clamp(room / Math.max(1, lanes), 1, MAX_PITCH * brush.zoom());
    }

    /** The lane at a height of the canvas, if there is one. */
    Optional<Lane> laneAt(double y) {
        int index = (int) Math.floor((y - TOP * brush.zoom()) / pitch(lanes.size()));
        return index >= 0 && index < lanes.size() ? Optional.of(lanes.get(index)) : Optional.empty();
    }

    /** The mark at a point of the canvas, if there is one. */
    Optional<Mark> markAt(double x, double y) {
        double reach = 7 * brush.zoom();
        return laneAt(y)
                .flatMap(lane -> lane.marks().reversed().stream()
                        .filter(mark -> Math.abs(axisLeft() + window.x(mark.timeMicros(), axisWidth()) - x) <= reach)
                        .findFirst());
    }

    void draw(TimelineViewModel viewModel) {
        updateLanes(viewModel);
        Map<Long, String> notes = new TreeMap<>();
        viewModel.notes().forEach((time, note) -> notes.put(time - window.fromMicros(), note));
        Drawn next = new Drawn(
                relativeLanes,
                names,
                window.spanMicros(),
                viewModel.selection().node().get(),
                notes,
                canvas.canvasWidth(),
                canvas.canvasHeight(),
                canvas.palette().revision().get());
        if (!drawn.equals(Optional.of(next))) {
            namesWidth = Math.clamp(
                    next.names().stream()
                                    .mapToDouble(name -> brush.width(name, Lettering.SMALL) / brush.zoom())
                                    .max()
                                    .orElse(0)
                            + NAME_MARGINS,
                    MIN_NAMES_WIDTH,
                    MAX_NAMES_WIDTH);
            drawLanes(canvas.clearLayer(0), next);
        }
        drawn = Optional.of(next);
        drawTicks(viewModel.beginMicros(), viewModel.lastFault(), next.colours());
        scrubber.begin();
        double x = window.x(viewModel.scrubberMicros(), axisWidth());
        if (x >= 0 && x <= axisWidth() && !viewModel.moment().timeline().isEmpty()) {
            double reach = (canvas.canvasHeight() - AXIS_HEIGHT * brush.zoom() * 0.85) / 2;
            scrubber.show(
                    "",
                    axisLeft() + x,
                    reach,
                    HANDLE * brush.zoom() + 1,
                    reach,
                    next.colours(),
                    graphics -> drawScrubber(graphics, reach));
        }
        scrubber.end();
    }

    private void updateLanes(TimelineViewModel viewModel) {
        List<Lane> present = viewModel.lanes();
        DeploymentSnapshot snapshot = viewModel.moment().snapshot().get();
        if (present != lanes || !window.equals(viewModel.window())) {
            lanes = present;
            window = viewModel.window();
            relativeLanes = lanes.stream().map(lane -> lane.relativeTo(window)).toList();
        } else if (snapshot == namedIn) {
            return;
        }
        namedIn = snapshot;
        words.nameNodesAsIn(snapshot, viewModel.removed());
        names = lanes.stream().map(lane -> words.names().of(lane.node())).toList();
    }

    private void drawLanes(GraphicsContext graphics, Drawn next) {
        double zoom = brush.zoom();
        double pitch = pitch(next.lanes().size());
        TimeWindow shown = new TimeWindow(0, next.spanMicros());
        for (int i = 0; i < next.lanes().size(); i++) {
            Lane lane = next.lanes().get(i);
            double middle = TOP * zoom + pitch * (i + 0.5);
            LanePainter.Place place =
                    new LanePainter.Place(axisLeft(), middle, axisWidth(), Math.min(10 * zoom, pitch * 0.62));
            drawName(
                    graphics,
                    next.names().get(i),
                    middle,
                    pitch,
                    next.selected().equals(Optional.of(lane.node())));
            clip(graphics, () -> {
                painter.drawBars(graphics, lane, shown, place);
                painter.drawMarks(graphics, lane, shown, place);
            });
        }
        clip(
                graphics,
                () -> next.notes()
                        .forEach((time, note) -> drawNote(graphics, axisLeft() + shown.x(time, axisWidth()), note)));
    }

    private void drawNote(GraphicsContext graphics, double place, String note) {
        double x = Math.round(place) + 0.5;
        graphics.setStroke(brush.palette().color(Token.INFO));
        graphics.setLineWidth(1.4 * brush.zoom());
        graphics.setLineDashes(5, 3);
        graphics.strokeLine(x, 0, x, canvas.canvasHeight() - AXIS_HEIGHT * brush.zoom());
        graphics.setLineDashes();
        graphics.setFill(brush.palette().color(Token.INFO));
        brush.text(graphics, note, x + 4 * brush.zoom(), 5 * brush.zoom(), Lettering.TINY, TextAlignment.LEFT);
    }

    private void clip(GraphicsContext graphics, Runnable drawing) {
        graphics.save();
        graphics.beginPath();
        graphics.rect(axisLeft() - 1, 0, canvas.canvasWidth() - axisLeft() + 1, canvas.canvasHeight());
        graphics.clip();
        drawing.run();
        graphics.restore();
    }

    private void drawName(GraphicsContext graphics, String name, double middle, double pitch, boolean selected) {
        double zoom = brush.zoom();
        if (selected) {
            graphics.setFill(brush.palette().color(Token.SELECTED));
            graphics.fillRoundRect(0, middle - pitch / 2 + 1, axisLeft() - 8 * zoom, pitch - 2, 6, 6);
        }
        if (pitch >= MIN_PITCH_FOR_NAMES * zoom) {
            Lettering size = pitch < MIN_PITCH_FOR_NORMAL_FONT * zoom ? Lettering.TINY : Lettering.SMALL;
            graphics.setFill(brush.palette().color(selected ? Token.TEXT : Token.MUTED));
            brush.text(graphics, name, 6 * zoom, middle, size, TextAlignment.LEFT);
        }
    }

    /** Draws the ticks as sprites, because they are the only thing that moves while nothing happens. */
    private void drawTicks(long beginMicros, Optional<TraceEvent> fault, int colours) {
        record Appearance(String label, boolean isOrigin, long height, int colours) {}
        double zoom = brush.zoom();
        double top = TOP * zoom * 0.6;
        double bottom = TOP * zoom + pitch(lanes.size()) * lanes.size();
        long middle = Math.round((top + bottom + AXIS_HEIGHT * zoom) / 2);
        int maxTicks = (int) (axisWidth() / (TICK_ROOM * zoom));
        ticks.begin();
        for (Axis.Tick tick : Axis.ticks(
                window, beginMicros, fault.map(TraceEvent::timeMicros).orElse(0L), maxTicks)) {
            boolean isOrigin = fault.isPresent() && tick.offsetMicros() == 0;
            String since = isOrigin ? messages.get("axis.fault") : Axis.label(tick.offsetMicros());
            String label = fault.isPresent() ? since : Axis.clock(tick.timeMicros(), zone);
            double reach = brush.width(label, Lettering.TINY) / 2 + 1;
            double x = axisLeft() + window.x(tick.timeMicros(), axisWidth());
            boolean hasRoom = x + reach <= canvas.canvasWidth();
            ticks.show(
                    tick.timeMicros(),
                    x,
                    middle,
                    hasRoom ? reach : 1,
                    middle - top,
                    new Appearance(hasRoom ? label : "", isOrigin, middle, colours),
                    graphics -> drawTick(graphics, hasRoom ? label : "", isOrigin, top - middle, bottom - middle));
        }
        ticks.end();
    }

    private void drawTick(GraphicsContext graphics, String label, boolean isOrigin, double top, double bottom) {
        double zoom = brush.zoom();
        Palette palette = brush.palette();
        graphics.setLineWidth(1);
        graphics.setStroke(palette.color(isOrigin ? Token.DANGER : Token.CHART_GRID));
        if (isOrigin) {
            graphics.setLineDashes(3, 3);
        }
        graphics.strokeLine(0.5, top, 0.5, bottom + 3 * zoom);
        graphics.setLineDashes();
        graphics.setFill(palette.color(isOrigin ? Token.DANGER : Token.MUTED));
        brush.text(graphics, label, 0.5, bottom + 11 * zoom, Lettering.TINY, TextAlignment.CENTER);
    }

    /** @param reach half of its height */
    private void drawScrubber(GraphicsContext graphics, double reach) {
        double zoom = brush.zoom();
        graphics.setStroke(brush.palette().color(Token.SCRUBBER));
        graphics.setLineWidth(1.4 * zoom);
        graphics.strokeLine(0, 6 * zoom - reach, 0, reach);
        double half = HANDLE * zoom;
        graphics.setFill(brush.palette().color(Token.SCRUBBER));
        graphics.fillPolygon(new double[] {-half, half, 0}, new double[] {-reach, -reach, 9 * zoom - reach}, 3);
    }
}
