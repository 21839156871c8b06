package org.clusterarium.views.topology;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.geometry.Point2D;
import javafx.geometry.Side;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.util.Subscription;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.scene.Actor;
import org.clusterarium.views.scene.Layout;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.RowChoice;
import org.clusterarium.views.scene.Rows;
import org.clusterarium.views.scene.SceneNews;
import org.clusterarium.views.scene.SlotBar;
import org.clusterarium.views.words.Messages;

/** The pointer and the keys on the canvas of the picture: tooltips, selection, zoom and menus. */
final class PicturePointer {
    private static final double WHEEL_ZOOM = 1.008;

    /** The wheel scrolls the rows by one line for so many pixels. */
    private static final double WHEEL_LINE = 20;
    /** Extra hit area around messages, which are small and moving; in the pixels of the scene. */
    private static final double MESSAGE_REACH = 6;

    private final TopologyViewModel viewModel;
    private final CanvasStack canvas;
    private final Messages messages;
    private final Supplier<LiveScene> scene;
    private final Supplier<Motion> motion;
    private final Tooltip tooltip = new Tooltip("");
    private Consumer<NodeId> onOpen = id -> {};
    private Function<NodeId, Optional<ContextMenu>> nodeMenu = id -> Optional.empty();
    private Function<String, Optional<ContextMenu>> hostMenu = name -> Optional.empty();
    private Optional<ContextMenu> openMenu = Optional.empty();
    private double wheelRest;
    private boolean holdsScrollBar;

    PicturePointer(
            TopologyViewModel viewModel,
            CanvasStack canvas,
            Messages messages,
            Supplier<LiveScene> scene,
            Supplier<Motion> motion) {
        this.viewModel = viewModel;
        this.canvas = canvas;
        this.messages = messages;
        this.scene = scene;
        this.motion = motion;
        canvas.setOnMouseMoved(event -> hover(inScene(event.getX()), inScene(event.getY())));
        canvas.setOnMouseExited(event -> hover(-1, -1));
        canvas.setOnMouseClicked(this::click);
        canvas.setOnScroll(this::wheel);
        canvas.addEventHandler(
                MouseEvent.MOUSE_PRESSED,
                event -> holdsScrollBar = scene.get()
                        .rows()
                        .flatMap(Rows::track)
                        .filter(track -> track.contains(inScene(event.getX()), inScene(event.getY())))
                        .isPresent());
        canvas.addEventHandler(
                MouseEvent.MOUSE_DRAGGED,
                event -> scene.get()
                        .rows()
                        .filter(any -> holdsScrollBar)
                        .ifPresent(rows -> viewModel.choose(rows.scrolledTo(inScene(event.getY())))));
        canvas.setOnKeyPressed(this::key);
        canvas.setOnContextMenuRequested(this::showMenu);
    }

    void setOnOpen(Consumer<NodeId> action) {
        onOpen = action;
    }

    void setNodeMenu(Function<NodeId, Optional<ContextMenu>> menu) {
        nodeMenu = menu;
    }

    void setHostMenu(Function<String, Optional<ContextMenu>> menu) {
        hostMenu = menu;
    }

    /** Converts pixels of the screen to those of the scene. */
    double inScene(double pixels) {
        return pixels / canvas.palette().zoom();
    }

    /** Everything about a node in a few lines, for a tooltip and for screen readers. */
    String describe(Actor actor) {
        String title = messages.get(
                "node.title",
                actor.name(),
                actor.address().hostAndPort(),
                actor.role().text());
        return (title + "\n" + actor.note().text()).strip() + epoch(actor);
    }

    private String epoch(Actor actor) {
        return viewModel
                .moment()
                .snapshot()
                .get()
                .topology()
                .node(actor.id())
                .filter(node -> !node.slots().isEmpty())
                .map(node -> "\n" + messages.get("node.epoch", Long.toString(node.configEpoch())))
                .orElse("");
    }

