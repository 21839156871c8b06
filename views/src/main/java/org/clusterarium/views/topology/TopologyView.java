package org.clusterarium.views.topology;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseDragEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.control.FrameTimer;
import org.clusterarium.views.control.FrameView;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.operation.DragViewModel;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.NewsWords;
import org.clusterarium.views.scene.Switch;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.words.Messages;

/** The live picture: slot bar, ribbons, hosts, replication and messages. It paints a {@link LiveScene}, and the user works in it. */
public final class TopologyView extends VBox implements FrameView {
    private final TopologyViewModel viewModel;
    private final Messages messages;
    private final FrameTimer frameTimer = new FrameTimer();
    private final CanvasStack canvas = new CanvasStack(2);
    private final SceneCanvas painter = new SceneCanvas(canvas);
    private final PictureHeader header;
    private final LegendView legend;
    private final HostSwitches switches;
    private final PicturePointer pointer;
    private final StackPane stage;
    private final Label empty;
    /** The panel's background, as a sibling node. JavaFX repaints all parents' backgrounds where a message moves, but skips a sibling that the canvas covers. */
    private final Region backdrop = new Region();

    private Optional<DragViewModel> drag = Optional.empty();
    private Optional<LabControl> lab = Optional.empty();
    private Consumer<Optional<String>> onAddNode = host -> {};
    private Point2D dragPoint = Point2D.ZERO;
    private LiveScene scene;
    private Motion motion;

