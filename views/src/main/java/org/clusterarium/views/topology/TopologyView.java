package org.clusterarium.views.topology;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.geometry.Point2D;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseDragEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.control.FittingLabel;
import org.clusterarium.views.control.FrameTimer;
import org.clusterarium.views.control.FrameView;
import org.clusterarium.views.control.Panel;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.operation.DragContent;
import org.clusterarium.views.operation.DragViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** The topology: hosts as racks, nodes in them, replication and bus messages between them; the legend filters the messages. */
public final class TopologyView extends StackPane implements FrameView {
    private static final double TERSE_BELOW = 830;
    /** In a narrower panel the legend would push title and buttons out. */
    private static final double LEGEND_FROM = 400;

    private final TopologyViewModel viewModel;
    private final Messages messages;
    private final Quantities quantities;
    private final FrameTimer frameTimer = new FrameTimer();
    private final CanvasStack canvas = new CanvasStack(2);
    private final TopologyCanvas painter;
    private final Panel panel;
    private final FittingLabel rate = new FittingLabel("muted", "small", "rate");
    private final Label empty = new Label();
    private final LegendView legend;
    private final Button grouping = new Button();
    private final Tooltip tooltip = new Tooltip();
    private final Tooltip rateHelp = new Tooltip();
    /** The whole name of a host whose title is cut. */
    private final Tooltip hostHelp = new Tooltip("");

    private Consumer<NodeId> onOpen = id -> {};
    private Function<NodeId, Optional<ContextMenu>> nodeMenu = id -> Optional.empty();
    private Function<String, Optional<ContextMenu>> hostMenu = name -> Optional.empty();
    private Optional<ContextMenu> openMenu = Optional.empty();
    private Optional<NodeId> pressed = Optional.empty();
    private TopologyFrame frame;
    private TopologyLayout described;
    private Optional<NodeId> describedNode = Optional.empty();
    private TrafficRate rateShown = new TrafficRate(-1, -1, false);

    public TopologyView(TopologyViewModel viewModel, Locale locale) {
        this.viewModel = viewModel;
        messages = Messages.of(TopologyView.class, "Topology", locale);
        quantities = new Quantities(locale);
        painter = new TopologyCanvas(canvas, messages);
        legend = new LegendView(viewModel, messages);
        frame = viewModel.frame(1, 1, 1);
        described = frame.layout();
        empty.setText(messages.get("empty"));
        empty.getStyleClass().add("muted");
        Tooltip.install(rate, rateHelp);
        panel = new Panel(messages.get("title"), new StackPane(canvas, empty));
        panel.addAfterTitle(legend);
        grouping.setId("topology-grouping");
        grouping.setMinWidth(USE_PREF_SIZE);
        grouping.setOnAction(event -> viewModel.byHost().set(!viewModel.byHost().get()));
        panel.addAtEnd(rate, grouping);
        getChildren().add(panel);
        getStylesheets()
                .add(Objects.requireNonNull(TopologyView.class.getResource("Topology.css"))
                        .toExternalForm());
        setMinSize(200, 120);
        listen();
    }

    /** For a class: without title and legend, and with words beside the messages that decide something. */
    public void setPresented(boolean presented) {
        panel.showHeader(!presented);
        viewModel.presented().set(presented);
    }

    /** Whether the last picture was by shard: it has no moving messages. */
    public boolean isByShard() {
        return !frame.layout().shards().isEmpty();
    }

    /** Puts controls at the far end of the title row. */
    public void addAtEnd(Node... nodes) {
        panel.addAtEnd(nodes);
    }

    /** Called with a node that was double-clicked, or entered with the keyboard. */
    public void setOnOpen(Consumer<NodeId> action) {
        onOpen = action;
    }

    /** The context menu of a node, made anew each time it is asked for. */
    public void setNodeMenu(Function<NodeId, Optional<ContextMenu>> menu) {
        nodeMenu = menu;
    }

    /** The context menu of a host by its name, made anew each time it is asked for. */
    public void setHostMenu(Function<String, Optional<ContextMenu>> menu) {
        hostMenu = menu;
    }

