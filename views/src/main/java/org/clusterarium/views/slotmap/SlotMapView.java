package org.clusterarium.views.slotmap;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.WeakChangeListener;
import javafx.geometry.Point2D;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.clusterarium.model.check.SnapshotCheck;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.control.FittingLabel;
import org.clusterarium.views.control.FrameTimer;
import org.clusterarium.views.control.FrameView;
import org.clusterarium.views.control.Panel;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.operation.DragViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** The map of all 16384 slots, coloured by owner or by a heat measure. Typing a key finds its slot and its node. */
public final class SlotMapView extends StackPane implements FrameView {
    /** Below this width the coverage pill is hidden; the headline shows the same information. */
    private static final double MIN_WIDTH_FOR_COVERAGE = 330;

    /** Below this height the legend is hidden to leave room for the map. Slots can still be dropped on the picture. */
    private static final double MIN_HEIGHT_FOR_LEGEND = 104;

    private final SlotMapViewModel viewModel;
    private final Messages messages;
    private final Quantities quantities;
    private final FrameTimer frameTimer = new FrameTimer();
    private final CanvasStack canvas = new CanvasStack(2);
    private final SlotMapCanvas painter;
    private final Pill coverage = new Pill("", Tone.MUTED);
    private final FittingLabel readout = new FittingLabel("muted", "small");
    private String readoutText = "";
    private final TextField keyField = new TextField();
    private Predicate<String> onFind = text -> false;
    private final Tooltip tooltip = new Tooltip();
    private final OwnerLegend legend;
    private final HeatBar heatBar;
    private final LargestSlots largest;
    private final SkewBanner skew;
    private final HBox colours;
    private final HeatWords heatWords;
    private final SlotSelectionGesture gesture;
    private final ChangeListener<Object> onSelect = (observable, before, now) -> updateReadout();
    private Supplier<List<MenuItem>> slotMenu = List::of;
    private Optional<ContextMenu> openMenu = Optional.empty();
    private Optional<OwnershipMap> shownOwnership = Optional.empty();

    public SlotMapView(SlotMapViewModel viewModel, Locale locale) {
        this.viewModel = viewModel;
        messages = Messages.of(SlotMapView.class, "SlotMap", locale);
        quantities = new Quantities(locale);
        painter = new SlotMapCanvas(canvas, quantities, messages);
        gesture = new SlotSelectionGesture(viewModel, painter::slotAt);
        readout.setTextId("slot-readout");
        keyField.setId("slot-key");
        keyField.setPromptText(messages.get("key.prompt"));
        keyField.setTooltip(new Tooltip(messages.get("key.tooltip")));
        ScreenReaderText.name(keyField, messages.get("key.tooltip"));
        keyField.setPrefColumnCount(8);
        legend = new OwnerLegend(viewModel, messages);
        heatBar = new HeatBar(viewModel.heat(), messages);
        heatWords = new HeatWords(messages);
        skew = new SkewBanner(messages);
        largest = new LargestSlots(viewModel, messages);
        colours = Parts.row("slot-colours", heatBar, largest, legend);
        HBox.setHgrow(legend, Priority.ALWAYS);
        VBox content = Parts.column("slot-map", colours, skew, canvas);
        VBox.setVgrow(canvas, Priority.ALWAYS);
        Panel panel = new Panel(messages.get("title"), content);
        panel.addAfterTitle(coverage);
        panel.addAtEnd(readout);
        getChildren().add(panel);
        Parts.style(this, SlotMapView.class, "SlotMap.css");
        setMinSize(200, 90);
        // a larger minimum would cut off the panel's lower edge when there is just room for the legend
        canvas.setMinHeight(24);
        listen();
    }

    /** Lets slots be dragged onto nodes, here and elsewhere in the window. */
    public void setDrag(DragViewModel drag) {
        gesture.setDrag(drag);
        legend.setDrag(drag);
    }

    /** Sets the action for a slot that the user chooses from the menu of the largest slots. */
    public void setOnLargest(IntConsumer open) {
        largest.setOnOpen(open);
    }

    /**
     * Sets the action of the skew banner's button, which opens the rebalance wizard.
     *
     * @param obstacle why it cannot be opened now; empty if it can
     */
    public void setOnRebalance(Consumer<Measure> action, Supplier<Optional<String>> obstacle) {
        skew.setOnRebalance(action, obstacle);
    }