    private void hover(double x, double y) {
        LiveScene shown = scene.get();
        int slot = shown.slotAt(x, y);
        Optional<NodeId> node = shown.layout().nodeAt(x, y);
        viewModel.hovered().set(node.or(() -> shown.ownerOf(slot)));
        canvas.setCursor(
                shown.choiceAt(x, y).isPresent()
                        ? Cursor.HAND
                        : shown.nodeAt(x, y).isPresent() ? Cursor.OPEN_HAND : Cursor.DEFAULT);
        String text = slot >= 0
                ? messages.get("slot", Integer.toString(slot))
                : node.flatMap(shown::actor)
                        .map(this::describe)
                        .or(() -> shown.layout()
                                .groupAt(x, y)
                                .filter(group -> group.footer().contains(x, y))
                                .map(Layout.Group::host)
                                .map(host -> Stream.of(
                                                host.host().name(), host.host().address())
                                        .distinct()
                                        .collect(Collectors.joining(" · "))))
                        .orElse("");
        if (!text.equals(tooltip.getText())) {
            Tooltip.uninstall(canvas, tooltip);
            tooltip.hide();
            tooltip.setText(text);
            if (!text.isEmpty()) {
                Tooltip.install(canvas, tooltip);
            }
        }
    }

    private Optional<String> hostAt(double x, double y) {
        return scene.get()
                .layout()
                .groupAt(x, y)
                .map(group -> group.host().host().name());
    }

    private void click(MouseEvent event) {
        if (event.getButton() != MouseButton.PRIMARY || !event.isStillSincePress()) {
            return;
        }
        openMenu.ifPresent(ContextMenu::hide);
        double x = inScene(event.getX());
        double y = inScene(event.getY());
        Optional<RowChoice> rows = scene.get().choiceAt(x, y);
        if (rows.isPresent()) {
            viewModel.choose(rows.get());
            return;
        }
        boolean isOnNode =
                scene.get().layout().nodeAt(x, y).isPresent() && !motion.get().hasLabelAt(x, y);
        if (!isOnNode && showMessage(x, y, event)) {
            return;
        }
        Optional<NodeId> node = scene.get().nodeAt(x, y);
        SelectionViewModel selection = viewModel.selection();
        PictureChoice choice = selection.picture().get();
        if (isOnNode && choice.seenBy().isPresent()) {
            // one click goes from one world to the next
            node.flatMap(scene.get()::actor)
                    .map(Actor::name)
                    .filter(scene.get().news().viewers()::contains)
                    .ifPresent(name -> selection.picture().set(choice.withSeenBy(Optional.of(name))));
            return;
        }
        selection.slot().set(scene.get().slotAt(x, y));
        selection.node().set(node);
        selection.host().set(node.isPresent() ? Optional.empty() : hostAt(x, y));
        if (event.getClickCount() == 2) {
            node.ifPresent(onOpen);
        }
    }

    /** Returns whether a message was clicked. */
    private boolean showMessage(double x, double y, MouseEvent event) {
        SceneNews news = scene.get().news();
        Optional<Integer> arrow = news.arrowAt(x, y).filter(any -> !motion.get().hasLabelAt(x, y));
        ObjectProperty<PictureChoice> choice = viewModel.selection().picture();
        if (arrow.isPresent() && news.hasPanel()) {
            choice.set(choice.get().withMessage(choice.get().message() == arrow.get() ? 0 : arrow.get()));
            return true;
        }
        Optional<String> description = arrow.map(news::card)
                .or(() -> motion.get()
                        .messageAt(x, y, MESSAGE_REACH)
                        .flatMap(message -> viewModel
                                .moment()
                                .timeline()
                                .map(past -> new MessageCard(messages).describe(message, past))));
        description.map(Tooltip::new).ifPresent(card -> {
            card.setId("message-card");
            card.setWrapText(true);
            card.setMaxWidth(canvas.getWidth());
            card.setAutoHide(true);
            Subscription closing = viewModel
                    .moment()
                    .deployment()
                    .subscribe(card::hide)
                    .and(viewModel.moment().playing().subscribe((was, is) -> card.hide()));
            card.setOnHidden(hidden -> closing.unsubscribe());
            card.setConsumeAutoHidingEvents(false);
            card.setStyle("-fx-font-size: " + canvas.palette().em() + "px;");
            card.show(canvas.getScene().getWindow(), event.getScreenX(), event.getScreenY());
        });
        return description.isPresent();
    }

