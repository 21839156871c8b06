package org.clusterarium.views.shell;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.futures.FuturesView;
import org.clusterarium.views.futures.FuturesViewModel;
import org.clusterarium.views.operation.OperationStrip;
import org.clusterarium.views.operation.StripContext;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.clusterarium.views.timeline.TimelineView;
import org.clusterarium.views.words.Messages;

/** The view of one deployment: the selected tab, the side column, and the console drawer over both. Only the Live tab has a headline and a timeline. */
final class DeploymentView extends StackPane {
    /** The drawer's share of the height. */
    private static final double DRAWER_SHARE = 0.5;

    private static final double LAB_DRAWER_SHARE = 0.35;

    /** A lower view has too little room for the picture, the slot map and the timeline. */
    private static final double LOW_BELOW_EM = 60;

    private final WindowViewModel window;
    private final Navigation navigation;
    private final DeploymentPage.Context context;
    private final Messages texts;
    private final PictureView picture;
    private final OperationStrip strip;
    private final SideColumn column;
    private final ColumnGrip grip;
    private final HeadlineView headline;
    private final TimelineView timeline;
    private final BooleanBinding mapReplacesTimeline;
    private final StackPane body = new StackPane();
    private final RoomyPane room;
    private final Map<Place, SectionsView> tabs = new EnumMap<>(Place.class);
    private final SectionsView drawer;
    private final List<Subscription> subscriptions = new ArrayList<>();

    /**
     * Builds the view in the window's current language.
     *
     * @param operate switches the connection to OPERATE mode
     * @param lessonColumn holds the lesson while one is open
     */
    DeploymentView(WindowViewModel window, LabControl lab, WizardDialogs wizards, Runnable operate, VBox lessonColumn) {
        this.window = window;
        navigation = window.navigation();
        Locale language = window.appearance().language().get();
        texts = Messages.of(WindowView.class, "Shell", language);
        FuturesViewModel futures = new FuturesViewModel(
                window.moment(),
                window.deployments(),
                window.compared(),
                Messages.of(FuturesView.class, "Futures", language));
        window.timeline().setNotes(futures::divergences);
        context = new DeploymentPage.Context(window, lab, futures, language);
        picture = new PictureView(context, wizards);
        strip = strip(operate);
        column = new SideColumn(context, strip, lessonColumn);
        headline = new HeadlineView(window, wizards, column, texts);
        timeline = timeline();
        drawer = drawer();
        body.setMinSize(0, 0);
        body.setPrefWidth(0);
        HBox.setHgrow(body, Priority.ALWAYS);
        grip = new ColumnGrip(window.appearance(), column, this, texts.get("column.width"));
        HBox middle = new HBox(body, grip, column);
        middle.setMinHeight(0);
        middle.setPrefHeight(0);
        VBox.setVgrow(middle, Priority.ALWAYS);
        room = new RoomyPane(window, Parts.column("deployment", headline, middle, timeline));
        getChildren().setAll(room);
        // the timeline is the way back from the past or a pause, and lessons refer to it
        mapReplacesTimeline = picture.showsSlotMap()
                .and(Bindings.createBooleanBinding(
                        () -> getHeight() < LOW_BELOW_EM * window.appearance().em(),
                        heightProperty(),
                        window.appearance().zoomPercent()))
                .and(window.moment().live())
                .and(window.moment().playing())
                .and(window.lesson().isBeside().not());
        subscriptions.add(mapReplacesTimeline.subscribe((before, after) -> arrange()));
        subscriptions.add(navigation.follow(this::arrange));
        subscriptions.add(window.appearance().presenting().subscribe(this::arrange));
        subscriptions.add(window.health()
                .verdict()
                .map(now -> now.map(known -> known.health().state()))
                .subscribe(this::makeRoomForStory));
        subscriptions.add(window.keySpace().state().subscribe(state -> {
            // switch to the key space page, because the user can drop files onto any page
            if (state.isReading()) {
                navigation.show("keyspace");
            }
        }));
    }

    /** Makes room for the failure story when health gets worse. The story has priority over a plan's steps and a node's details. */
    private void makeRoomForStory(Optional<HealthState> before, Optional<HealthState> now) {
        boolean isOutage = now.equals(Optional.of(HealthState.OUTAGE));
        boolean isNewRisk =
                before.equals(Optional.of(HealthState.HEALTHY)) && now.equals(Optional.of(HealthState.AT_RISK));
        if (isOutage) {
            strip.makeRoom();
        }
        now.ifPresent(column::noteHealth);
        if ((isOutage || isNewRisk)
                && before.isPresent()
                && window.moment().live().get()) {
            column.unselect();
        }
    }

    private OperationStrip strip(Runnable operate) {
        return new OperationStrip(new StripContext(
                window.operations(),
                window.moment(),
                context.texts(OperationStrip.class, "Operation"),
                operate,
                plan -> window.savePlan().get().map(save -> () -> save.accept(plan)),
                window.simulating()::rehearsal));
    }