    /** Lets nodes be dragged onto masters, and slots onto nodes. */
    public void setDrag(DragViewModel drag) {
        // a quick hand is off the node by the time that its move is recognised as a drag
        canvas.addEventHandler(MouseEvent.MOUSE_PRESSED, event -> pressed = nodeAt(event));
        canvas.setOnDragDetected(event -> pressed.ifPresent(node -> {
            canvas.startFullDrag();
            drag.begin(new DragContent.Node(node));
            event.consume();
        }));
        canvas.addEventHandler(MouseDragEvent.MOUSE_DRAG_OVER, event -> {
            drag.over(nodeAt(event));
            viewModel.hovered().set(drag.drag().get().flatMap(DragViewModel.Drag::target));
        });
        canvas.addEventHandler(MouseDragEvent.MOUSE_DRAG_EXITED, event -> {
            drag.over(Optional.empty());
            viewModel.hovered().set(Optional.empty());
        });
    }

    /** Where a node is drawn now, on the screen, to point at it; empty if it is not. */
    public Optional<Point2D> placeOf(NodeId node) {
        return Optional.ofNullable(frame.layout().nodes().get(node))
                .map(shape -> canvas.localToScreen(shape.x(), shape.y()));
    }

    private Optional<NodeId> nodeAt(MouseEvent event) {
        return frame.layout()
                .nodeAt(event.getX(), event.getY())
                .map(shape -> shape.node().id());
    }

    @Override
    public FrameTimer frameTimer() {
        return frameTimer;
    }

    @Override
    public void renderFrame() {
        long start = System.nanoTime();
        frame = viewModel.frame(
                canvas.canvasWidth(), canvas.canvasHeight(), canvas.palette().zoom());
        painter.draw(frame, viewModel);
        empty.setVisible(frame.layout().nodes().isEmpty());
        showHeader();
        if (frame.layout() != described || !viewModel.selection().node().get().equals(describedNode)) {
            describe();
        }
        if (!frame.rate().equals(rateShown)) {
            rateShown = frame.rate();
            String perSecond = quantities.count(rateShown.perSecond());
            String key = rateShown.isInferred() ? "rate.inferred" : "rate";
            rate.setWordings(List.of(
                    messages.get(
                            rateShown.links() > 0 ? key : key + ".brief",
                            perSecond,
                            quantities.count(rateShown.links())),
                    messages.get(key + ".brief", perSecond),
                    ""));
            rateHelp.setText(messages.get(key + ".tooltip"));
        }
        frameTimer.record(System.nanoTime() - start);
    }

    private void listen() {
        widthProperty()
                .addListener((observable, before, width) -> legend.setTerse(width.doubleValue()
                        < (TERSE_BELOW + (viewModel.hasChoice() ? 100 : 0))
                                * canvas.palette().zoom()));
        canvas.setOnMouseMoved(this::hover);
        canvas.setOnMouseExited(event -> point(Optional.empty()));
        canvas.setOnMouseClicked(this::click);
        canvas.setOnKeyPressed(this::key);
        canvas.setOnContextMenuRequested(this::showMenu);
    }

    /** Servers outside a cluster have no bus, and a picture by shard shows none. */
    private void showHeader() {
        boolean isByShard = isByShard();
        boolean hasBus =
                !isByShard && viewModel.moment().snapshot().get().topology().has(Capability.BUS);
        Parts.show(
                legend, hasBus && getWidth() >= LEGEND_FROM * canvas.palette().zoom());
        Parts.show(rate, hasBus);
        Parts.show(grouping, viewModel.hasChoice());
        boolean hasSlots = viewModel.moment().snapshot().get().topology().has(Capability.SLOTS);
        grouping.setText(messages.get(isByShard ? "grouping.host" : hasSlots ? "grouping.shard" : "grouping.master"));
    }

    private void describe() {
        described = frame.layout();
        describedNode = viewModel.selection().node().get();
        String whole = messages.get(
                "accessible",
                viewModel.moment().snapshot().get().hosts().size(),
                frame.layout().nodes().size());
        String selected = viewModel
                .selection()
                .node()
                .get()
                .map(id -> frame.layout().nodes().get(id))
                .map(shape -> messages.get("accessible.selected", description(shape)) + "\n")
                .orElse("");
        canvas.setAccessibleText(selected + whole);
    }

