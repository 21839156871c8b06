package org.clusterarium.views.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.binding.BooleanBinding;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.chaos.FaultItems;
import org.clusterarium.views.control.FrameView;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.TabStops;
import org.clusterarium.views.futures.FuturesView;
import org.clusterarium.views.futures.OtherFutureView;
import org.clusterarium.views.operation.DragViewModel;
import org.clusterarium.views.operation.NodeMenuItems;
import org.clusterarium.views.operation.OperationStrip;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.clusterarium.views.slotmap.SlotMapView;
import org.clusterarium.views.topology.TopologyView;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** The picture of a deployment. On request it has the slot map below it, another future beside it, or the tables in its place. */
final class PictureView extends StackPane {
    /** The slot map's least share of the height. It gets up to half, if that leaves the picture {@link #PICTURE_EM}. */
    private static final double SLOT_MAP_SHARE = 0.42;

    private static final double PICTURE_EM = 23.3;

    private static final double TERSE_BELOW_EM = 84;

    private final WindowViewModel window;
    private final Navigation navigation;
    private final Messages futureTexts;
    private final TopologyView topology;
    private final SlotMapView slotMap;
    private final ToggleButton unfold;
    private final HBox pair;
    private final VBox pictures;
    private final SectionsView tables;
    private final Label writeCounts = Parts.paragraph("", "write-counts");
    private final Subscription updates;
    private Optional<OtherFutureView> other = Optional.empty();

    PictureView(DeploymentPage.Context context, WizardDialogs wizards) {
        window = context.window();
        navigation = window.navigation();
        futureTexts = context.texts(FuturesView.class, "Futures");
        Messages texts = context.texts(WindowView.class, "Shell");
        CanvasViews views = new CanvasViews(window, context.language());
        DragViewModel drag = window.operations().drag();
        NodeMenuItems moves = new NodeMenuItems(
                drag, window.moment(), window.selection(), context.texts(OperationStrip.class, "Operation"));
        views.enableMoves(
                drag,
                new PictureMenus(
                        new FaultItems(context.lab(), context.language()),
                        moves,
                        wizards,
                        node -> pagesAbout(node, texts)));
        topology = views.topology();
        topology.setLab(context.lab());
        topology.setOnAddNode(wizards::addNode);
        topology.setOnOpen(
                node -> navigation.show(navigation.pages(Place.LIVE).getFirst().id()));
        slotMap = views.slotMap();
        slotMap.setOnRebalance(wizards::rebalance, () -> wizards.gate().obstacle(WizardKind.REBALANCE));
        slotMap.setOnLargest(this::showKeys);
        slotMap.prefHeightProperty()
                .bind(heightProperty()
                        .map(Number::doubleValue)
                        .map(all -> Math.max(
                                all * SLOT_MAP_SHARE,
                                Math.min(
                                        all / 2,
                                        all - PICTURE_EM * window.appearance().em()))));
        unfold = Parts.toggle("slot-map-toggle", texts.get("page.slotmap"));
        unfold.selectedProperty().bindBidirectional(navigation.slotMap());
        Button toTables = viewSwitchButton("tables", "mdi2t-table", texts);
        toTables.contentDisplayProperty()
                .bind(topology.widthProperty()
                        .map(width -> width.doubleValue()
                                        < TERSE_BELOW_EM * window.appearance().em()
                                ? ContentDisplay.GRAPHIC_ONLY
                                : ContentDisplay.LEFT));
        Hint.explain(toTables, toTables.getText());
        topology.addAtEnd(unfold, slotMap.keyField(), toTables);
        slotMap.setOnFind(new Search(window, texts)::showNodeOrSlot);
        tables = new SectionsView(
                Place.TABLES, context, writeCounts, viewSwitchButton("topology", "mdi2g-graph-outline", texts));
        tables.getStyleClass().addAll("panel", "tables");
        pair = Parts.row("pictures", half(topology));
        pair.setPrefHeight(0);
        VBox.setVgrow(pair, Priority.ALWAYS);
        pictures = Parts.column("pictures", pair, slotMap);
        getChildren().setAll(pictures, tables);
        updates = Subscription.combine(
                navigation.follow(this::arrange),
                window.appearance().presenting().subscribe(this::arrange),
                window.moment().snapshot().map(now -> now.topology().shape()).subscribe(shape -> arrange()),
                window.compared().subscribe(this::compare));
    }