    /** Beside the bar, the wheel zooms it. Over rows, it scrolls them. */
    private void wheel(ScrollEvent event) {
        double x = inScene(event.getX());
        double y = inScene(event.getY());
        LiveScene shown = scene.get();
        Optional<SlotBar> zoomed = shown.bar()
                .filter(bar -> bar.isUpright()
                        ? bar.beyond(x, y) <= 0
                        : shown.layout().groupAt(x, y).isEmpty());
        if (event.getDeltaY() != 0 && zoomed.isPresent()) {
            SlotBar now = new SlotBar(
                    zoomed.get().box(), viewModel.zoomed().get(), zoomed.get().isUpright());
            viewModel.zoomed().set(now.zoomed(now.along(x, y), Math.pow(WHEEL_ZOOM, -event.getDeltaY())));
            event.consume();
        } else if (shown.rows().flatMap(Rows::track).isPresent()) {
            wheelRest -= event.getDeltaY() / WHEEL_LINE;
            viewModel.scroll((int) wheelRest);
            wheelRest %= 1;
            event.consume();
        }
    }

    private void key(KeyEvent event) {
        if (event.isShiftDown()) {
            // Shift and an arrow key go to another event of the story
            return;
        }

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
        double x = inScene(event.getX());
        double y = inScene(event.getY());
        Optional<NodeId> node = event.isKeyboardTrigger()
                ? viewModel.selection().node().get()
                : scene.get().nodeAt(x, y);
        Optional<Point2D> place = event.isKeyboardTrigger() ? node.flatMap(this::placeOf) : Optional.empty();
        Point2D at = place.orElse(new Point2D(event.getScreenX(), event.getScreenY()));
        open(node.isPresent()
                        ? nodeMenu.apply(node.get()).map(menu -> extended(menu, node.get()))
                        : hostAt(x, y).flatMap(hostMenu))
                .ifPresent(menu -> menu.show(canvas, at.getX(), at.getY()));
        event.consume();
    }

    /** Adds what rows offer nowhere else: the menu of a host without a box, and for the keyboard the texts that can be clicked. */
    private ContextMenu extended(ContextMenu menu, NodeId node) {
        LiveScene shown = scene.get();
        shown.actor(node)
                .filter(any -> shown.rows().isPresent())
                .flatMap(actor -> viewModel.moment().snapshot().get().hostAt(actor.address()))
                .ifPresent(host -> hostMenu.apply(host.name()).ifPresent(own -> {
                    List<MenuItem> items = List.copyOf(own.getItems());
                    own.getItems().clear();
                    addSubmenu(menu, "menu-host", messages.get("menu.host", host.name()), items);
                }));
        Map<String, MenuItem> offers = new LinkedHashMap<>();
        for (RowChoice.Offer offer : shown.offers()) {
            MenuItem item = new MenuItem(offer.label());
            item.setMnemonicParsing(false);
            item.setOnAction(event -> viewModel.choose(offer.choice()));
            offers.putIfAbsent(offer.label(), item);
        }
        addSubmenu(menu, "menu-rows", messages.get("menu.rows"), offers.values());
        return menu;
    }

    private static void addSubmenu(ContextMenu menu, String id, String text, Collection<MenuItem> items) {
        if (!items.isEmpty()) {
            Menu submenu = new Menu(text);
            submenu.setId(id);
            submenu.setMnemonicParsing(false);
            submenu.getItems().setAll(items);
            menu.getItems().add(submenu);
        }
    }

    /** Opens the menu of a host below its button. */
    void showMenu(String host, Node button) {
        open(hostMenu.apply(host)).ifPresent(menu -> menu.show(button, Side.BOTTOM, 0, 0));
    }

    private Optional<ContextMenu> open(Optional<ContextMenu> menu) {
        openMenu.ifPresent(ContextMenu::hide);
        openMenu = menu;
        return menu;
    }

    /** The centre of a node on the screen. */
    Optional<Point2D> placeOf(NodeId node) {
        return scene.get().layout().spot(node).map(spot -> onScreen(spot.x(), spot.y()));
    }

    Point2D onScreen(double x, double y) {
        return canvas.localToScreen(
                x * canvas.palette().zoom(), y * canvas.palette().zoom());
    }
}