    private String description(NodeShape shape) {
        return painter.words()
                .description(shape, frame.promoted().contains(shape.node().id()), frame.timeMicros());
    }

    private void hover(MouseEvent event) {
        Optional<NodeShape> node = frame.layout().nodeAt(event.getX(), event.getY());
        point(node);
        Optional<String> host = frame.layout()
                .rackAt(event.getX(), event.getY())
                .map(rack -> rack.host().host().name())
                .filter(name -> node.isEmpty() && !NodeNames.cut(name).equals(name));
        if (!host.orElse("").equals(hostHelp.getText())) {
            Tooltip.uninstall(canvas, hostHelp);
            hostHelp.setText(host.orElse(""));
            host.ifPresent(name -> Tooltip.install(canvas, hostHelp));
        }
    }

    private void point(Optional<NodeShape> shape) {
        Optional<NodeId> id = shape.map(hit -> hit.node().id());
        if (!id.equals(viewModel.hovered().get())) {
            viewModel.hovered().set(id);
            Tooltip.uninstall(canvas, tooltip);
            tooltip.hide();
            shape.ifPresent(hit -> Tooltip.install(canvas, tooltip));
        }
        shape.ifPresent(hit -> tooltip.setText(description(hit)));
    }

    private void click(MouseEvent event) {
        if (event.getButton() != MouseButton.PRIMARY || !event.isStillSincePress()) {
            return;
        }
        openMenu.ifPresent(ContextMenu::hide);
        Optional<NodeId> node = frame.layout()
                .nodeAt(event.getX(), event.getY())
                .map(hit -> hit.node().id());
        if (node.isEmpty() && showMessage(event)) {
            return;
        }
        viewModel.selection().node().set(node);
        viewModel
                .selection()
                .host()
                .set(
                        node.isPresent()
                                ? Optional.empty()
                                : frame.layout()
                                        .rackAt(event.getX(), event.getY())
                                        .map(rack -> rack.host().host().name()));
        if (event.getClickCount() == 2) {
            node.ifPresent(onOpen);
        }
    }

    /** Returns whether a message was clicked. */
    private boolean showMessage(MouseEvent event) {
        Optional<String> told = viewModel
                .moment()
                .timeline()
                .flatMap(timeline -> new MessageWords(messages).at(frame, timeline, event.getX(), event.getY()));
        told.map(Tooltip::new).ifPresent(card -> {
            card.setId("message-card");
            card.setAutoHide(true);
            card.setConsumeAutoHidingEvents(false);
            card.setStyle("-fx-font-size: " + 13 * frame.layout().zoom() + "px;");
            card.show(canvas.getScene().getWindow(), event.getScreenX(), event.getScreenY());
        });
        return told.isPresent();
    }

    private void key(KeyEvent event) {
        switch (event.getCode()) {
            case LEFT -> viewModel.moveSelection(-1, 0);
            case RIGHT -> viewModel.moveSelection(1, 0);
            case UP -> viewModel.moveSelection(0, -1);
            case DOWN -> viewModel.moveSelection(0, 1);
            case ENTER -> viewModel.selection().node().get().ifPresent(onOpen);
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void showMenu(ContextMenuEvent event) {
        openMenu.ifPresent(ContextMenu::hide);
        Optional<NodeShape> node = event.isKeyboardTrigger()
                ? viewModel
                        .selection()
                        .node()
                        .get()
                        .map(id -> frame.layout().nodes().get(id))
                : frame.layout().nodeAt(event.getX(), event.getY());
        Optional<RackShape> rack = frame.layout().rackAt(event.getX(), event.getY());
        openMenu = node.isPresent()
                ? nodeMenu.apply(node.get().node().id())
                : rack.flatMap(hit -> hostMenu.apply(hit.host().host().name()));
        openMenu.ifPresent(menu -> {
            if (event.isKeyboardTrigger()) {
                menu.show(
                        canvas,
                        Side.TOP,
                        node.map(NodeShape::x).orElse(0.0),
                        node.map(NodeShape::y).orElse(0.0));
            } else {
                menu.show(canvas, event.getScreenX(), event.getScreenY());
            }
        });
        event.consume();
    }
}