    private List<MenuItem> pagesAbout(NodeId id, Messages texts) {
        List<MenuItem> items = new ArrayList<>();
        window.moment().reachableTopology().node(id).ifPresent(node -> {
            for (DeploymentPage page : navigation.pages(Place.PERFORMANCE)) {
                if (List.of("slowlog", "clients").contains(page.id())) {
                    MenuItem item = new MenuItem(texts.get("tab." + page.id()));
                    item.setId("show-" + page.id());
                    item.setOnAction(
                            event -> navigation.show(page.id(), node.address().hostAndPort()));
                    items.add(item);
                }
            }
        });
        return items;
    }

    private Button viewSwitchButton(String to, String icon, Messages texts) {
        return Parts.button("turn-" + to, texts.get("page." + to), new FontIcon(icon), () -> {
            navigation.tables().set(to.equals("tables"));
            applyCss();
            TabStops.in(shown()).stream().findFirst().ifPresent(Node::requestFocus);
        });
    }

    private static Region half(Region picture) {
        picture.setPrefWidth(0);
        HBox.setHgrow(picture, Priority.ALWAYS);
        return picture;
    }

    private void arrange() {
        boolean isPresenting = window.appearance().presenting().get();
        boolean hasSlots = window.moment().snapshot().get().topology().has(Capability.SLOTS);
        topology.setPresented(isPresenting);
        Parts.show(unfold, hasSlots);
        Parts.show(slotMap.keyField(), hasSlots);
        Parts.show(slotMap, hasSlots && navigation.slotMap().get() && !isPresenting);
        pictures.setVisible(!navigation.tables().get());
        Parts.show(tables, navigation.tables().get());
        if (tables.isVisible()) {
            tables.update();
        }
    }

    private void showKeys(int slot) {
        if (window.keys().chosen().isAvailable()) {
            window.keys().showSlot(slot);
            navigation.show("keysearch");
        }
    }

    /** Shows or removes the forked simulation beside the picture. Its view is created on first use. */
    private void compare(Optional<Deployment> simulation) {
        if (simulation.isPresent() && other.isEmpty()) {
            other = Optional.of(new OtherFutureView(
                    window.moment(),
                    window.selection(),
                    window.appearance().reduceMotion(),
                    futureTexts,
                    () -> window.compared().set(Optional.empty())));
            half(other.get());
        }
        other.ifPresent(view -> {
            pair.getChildren().remove(view);
            simulation.ifPresent(shown -> {
                view.show(shown);
                pair.getChildren().add(view);
            });
        });
    }

    BooleanBinding showsSlotMap() {
        return slotMap.visibleProperty().and(pictures.visibleProperty());
    }

    boolean hasMovingMessages() {
        return pictures.isVisible()
                && (topology.isMoving() || !window.moment().unattended().get());
    }

    void draw() {
        if (tables.isVisible()) {
            tables.draw();
            writeCounts.setText(topology.writeCounts());
            return;
        }
        topology.renderFrame();
        if (slotMap.isVisible()) {
            slotMap.renderFrame();
        }
        if (window.compared().get().isPresent()) {
            other.ifPresent(FrameView::renderFrame);
        }
    }

    void pulse(long elapsedWallMicros) {
        if (tables.isVisible()) {
            tables.pulse(elapsedWallMicros);
        }
    }

    /** The table, or else the canvas of the picture. */
    Node shown() {
        return tables.isVisible() ? tables.body() : topology.lookup(".canvas-view");
    }

    Node slotCanvas() {
        return slotMap.lookup(".canvas-view");
    }

    void dispose() {
        updates.unsubscribe();
        tables.dispose();
    }
}