    private TimelineView timeline() {
        TimelineView view = new TimelineView(window.timeline(), momentButton(), texts.locale());
        view.getStyleClass().add("panel");
        view.addTool(window.travel().field());
        subscriptions.add(new ExportItems(window, texts).follow(view::setExports));
        return view;
    }

    private MomentButton momentButton() {
        MomentButton button = new MomentButton(window.moment(), texts);
        subscriptions.add(button::dispose);
        return button;
    }

    private SectionsView drawer() {
        SectionsView view = new SectionsView(Place.DRAWER, context);
        view.getStyleClass().addAll("panel", "drawer");
        view.showHead(false);
        StackPane.setAlignment(view, Pos.BOTTOM_CENTER);
        view.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                navigation.console().set(false);
                event.consume();
            }
        });
        return view;
    }

    /** Whether the Live tab is shown. Presentation mode always shows it, regardless of the selected tab. */
    private boolean isLive() {
        return window.appearance().presenting().get() || navigation.tab().get() == Place.LIVE;
    }

    private SectionsView tab() {
        return tabs.computeIfAbsent(navigation.tab().get(), place -> {
            SectionsView view = new SectionsView(place, context, momentButton());
            view.getStyleClass().add("whole-page");
            return view;
        });
    }

    private void arrange() {
        boolean hasHeadlineAndTimeline =
                isLive() && !window.appearance().presenting().get();
        Parts.show(headline, hasHeadlineAndTimeline);
        boolean hasDrawer =
                navigation.console().get() && !navigation.pages(Place.DRAWER).isEmpty();
        // in a lab, commands travel through the picture, so the drawer must not cover it
        boolean isAboveDrawer = hasDrawer
                && isLive()
                && window.moment().deployment().get().flatMap(Deployment::lab).isPresent();
        Parts.show(timeline, hasHeadlineAndTimeline && !isAboveDrawer && !mapReplacesTimeline.get());
        room.setMinSizeEnabled(hasHeadlineAndTimeline && !isAboveDrawer);
        drawer.maxHeightProperty().bind(heightProperty().multiply(isAboveDrawer ? LAB_DRAWER_SHARE : DRAWER_SHARE));
        room.paddingProperty()
                .bind(drawer.heightProperty()
                        .map(height -> new Insets(0, 0, isAboveDrawer ? height.doubleValue() : 0, 0)));
        Node shown = isLive() ? picture : tab();
        if (!body.getChildren().contains(shown)) {
            body.getChildren().setAll(shown);
        }
        if (!isLive()) {
            tab().update();
        }
        if (!hasDrawer) {
            getChildren().remove(drawer);
        } else if (!getChildren().contains(drawer)) {
            drawer.update();
            getChildren().add(drawer);
        }
    }

    /** The sentence below the headline; empty on pages without one. */
    Optional<Node> lineBelowHeadline() {
        return Optional.of(headline.sentence()).filter(any -> headline.isVisible());
    }

    /** The strip that shows the staged plan or the running operation. */
    Node strip() {
        return strip;
    }

    /** Shows a page by name (see {@link Navigation#show}), removes anything that covers it, and returns its node. */
    Node show(String name) {
        navigation.show(name);
        if (navigation.isShown(name)) {
            column.reveal();
            return column.page();
        }
        return switch (name) {
            case "console" -> drawer;
            case "slotmap", "slots", "keys", "bytes", "traffic" -> picture.slotCanvas();
            default -> isLive() ? picture.shown() : tab().body();
        };
    }

    /** The node at which the user starts to read the current tab. */
    Node start() {
        if (!isLive()) {
            return tab().body();
        }
        return headline.isVisible() ? headline : picture.shown();
    }

    /** Whether the view is static: it shows real servers live, with no moving messages and no operation. */
    boolean isStatic() {
        return window.moment().live().get()
                && window.moment()
                        .deployment()
                        .get()
                        .flatMap(Deployment::remote)
                        .isPresent()
                && window.operations().running().shown().get().isEmpty()
                && !(isLive() && picture.hasMovingMessages());
    }

    void draw() {
        if (isLive()) {
            picture.draw();
        }
        if (headline.isVisible()) {
            headline.refresh();
            timeline.renderFrame();
        }
    }

    void pulse(long elapsedWallMicros) {
        column.pulse(elapsedWallMicros);
        if (isLive()) {
            picture.pulse(elapsedWallMicros);
        } else {
            tab().pulse(elapsedWallMicros);
        }
        if (getChildren().contains(drawer)) {
            drawer.pulse(elapsedWallMicros);
        }
        window.simulating().expectFork();
        if (window.compared().get().isPresent()) {
            context.futures().pulse(elapsedWallMicros);
        }
    }

    void dispose() {
        subscriptions.forEach(Subscription::unsubscribe);
        tabs.values().forEach(SectionsView::dispose);
        room.dispose();
        headline.dispose();
        picture.dispose();
        grip.dispose();
        column.dispose();
        drawer.dispose();
    }
}
