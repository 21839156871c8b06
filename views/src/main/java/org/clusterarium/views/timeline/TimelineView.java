package org.clusterarium.views.timeline;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.control.FrameTimer;
import org.clusterarium.views.control.FrameView;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** The timeline: its bar, and on request a lane per node with its role and state, events, and a scrubber that moves the window's moment. */
public final class TimelineView extends VBox implements FrameView {
    private static final double WHEEL_ZOOM = 1.0015;
    private static final double ZOOM_STEP = 1.6;
    private static final double PAN_STEP = 0.15;

    private final TimelineViewModel viewModel;
    private final Messages messages;
    private final FrameTimer frameTimer = new FrameTimer();
    private final CanvasStack canvas = new CanvasStack(1);
    private final TimelineCanvas painter;
    private final TimelineBar bar;
    private final HBox tools;
    private final VBox lanes;
    private final Button export;
    private final ContextMenu exports = new ContextMenu();
    private final Tooltip tooltip = new Tooltip();
    private boolean panning;
    private double pannedFrom;

    /** @param clock the control that shows the displayed time */
    public TimelineView(TimelineViewModel viewModel, Node clock, Locale locale) {
        this.viewModel = viewModel;
        messages = Messages.of(TimelineView.class, "Timeline", locale);
        painter = new TimelineCanvas(canvas, messages);
        bar = new TimelineBar(viewModel, clock, locale);
        export = TimelineBar.button(messages, "export", new FontIcon("mdi2e-export-variant"), this::showExports);
        Parts.show(export, false);
        tools = Parts.row(
                "timeline-bar",
                zoomButton("zoomOut", "mdi2m-magnify-minus-outline", ZOOM_STEP),
                zoomButton("zoomIn", "mdi2m-magnify-plus-outline", 1 / ZOOM_STEP));
        lanes = Parts.column("timeline-lanes", tools, canvas);
        Parts.show(lanes, false);
        bar.getChildren()
                .addAll(
                        TimelineBar.button(
                                messages,
                                "lanes",
                                new FontIcon("mdi2v-view-sequential-outline"),
                                () -> Parts.show(lanes, !lanes.isVisible())),
                        export);
        getStyleClass().add("timeline-view");
        Parts.style(this, TimelineView.class, "Timeline.css");
        canvas.setId("timeline-canvas");
        canvas.setAccessibleText(messages.get("accessible"));
        VBox.setVgrow(canvas, Priority.ALWAYS);
        getChildren().addAll(bar, lanes);
        setMinHeight(USE_PREF_SIZE);
        setMinWidth(200);
        listen();
    }

    /** Adds a control to the row above the lanes. */
    public void addTool(Node tool) {
        tools.getChildren().add(tool);
    }

    /** Sets the items of the export menu; without any, its button is hidden. */
    public void setExports(List<MenuItem> offered) {
        exports.getItems().setAll(offered);
        Parts.show(export, !offered.isEmpty());
    }

    private void showExports() {
        exports.show(export, Side.TOP, 0, 0);
    }

    private Button zoomButton(String key, String icon, double factor) {
        return TimelineBar.button(
                messages,
                key,
                new FontIcon(icon),
                () -> viewModel.zoom(factor, viewModel.moment().timeMicros().get()));
    }

    @Override
    public FrameTimer frameTimer() {
        return frameTimer;
    }

    @Override
    public void renderFrame() {
        long start = System.nanoTime();
        bar.renderFrame();
        if (lanes.isVisible()) {
            painter.draw(viewModel);
        }
        frameTimer.record(System.nanoTime() - start);
    }

    private void listen() {
        canvas.addEventHandler(MouseEvent.MOUSE_PRESSED, this::press);
        canvas.setOnMouseDragged(this::drag);
        canvas.setOnMouseReleased(event -> panning = false);
        canvas.setOnMouseMoved(this::hover);
        canvas.setOnScroll(this::scroll);
        canvas.setOnKeyPressed(this::key);
    }

    private void press(MouseEvent event) {
        if (event.getX() < painter.axisLeft()) {
            painter.laneAt(event.getY())
                    .ifPresent(lane -> viewModel.selection().node().set(Optional.of(lane.node())));
            return;
        }
        panning = event.getButton() != MouseButton.PRIMARY || event.isShiftDown();
        pannedFrom = event.getX();
        if (!panning) {
            Optional<Mark> mark = painter.markAt(event.getX(), event.getY());
            mark.ifPresentOrElse(hit -> viewModel.seek(hit.timeMicros()), () -> seek(event.getX()));
        }
    }

    private void drag(MouseEvent event) {
        if (panning) {
            viewModel.pan((pannedFrom - event.getX()) / painter.axisWidth());
            pannedFrom = event.getX();
        } else if (event.getX() >= painter.axisLeft()) {
            seek(event.getX());
        }
    }

    private void seek(double x) {
        viewModel.seek(viewModel.window().time(x - painter.axisLeft(), painter.axisWidth()));
    }

    private void hover(MouseEvent event) {
        Optional<Mark> mark = painter.markAt(event.getX(), event.getY());
        Tooltip.uninstall(canvas, tooltip);
        mark.ifPresentOrElse(
                hit -> {
                    tooltip.setText(painter.words().full(hit));
                    Tooltip.install(canvas, tooltip);
                },
                tooltip::hide);
    }

    private void scroll(ScrollEvent event) {
        double sideways = event.isShiftDown() && event.getDeltaX() == 0 ? event.getDeltaY() : event.getDeltaX();
        if (event.isShiftDown() || Math.abs(sideways) > Math.abs(event.getDeltaY())) {
            viewModel.pan(-sideways / painter.axisWidth());
        } else {
            long around = viewModel.window().time(event.getX() - painter.axisLeft(), painter.axisWidth());
            viewModel.zoom(Math.pow(WHEEL_ZOOM, -event.getDeltaY()), around);
        }
        event.consume();
    }

    private void key(KeyEvent event) {
        switch (event.getCode()) {
            case LEFT -> step(event.isShiftDown(), -PAN_STEP, viewModel::toPreviousEvent);
            case RIGHT -> step(event.isShiftDown(), PAN_STEP, viewModel::toNextEvent);
            case PLUS, ADD, EQUALS ->
                viewModel.zoom(0.6, viewModel.moment().timeMicros().get());
            case MINUS, SUBTRACT ->
                viewModel.zoom(1.6, viewModel.moment().timeMicros().get());
            case END -> viewModel.moment().goLive();
            case SPACE -> viewModel.moment().togglePlaying();
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void step(boolean pan, double part, Runnable toEvent) {
        if (pan) {
            viewModel.pan(part);
        } else {
            toEvent.run();
        }
    }
}
