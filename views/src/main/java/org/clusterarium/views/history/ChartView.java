package org.clusterarium.views.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Rectangle;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.theme.Token;

/** The chart of a period with its legend. Pointer and keys move a cursor, zoom, and open a moment. */
final class ChartView extends VBox {
    private static final int MAX_NAMED = 12;
    private static final int CURSOR_STEPS = 96;
    /** A distance in pixels. A shorter drag counts as a click, and a click this close to an incident opens it. */
    private static final double NEAR = 5;

    private final HistoryViewModel viewModel;
    private final HistoryWords words;
    private final HistoryView.Navigation navigation;
    private final CanvasStack canvas = new CanvasStack(1);
    private final HistoryChart picture;
    private final FlowPane legend = new FlowPane();
    private Optional<Review> review = Optional.empty();
    private Optional<Chart> chart = Optional.empty();
    private Optional<SlotShades> shades = Optional.empty();

    private Optional<Long> cursor = Optional.empty();
    private Optional<Double> pressedX = Optional.empty();
    private int slotRangeIndex;
    private List<Object> drawn = List.of();

    ChartView(HistoryViewModel viewModel, HistoryWords words, HistoryView.Navigation navigation) {
        this.viewModel = viewModel;
        this.words = words;
        this.navigation = navigation;
        picture = new HistoryChart(canvas.palette(), words);
        canvas.addBackdrop(picture);
        canvas.setId("history-chart");
        canvas.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        canvas.setAccessibleHelp(words.text("chart.keys"));
        canvas.setMinHeight(140);
        canvas.setPrefHeight(140);
        legend.getStyleClass().add("history-legend");
        VBox.setVgrow(canvas, Priority.ALWAYS);
        getChildren().setAll(canvas, legend);
        canvas.setOnMouseMoved(this::follow);
        canvas.setOnMouseDragged(this::follow);
        canvas.setOnMouseExited(event -> moveCursor(pressedX.isPresent() ? cursor : Optional.empty()));
        canvas.addEventHandler(
                MouseEvent.MOUSE_PRESSED,
                event -> pressedX = Optional.of(event.getX()).filter(x -> event.isPrimaryButtonDown()));
        canvas.setOnMouseReleased(this::release);
        canvas.setOnScroll(event -> review.filter(known -> event.getDeltaY() != 0)
                .ifPresent(known -> viewModel.zoom(Math.pow(1.005, -event.getDeltaY()), time(known, event.getX()))));
        canvas.setOnKeyPressed(this::onKey);
    }

    void show(Optional<Review> read, Predicate<Chart.Line> isShown) {
        review = read;
        chart = read.map(known -> known.chart().only(isShown));
        shades = read.flatMap(Review::slots).map(SlotShades::new);
        cursor = cursor.filter(
                micros -> read.filter(known -> known.period().contains(micros)).isPresent());
        drawn = List.of();
    }

    /** Called once per frame; draws only if the figures, the size or the colours have changed. */
    void draw() {
        List<Object> now = List.of(
                canvas.canvasWidth(),
                canvas.canvasHeight(),
                canvas.palette().revision().get());
        if (!now.equals(drawn)) {
            drawn = now;
            // the frame that shows the focus lies behind the chart
            picture.setClip(new Rectangle(1, 1, canvas.canvasWidth() - 2, canvas.canvasHeight() - 2));
            picture.setVisible(review.isPresent());
            picture.resize(canvas.canvasWidth(), canvas.canvasHeight());
            review.ifPresent(known -> chart.ifPresent(shown -> picture.show(known, shown)));
            picture.layout();
            moveCursor(cursor);
        }
    }

    private double x(Review known, long micros) {
        return picture.x(known.period().fraction(micros));
    }

    /** The moment at a position, within the period. */
    private long time(Review known, double x) {
        return Math.min(known.period().toMicros() - 1, known.period().at(picture.partAt(x)));
    }

    /** The moment under the pointer or the keys, or the stretch that is being dragged over. It has its own layer, so that the chart is not drawn again. */
    private void drawCursor(GraphicsContext graphics, double to) {
        double from = pressedX.map(x -> picture.x(picture.partAt(x))).orElse(to);
        double top = picture.dataArea().getY();
        double height = picture.dataArea().getHeight();
        graphics.setFill(canvas.palette().color(Token.ACCENT, 0.2));
        graphics.fillRect(Math.min(from, to), top, Math.abs(to - from), height);
        graphics.setFill(canvas.palette().color(Token.SCRUBBER));
        graphics.fillRect(Math.rint(to), top, 1, height);
    }

    private void follow(MouseEvent event) {
        slotRangeIndex = picture.rangeAt(event.getY());
        moveCursor(review.map(known -> time(known, event.getX())));
    }

    private void release(MouseEvent event) {
        Optional<Double> pressed = pressedX;
        pressedX = Optional.empty();
        review.ifPresent(known -> pressed.ifPresent(x -> {
            long from = time(known, Math.min(x, event.getX()));
            if (Math.abs(x - event.getX()) < NEAR) {
                open(from, NEAR);
            } else {
                viewModel.choose(new Period(from, time(known, Math.max(x, event.getX())) + 1));
            }
        }));
    }