    /** @param finder shows what else the text of the search field names, and returns whether there is such a thing */
    public void setOnFind(Predicate<String> finder) {
        onFind = finder;
    }

    /** The field that finds the slot of a key. It is not part of this view, because it also works while the map is hidden. */
    public Node keyField() {
        return keyField;
    }

    /** Where a slot is drawn now, on the screen, to point at it. */
    public Point2D placeOf(int slot) {
        return canvas.localToScreen(painter.centreOf(slot));
    }

    /** Sets the source of the slots to mark: those staged to move, and those moving now. */
    public void setMarks(Supplier<SlotMarks> marks) {
        painter.setMarks(marks);
    }

    /** Sets the source of the running slot moves, which the legend shows at their source and target masters. It is called every frame. */
    public void setMoves(Supplier<List<SlotMove>> moves) {
        legend.setMoves(moves);
    }

    /** Sets the context menu of the selected slots. It is rebuilt each time it opens. */
    public void setSlotMenu(Supplier<List<MenuItem>> menu) {
        slotMenu = menu;
    }

    /** Sets the context menu of a node in the legend. It is rebuilt each time it opens. */
    public void setNodeMenu(Function<NodeId, Optional<ContextMenu>> menu) {
        legend.setMenu(menu);
    }

    @Override
    public FrameTimer frameTimer() {
        return frameTimer;
    }

    @Override
    public void renderFrame() {
        long start = System.nanoTime();
        double scale = getScene() == null || getScene().getWindow() == null
                ? 1
                : getScene().getWindow().getRenderScaleX();
        viewModel.heat().pulse();
        legend.update();
        heatBar.update();
        largest.update();
        boolean hasRoomForLegend =
                getHeight() >= MIN_HEIGHT_FOR_LEGEND * canvas.palette().zoom();
        Parts.show(colours, hasRoomForLegend);
        Parts.show(skew, skew.update(viewModel.heat().heat().get(), this::names) && hasRoomForLegend);
        if (isNeedsLayout()) {
            // lay out a legend that has grown before painting the map, or this frame's map would be cut off
            applyCss();
            layout();
        }
        painter.draw(viewModel, scale);
        OwnershipMap ownership = viewModel.ownership();
        canvas.setVisible(ownership.isKnown());
        Parts.show(
                coverage,
                // show the coverage only when it is known to be incomplete
                ownership.isKnown()
                        && !SnapshotCheck.isSilent(viewModel.moment().snapshot().get())
                        && ownership.hasUnservedSlots()
                        && getWidth()
                                >= MIN_WIDTH_FOR_COVERAGE * canvas.palette().zoom());
        if (shownOwnership.filter(before -> before == ownership).isEmpty()) {
            shownOwnership = Optional.of(ownership);
            showCoverage(ownership.served());
            updateReadout();
        }
        frameTimer.record(System.nanoTime() - start);
    }

    private NodeNames names() {
        return NodeNames.of(viewModel.moment().snapshot().get());
    }

    private void showCoverage(int served) {
        coverage.setText(messages.get("coverage", quantities.count(served), quantities.count(HashSlot.COUNT)));
        coverage.setTone(Tone.DANGER);
    }