    public TopologyView(TopologyViewModel viewModel, Locale locale) {
        this.viewModel = viewModel;
        messages = Messages.of(TopologyView.class, "Topology", locale);
        scene = viewModel.scene(viewport());
        motion = new Motion(scene, 0);
        pointer = new PicturePointer(viewModel, canvas, messages, () -> scene, () -> motion);
        switches = new HostSwitches(messages, this::press);
        legend = new LegendView(viewModel, messages);
        ToggleButton opener = Parts.toggle("picture-legend", messages.get("legend"));
        opener.selectedProperty().subscribe(isOpen -> Parts.show(legend, isOpen));
        header = new PictureHeader(viewModel, messages, opener);
        empty = Parts.label(messages.get("empty"), "muted");
        stage = new StackPane(canvas, switches, empty);
        stage.setMinSize(0, 0);
        HBox.setHgrow(stage, Priority.ALWAYS);
        HBox row = new HBox(stage, legend);
        row.setMinSize(0, 0);
        VBox.setVgrow(row, Priority.ALWAYS);
        addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE && opener.isSelected()) {
                opener.setSelected(false);
                event.consume();
            }
        });
        setId("picture");
        getStyleClass().addAll("panel", "picture");
        backdrop.getStyleClass().add("panel");
        backdrop.setManaged(false);
        getChildren().setAll(backdrop, header, row);
        Parts.style(this, TopologyView.class, "Topology.css");
        setMinSize(200, 120);
    }

    /** Removes the client's command field and the choice of the view, for a view-only picture. */
    public void removeClient() {
        header.getChildren().removeIf(part -> part instanceof ClientField || part instanceof GossipControls);
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        backdrop.resize(getWidth(), getHeight());
    }

    /** In a presentation, only the controls of the news and the layout stay. */
    public void setPresented(boolean presented) {
        header.showTools(!presented);
    }

    /** The acknowledged, refused and lost writes of a lab's client, for a page that covers the picture; empty if no client writes. */
    public String writeCounts() {
        MomentViewModel moment = viewModel.moment();
        boolean isCut = moment.timeline()
                .filter(past -> !LastingFaults.at(past, moment.timeMicros().get())
                        .cutOff()
                        .isEmpty())
                .isPresent();
        return ClientLine.of(moment.snapshot().get(), isCut, moment.lostBefore(), messages)
                .map(line -> line.wordings().getFirst())
                .orElse("");
    }

    /** Whether anything moved in the last frame. */
    public boolean isMoving() {
        return !motion.sprites().isEmpty() || scene.isSwinging();
    }

    /** Puts controls at the far end of the row above the picture. */
    public void addAtEnd(Node... nodes) {
        header.addAtEnd(nodes);
    }

    /** Called with a node that was double-clicked, or entered with the keyboard. */
    public void setOnOpen(Consumer<NodeId> action) {
        pointer.setOnOpen(action);
    }

    /** Sets the context menu of a node. It is rebuilt each time it opens. */
    public void setNodeMenu(Function<NodeId, Optional<ContextMenu>> menu) {
        pointer.setNodeMenu(menu);
    }

    /** Sets the context menu of a host, by host name. It is rebuilt each time it opens. */
    public void setHostMenu(Function<String, Optional<ContextMenu>> menu) {
        pointer.setHostMenu(menu);
    }

    /** Gives the hosts their buttons. */
    public void setLab(LabControl control) {
        lab = Optional.of(control);
    }

    /** Sets the action of the add buttons. It receives the name of the host that gets a node, or empty for a new host. */
    public void setOnAddNode(Consumer<Optional<String>> action) {
        onAddNode = action;
    }

    /** Lets slots and replicas be dragged onto masters, from the picture and from other views. */
    public void setDrag(DragViewModel model) {
        drag = Optional.of(model);
        PictureGestures gestures = new PictureGestures(new WindowHand(viewModel.selection(), model));
        canvas.addEventHandler(MouseEvent.MOUSE_PRESSED, event -> {
            Point2D at = trackPointer(event);
            if (event.getButton() == MouseButton.PRIMARY) {
                gestures.press(scene, at.getX(), at.getY(), event.isShiftDown());
            }
        });
        canvas.setOnMouseReleased(event -> gestures.release());
        canvas.setOnMouseDragged(event -> {
            Point2D at = trackPointer(event);
            gestures.move(scene, at.getX(), at.getY());
            markTarget(model);
        });
        stage.addEventHandler(MouseDragEvent.MOUSE_DRAG_OVER, event -> {
            Point2D at = trackPointer(event);
            model.over(scene.targetAt(at.getX(), at.getY()));
            markTarget(model);
        });
        stage.addEventHandler(MouseDragEvent.MOUSE_DRAG_EXITED, event -> {
            model.over(Optional.empty());
            markTarget(model);
        });
    }

    private Point2D trackPointer(MouseEvent event) {
        dragPoint = new Point2D(pointer.inScene(event.getX()), pointer.inScene(event.getY()));
        return dragPoint;
    }

    private void markTarget(DragViewModel model) {
        viewModel.hovered().set(model.drag().get().flatMap(DragViewModel.Drag::target));
    }

    private void press(Switch pressed, Button button) {
        switch (pressed.kind()) {
            case MENU -> pointer.showMenu(pressed.host(), button);
            case ADD_NODE -> onAddNode.accept(Optional.of(pressed.host()));
            case ADD_HOST -> onAddNode.accept(Optional.empty());
            case KILL, BOOT, RESUME, CUT, CONNECT ->
                lab.ifPresent(control -> pressed.fault().ifPresent(control::inject));
        }
    }

    /** Where a node is drawn now, on the screen, to point at it; empty if it is not. */
    public Optional<Point2D> placeOf(NodeId node) {
        return pointer.placeOf(node);
    }

    /** Where a slot is in the bar now, on the screen; empty without a bar. */
    public Optional<Point2D> placeOf(int slot) {
        return scene.bar().map(bar -> placeOf(bar.part(slot)));
    }

    /** Where the middle of a part of the scene is on the screen. */
    public Point2D placeOf(Box part) {
        return pointer.onScreen(part.middleX(), part.middleY());
    }

    /** The scene of the last frame. */
    public LiveScene scene() {
        return scene;
    }

    /** What moved in the last frame. */
    public Motion motion() {
        return motion;
    }

    @Override
    public FrameTimer frameTimer() {
        return frameTimer;
    }

    private Viewport viewport() {
        double zoom = canvas.palette().zoom();
        return new Viewport(
                canvas.canvasWidth() / zoom,
                canvas.canvasHeight() / zoom,
                messages.locale(),
                lab.isPresent(),
                lab.isPresent());
    }

    @Override
    public void renderFrame() {
        long start = System.nanoTime();
        LiveScene before = scene;
        viewModel.turnAt(start / 1_000);
        scene = viewModel.scene(viewport());
        motion = viewModel.motion(
                message -> new NewsWords(viewModel.moment().snapshot().get(), messages.locale()).step(message));
        drag.ifPresent(model -> model.drag()
                .get()
                .ifPresent(now -> model.slotsOf(now)
                        .ifPresent(slots -> motion.addDrag(
                                slots, now.target().filter(any -> now.fits()), dragPoint.getX(), dragPoint.getY()))));
        painter.show(scene, motion);
        switches.show(
                scene.switches(),
                canvas.palette().zoom(),
                lab.filter(control -> control.obstacle().isEmpty()).isPresent());
        switches.giveWay(scene.switches(), motion);
        if (scene != before) {
            header.show(scene, drag.map(DragViewModel::offersSlotMoves).orElse(true));
            updateDescription();
        }
        if (legend.isVisible()) {
            legend.refresh();
        }
        frameTimer.record(System.nanoTime() - start);
    }

    private void updateDescription() {
        empty.setVisible(scene.actors().isEmpty());
        String selected = viewModel
                .selection()
                .node()
                .get()
                .flatMap(scene::actor)
                .map(actor -> messages.get("accessible.selected", pointer.describe(actor)) + "\n")
                .orElse("");
        canvas.setAccessibleText(selected
                + messages.get(
                        "accessible",
                        viewModel.moment().snapshot().get().hosts().size(),
                        scene.actors().size())
                + ("\n" + scene.news().describe()).stripTrailing());
    }
}