    private void open(long micros, double nearPixels) {
        review.ifPresent(known -> known.incidents().stream()
                .filter(incident -> incident.markMicros().stream()
                        .anyMatch(mark -> Math.abs(x(known, mark) - x(known, micros)) <= nearPixels))
                .min(Comparator.comparingLong(incident -> Math.abs(incident.headlineMicros() - micros)))
                .ifPresentOrElse(navigation::open, () -> navigation.open(micros)));
    }

    private void onKey(KeyEvent event) {
        if (review.isEmpty() || event.isShortcutDown()) {
            return;
        }
        Period period = review.get().period();
        long at = cursor.orElse(Math.min(review.get().nowMicros(), period.toMicros() - 1));
        long step = period.spanMicros() / CURSOR_STEPS * (event.isShiftDown() ? 8 : 1);
        switch (event.getCode()) {
            case LEFT -> moveCursor(Optional.of(Math.max(period.fromMicros(), at - step)));
            case RIGHT -> moveCursor(Optional.of(Math.min(period.toMicros() - 1, at + step)));
            case UP, DOWN -> {
                slotRangeIndex =
                        Math.clamp(slotRangeIndex + (event.getCode() == KeyCode.UP ? 1 : -1), 0, SlotSample.RANGES - 1);
                moveCursor(Optional.of(at));
            }
            case PLUS, ADD, EQUALS -> viewModel.zoom(0.5, at);
            case MINUS, SUBTRACT -> viewModel.zoom(2, at);
            case PAGE_UP -> viewModel.shiftPeriod(-1, words.zone());
            case PAGE_DOWN -> viewModel.shiftPeriod(1, words.zone());
            case ENTER -> open(at, NEAR);
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void moveCursor(Optional<Long> micros) {
        cursor = micros;
        GraphicsContext graphics = canvas.clearLayer(0);
        review.ifPresent(known -> micros.ifPresent(to -> drawCursor(graphics, x(known, to))));
        List<Label> entries = new ArrayList<>();
        review.filter(known -> shades.isPresent() || !known.chart().lines().isEmpty())
                .ifPresent(known -> {
                    entries.add(entry(
                            micros.map(words::minute)
                                    .orElse(words.text(shades.isPresent() ? "legend.slots" : "legend.last")),
                            "history-legend-time"));
                    shades.ifPresentOrElse(
                            heat -> nameShades(known, heat, entries),
                            () -> chart.ifPresent(shown -> nameLines(shown, entries)));
                });
        legend.getChildren().setAll(entries);
        canvas.setAccessibleText(words.text("chart.name") + ": "
                + entries.stream().map(Label::getText).collect(Collectors.joining(", ")));
    }

    /** Names the lines in the legend. With many servers it names those with the highest peaks, so it keeps its order while the cursor moves. */
    private void nameLines(Chart shown, List<Label> entries) {
        List<Chart.Line> named = shown.lines().size() <= MAX_NAMED
                ? shown.lines()
                : shown.lines().stream()
                        .sorted(Comparator.comparingLong(line -> -line.series().maximum()))
                        .limit(MAX_NAMED - 1)
                        .toList();
        for (Chart.Line line : named) {
            Optional<Point> point = cursor.isPresent()
                    ? line.series().at(cursor.get())
                    : line.series().last();
            Label entry = entry(
                    words.server(line) + " · "
                            + point.map(known -> words.value(shown.metric(), known.average()))
                                    .orElse("–"),
                    "history-legend-entry");
            entry.setGraphic(swatch(Axes.colour(line), line.isMaster() ? 3 : 1));
            entries.add(entry);
        }
        if (named.size() < shown.lines().size()) {
            entries.add(entry(words.text("legend.more", shown.lines().size() - named.size()), "history-legend-entry"));
        }
    }

    private void nameShades(Review known, SlotShades heat, List<Label> entries) {
        List<SlotSample> samples = known.slots().orElse(List.of());
        for (int level = 1; level <= Token.HEAT_COLOURS && !samples.isEmpty(); level++) {
            if (heat.level(heat.from(level)) == level) {
                Label entry = entry("≥ " + words.value(Metric.KEYS, heat.from(level)), "history-shade");
                entry.setGraphic(swatch(Token.heat(level), 12));
                entries.add(entry);
            }
        }
        cursor.ifPresent(micros -> {
            String keys = samples.stream()
                    .filter(sample -> sample.timeMicros() <= micros && micros < sample.timeMicros() + Period.HOUR)
                    .map(sample -> sample.keys().get(slotRangeIndex))
                    .filter(count -> count != SlotSample.UNKNOWN)
                    .map(count -> words.value(Metric.KEYS, count))
                    .findFirst()
                    .orElse("–");
            SlotRange slots = SlotSample.range(slotRangeIndex);
            entries.add(entry(words.text("legend.range", slots.first() + "–" + slots.last(), keys), "history-shade"));
        });
    }

    private Rectangle swatch(Token colour, double height) {
        return new Rectangle(12, height, canvas.palette().color(colour));
    }

    private static Label entry(String text, String style) {
        Label label = Parts.label(text, style);
        label.setMnemonicParsing(false);
        return label;
    }
}