    private void listen() {
        keyField.textProperty().bindBidirectional(viewModel.key());
        keyField.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER
                    && viewModel.slotOfKey() != SelectionViewModel.NO_SLOT
                    && !onFind.test(keyField.getText().strip())) {
                viewModel.select(viewModel.slotOfKey());
            } else if (event.getCode() == KeyCode.ESCAPE) {
                viewModel.clearSelection();
            }
        });
        // listen weakly, because the selection outlives this view
        viewModel.selection().slot().addListener(new WeakChangeListener<>(onSelect));
        viewModel.hovered().addListener((observable, before, now) -> updateReadout());
        viewModel.heat().heat().addListener((observable, before, now) -> updateReadout());
        canvas.setOnMouseMoved(event -> viewModel.hovered().set(painter.slotAt(event.getX(), event.getY())));
        canvas.setOnMouseExited(event -> viewModel.hovered().set(SelectionViewModel.NO_SLOT));
        canvas.setOnMouseClicked(this::click);
        canvas.setOnKeyPressed(this::key);
        canvas.setOnContextMenuRequested(this::showMenu);
        gesture.listenTo(canvas);
        viewModel.selection().slots().addListener(new WeakChangeListener<>(onSelect));
        Tooltip.install(canvas, tooltip);
        tooltip.setOnShowing(event -> tooltip.setText(readoutText));
    }

    private void click(MouseEvent event) {
        int slot = painter.slotAt(event.getX(), event.getY());
        openMenu.ifPresent(ContextMenu::hide);
        boolean plain = event.isStillSincePress() && !event.isShiftDown();
        if (plain && event.getButton() == MouseButton.PRIMARY && slot != SelectionViewModel.NO_SLOT) {
            viewModel.select(slot);
        }
    }

    private void showMenu(ContextMenuEvent event) {
        openMenu.ifPresent(ContextMenu::hide);
        ContextMenu menu = new ContextMenu();
        menu.getItems().setAll(slotMenu.get());
        openMenu = Optional.of(menu).filter(made -> !made.getItems().isEmpty());
        openMenu.ifPresent(made -> {
            if (event.isKeyboardTrigger()) {
                made.show(canvas, Side.TOP, 40, 20);
            } else {
                made.show(canvas, event.getScreenX(), event.getScreenY());
            }
        });
        event.consume();
    }

    private void key(KeyEvent event) {
        int row = painter.grid().columns();
        int by = switch (event.getCode()) {
            case LEFT -> -1;
            case RIGHT -> 1;
            case UP -> -row;
            case DOWN -> row;
            case HOME -> -HashSlot.COUNT;
            case END -> HashSlot.COUNT;
            default -> 0;
        };
        if (by != 0 && event.isShiftDown()) {
            viewModel.extendBy(by);
        } else if (by != 0) {
            viewModel.moveSelection(by);
        } else if (event.getCode() == KeyCode.A && event.isShortcutDown()) {
            viewModel.ownerOf(Math.max(0, viewModel.selection().slot().get())).ifPresent(viewModel::selectAllOf);
        } else if (event.getCode() == KeyCode.ESCAPE && viewModel.isAnySelected()) {
            viewModel.clearSelection();
        } else {
            return;
        }
        event.consume();
    }

    /** Updates the text that describes the slot under the pointer, or else the selection. */
    private void updateReadout() {
        int hovered = viewModel.hovered().get();
        int slot = hovered == SelectionViewModel.NO_SLOT
                ? viewModel.selection().slot().get()
                : hovered;
        boolean none = slot == SelectionViewModel.NO_SLOT;
        SlotSet chosen = viewModel.selection().slots().get();
        readoutText = none ? messages.get("readout.none") : describe(slot) + heatText(slot);
        if (hovered == SelectionViewModel.NO_SLOT && !chosen.isEmpty()) {
            readoutText = messages.get("chosen", chosen.size(), quantities.count(chosen.size()));
            none = false;
        }
        boolean canDrag = !chosen.isEmpty()
                && viewModel.moment().live().get()
                && viewModel.moment().operations().isPresent();
        List<String> wordings =
                canDrag ? List.of(messages.get("readout.drag", readoutText), readoutText) : List.of(readoutText);
        readout.setWordings(none ? List.of(readoutText, "") : wordings);
        tooltip.setText(readoutText);
        String whole = messages.get("accessible", viewModel.ownership().served(), HashSlot.COUNT);
        // screen readers begin again with each key, so what has changed comes first
        canvas.setAccessibleText(none ? whole : readoutText + "\n" + whole);
    }

    private String describe(int slot) {
        OwnershipMap ownership = viewModel.ownership();
        NodeNames names = names();
        String owner = ownership.owner(slot).map(names::of).orElse("");
        String peer = ownership.peer(slot).map(names::of).orElse("?");
        return switch (ownership.state(slot)) {
            case SERVED -> messages.get("slot.served", text(slot), owner);
            case HOLE -> messages.get("slot.hole", text(slot));
            case OPEN -> messages.get("slot.open", text(slot), owner, peer);
            case CONFLICT -> messages.get("slot.conflict", text(slot), owner, peer);
            case REFUSING -> messages.get("slot.refusing", text(slot), owner);
            case UNKNOWN -> messages.get("slot.unknown", text(slot), owner);
            case DOWN -> messages.get("slot.down", text(slot), owner);
        };
    }

    private String heatText(int slot) {
        return viewModel
                .heat()
                .heat()
                .get()
                .map(heat -> " · "
                        + heatWords.slot(
                                heat.readings(),
                                slot,
                                viewModel.moment().timeMicros().get()))
                .orElse("");
    }

    private static String text(int slot) {
        return Integer.toString(slot);
    }
}
