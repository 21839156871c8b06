package org.clusterarium.views.shell;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import javafx.collections.ListChangeListener;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.chaos.MomentView;
import org.clusterarium.views.control.FrameView;
import org.clusterarium.views.control.Panel;
import org.clusterarium.views.futures.FuturesView;
import org.clusterarium.views.futures.FuturesViewModel;
import org.clusterarium.views.futures.OtherFutureView;
import org.clusterarium.views.hosts.HostsMenu;
import org.clusterarium.views.hosts.HostsTreeView;
import org.clusterarium.views.hosts.HostsTreeViewModel;
import org.clusterarium.views.hosts.TotalsView;
import org.clusterarium.views.nodes.NodesView;
import org.clusterarium.views.nodes.NodesViewModel;
import org.clusterarium.views.operation.DragViewModel;
import org.clusterarium.views.operation.NodeMenuItems;
import org.clusterarium.views.operation.OperationStrip;
import org.clusterarium.views.sentinel.SentinelView;
import org.clusterarium.views.sentinel.SentinelViewModel;
import org.clusterarium.views.slotmap.SlotMapView;
import org.clusterarium.views.timeline.TimelineView;
import org.clusterarium.views.timeline.TimelineViewModel;
import org.clusterarium.views.topology.TopologyView;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.clusterarium.views.words.Messages;

/** The picture of a deployment: hosts at the left, topology above slots in the centre, the timeline below, and a column of the chosen page at the right. */
final class PictureView extends StackPane {
    /** Parts of the height and of the width. */
    private static final double SLOT_MAP_FROM = 0.7;

    private static final double SENTINELS_FROM = 0.5;

    private static final double LEAST_ABOVE_NODES = 0.3;
    private static final double ABOVE_SCROLLING_NODES = 0.4;

    private static final double SIDE_FROM = 0.68;

    private static final double HALF = 0.5;

    static final double TIMELINE_FROM = 0.79;

    private static final double LEFT_TO = 0.185;

    private static final double LOW_BELOW_EM = 46;

    private final WindowViewModel window;
    private final Messages messages;
    private final List<FrameView> canvases = new ArrayList<>();
    private final TimelineViewModel timeline;
    private final CentrePages centrePages;
    private final SlotMapView slotMap;
    private final SentinelView sentinels;
    private final HostsTreeView hosts;
    private final HostsMenu menu;
    private TopologyView topology;
    private final TotalsView totals;
    private final StackPane column = new StackPane();
    private final TimelineView timelineView;
    private final SplitPane upper;
    private final SplitPane right;
    private final SplitPane all;
    private final SplitPane centre;
    private final Panel left;
    private final VBox sheet;
    private final AnswerView answer;
    private final MomentView sentence;
    private final FuturesViewModel futures;
    private Optional<OtherFutureView> other = Optional.empty();
    private Optional<NodesView> nodes = Optional.empty();
    /** Where the table of nodes begins, so that all its rows are visible. */
    private double nodesFrom = HALF;

    private boolean isOverview;
    private boolean isAboutSlots;
    private boolean isWhatIf;
    private final List<Subscription> subscriptions = new ArrayList<>();

    PictureView(WindowViewModel window, LabControl lab, Locale language) {
        this.window = window;
        messages = Messages.of(WindowView.class, "Shell", language);
        getStyleClass().add("deployment");
        Messages hostTexts = Messages.of(HostsTreeView.class, "Hosts", language);
        HostsTreeViewModel hostsModel = window.hosts();
        menu = new HostsMenu(lab, hostTexts);
        hosts = new HostsTreeView(hostsModel, window.selection(), menu, hostTexts);
        totals = new TotalsView(hostsModel, hostTexts);
        CanvasViews views = new CanvasViews(window, language);
        canvases.addAll(views.all());
        centrePages = views.centre();
        slotMap = views.slotMap();
        timeline = window.timeline();
        timelineView = views.timeline();
        timelineView.getStyleClass().add("panel");
        offerExports(timelineView);
        timelineView.addTool(window.travel().field());
        enableMoves(views, menu, hostsModel, language);
        topology.setLab(lab);
        Messages futureTexts = Messages.of(FuturesView.class, "Futures", language);
        futures = new FuturesViewModel(window.moment(), window.deployments(), window.compared(), futureTexts);
        timeline.setNotes(futures::partings);
        SplitPane pair = split("compare", Orientation.HORIZONTAL, HALF, views.centre());
        subscriptions.add(window.compared().subscribe(other -> compare(pair, other, futureTexts)));
        sentence = new MomentView(window.moment(), window.lesson()::isAsking, language);
        centre = split("centre", Orientation.VERTICAL, SLOT_MAP_FROM, pair, views.slotMap());
        sentinels = sentinels(window, language);
        column.setId("side-column");
        column.getStyleClass().add("panel");
        upper = split("upper", Orientation.HORIZONTAL, SIDE_FROM, centre, column);
        SplitPane.setResizableWithParent(column, false);
        right = split("right", Orientation.VERTICAL, TIMELINE_FROM, upper, timelineView);
        SplitPane.setResizableWithParent(timelineView, false);
        left = hostsPanel(hostTexts);
        all = split("left", Orientation.HORIZONTAL, LEFT_TO, left, right);
        SplitPane.setResizableWithParent(left, false);
        VBox.setVgrow(all, Priority.ALWAYS);
        answer = new AnswerView(window, sentence, messages);
        // the page may scroll sideways, but its answer is read without that
        answer.maxWidthProperty().bind(widthProperty().map(width -> width.doubleValue() - 2 * window.em()));
        sheet = new VBox(all);
        RoomyPane room = new RoomyPane(window, sheet);
        subscriptions.add(room::dispose);
        getChildren().setAll(room);
        heightProperty().subscribe(height -> answer.setBrief(height.doubleValue() < LOW_BELOW_EM * window.em()));
        subscriptions.add(window.presenting().subscribe(this::present));
        subscriptions.add(window.lesson().isBeside().subscribe(this::arrangeColumn));
        subscriptions.add(
                window.moment().snapshot().map(now -> now.topology().shape()).subscribe(shape -> arrange()));
        subscriptions.add(
                window.moment().snapshot().map(now -> now.sentinels().isEmpty()).subscribe(none -> arrange()));
    }

    /** Leaves the topology to a class, or brings back what an operator needs. */
    private void present(boolean isPresenting) {
        topology.setPresented(isPresenting);
        sheet.getChildren().remove(answer);
        if (!isPresenting) {
            sheet.getChildren().addFirst(answer);
        }
        arrange();
        arrangeColumn();
    }

    private void arrangeColumn() {
        showSidePanel(window.sidePanelShown().get());
    }

    /**
     * Makes room for what a page is about. On that of the state, a table of all nodes has the place of the slots, and of the hosts, which it names too.
     * That of the slots has the largest slot map.
     */
    void arrangeFor(String page) {
        isOverview = page.equals("state");
        isAboutSlots = page.equals("slotmap");
        isWhatIf = page.equals("whatif");
        arrange();
        arrangeColumn();
        if (centre.getItems().contains(slotMap)) {
            Dividers.put(centre, window.split(nameOf(centre, "centre"), slotMapFrom()));
        }
    }

    private double slotMapFrom() {
        return isAboutSlots ? HALF : SLOT_MAP_FROM;
    }

    private void arrange() {
        DeploymentSnapshot now = window.moment().snapshot().get();
        boolean isForClass = window.presenting().get();
        // Sentinels need the room
        boolean hasTable = isOverview && !isForClass && now.sentinels().isEmpty();
        if (isForClass || hasTable) {
            all.getItems().remove(left);
        } else if (!all.getItems().contains(left)) {
            all.getItems().addFirst(left);
            Dividers.put(all, window.split("left", LEFT_TO));
        }
        show(
                centre,
                slotMap,
                now.topology().has(Capability.SLOTS) && !isOverview && !isForClass,
                nameOf(centre, "centre"),
                slotMapFrom());
        // a class has the sentence instead
        show(centre, sentinels, !now.sentinels().isEmpty() && !isForClass, "sentinels", SENTINELS_FROM);
        if (hasTable && nodes.isEmpty()) {
            nodes = Optional.of(nodes());
        }
        nodes.ifPresent(table -> show(centre, table, hasTable, "overview", nodesFrom));
    }

    private NodesView nodes() {
        NodesView table = new NodesView(
                new NodesViewModel(window.moment(), window.answers()),
                window.selection(),
                Messages.of(NodesView.class, "Nodes", messages.locale()));
        table.getStyleClass().add("panel");
        return table;
    }

    private void offerExports(TimelineView view) {
        List.of(FileAction.SAVE_RECORDING, FileAction.SAVE_PICTURE, FileAction.SAVE_FILM, FileAction.SAVE_PAGE)
                .forEach(
                        action -> subscriptions.add(window.files(action).subscribe(way -> view.setExports(exports()))));
    }

    private List<MenuItem> exports() {
        return Stream.of(
                        export("saveRecording", FileAction.SAVE_RECORDING),
                        export("savePicture", FileAction.SAVE_PICTURE),
                        export("saveFilm", FileAction.SAVE_FILM),
                        export("savePage", FileAction.SAVE_PAGE))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<MenuItem> export(String id, FileAction action) {
        return window.files(action).get().map(run -> {
            MenuItem item = new MenuItem(messages.get("action." + id));
            item.setId("export-" + id);
            // the menu is closed first: the dialog would keep it open
            item.setOnAction(event -> window.onWindowThread(run));
            return item;
        });
    }

    /** The view of a second topology is made when it is needed first. */
    private void compare(SplitPane pair, Optional<Deployment> simulation, Messages texts) {
        if (simulation.isPresent() && other.isEmpty()) {
            other = Optional.of(new OtherFutureView(
                    window.moment(),
                    window.selection(),
                    window.reduceMotion(),
                    texts,
                    () -> window.compared().set(Optional.empty())));
        }
        other.ifPresent(view -> {
            simulation.ifPresent(view::show);
            show(pair, view, simulation.isPresent(), "compare", HALF);
        });
    }

    private static SentinelView sentinels(WindowViewModel window, Locale language) {
        Messages texts = Messages.of(SentinelView.class, "Sentinel", language);
        SentinelViewModel model =
                new SentinelViewModel(window.moment(), texts, ZoneId.systemDefault(), window.windowThread());
        model.setOnPlan(window.staged()::stage);
        return new SentinelView(model, texts);
    }

    private Panel hostsPanel(Messages texts) {
        VBox.setVgrow(hosts, Priority.ALWAYS);
        Panel panel = new Panel(texts.get("title"), new VBox(hosts, totals));
        panel.getStyleClass().add("hosts-panel");
        return panel;
    }

    /** Puts the wizards about a host or node into its context menu. */
    void offer(WizardDialogs wizards) {
        menu.setWork(wizards::about);
        slotMap.setOnRebalance(wizards::rebalance, () -> wizards.gate().obstacle(WizardKind.REBALANCE));
    }

    /** What is done when the user opens a node. */
    void setOnOpen(Runnable open) {
        hosts.setOnOpen(open);
        topology.setOnOpen(node -> open.run());
    }

    /** What is done with a slot that holds much. */
    void setOnLargestSlot(IntConsumer open) {
        slotMap.setOnLargest(open);
    }

    TimelineView timelineView() {
        return timelineView;
    }

    /** Holds the timeline below everything else. */
    SplitPane right() {
        return right;
    }

    FuturesViewModel futures() {
        return futures;
    }

    /** Shows the content of a page at the right of the picture. */
    void setColumn(Node content) {
        column.getChildren().setAll(content);
    }

    private void enableMoves(CanvasViews views, HostsMenu menu, HostsTreeViewModel hostsModel, Locale language) {
        topology = views.topology();
        views.topology().setNodeMenu(id -> hostsModel.node(id).map(menu::of));
        views.topology().setHostMenu(name -> hostsModel.host(name).map(menu::of));
        DragViewModel drag = window.operations().drag();
        NodeMenuItems items = new NodeMenuItems(
                drag, window.moment(), window.selection(), Messages.of(OperationStrip.class, "Operation", language));
        menu.setMore(items::ofNode);
        hosts.setDrag(drag);
        views.enableMoves(drag, items);
        views.slotMap().setNodeMenu(id -> hostsModel.node(id).map(menu::of));
    }

    boolean isByShard() {
        return !topology.isMoving();
    }

    void draw() {
        canvases.forEach(FrameView::renderFrame);
        if (!window.presenting().get()) {
            sentence.refresh();
        }
        if (window.compared().get().isPresent()) {
            other.ifPresent(FrameView::renderFrame);
        }
    }

    void pulse(long elapsedWallMicros) {
        nodes.filter(centre.getItems()::contains).ifPresent(table -> {
            table.pulse(elapsedWallMicros);
            double left = 1 - table.wantedHeight() / centre.getHeight();
            double wanted = left >= LEAST_ABOVE_NODES ? left : ABOVE_SCROLLING_NODES;
            if (wanted != nodesFrom) {
                nodesFrom = wanted;
                centre.setDividerPositions(window.split("overview", wanted));
            }
        });
        window.simulating().expectFork();
        if (window.compared().get().isPresent()) {
            futures.pulse(elapsedWallMicros);
        }
    }

    void showSidePanel(boolean shown) {
        // a forecast is worth showing to a class, unless a lesson needs the room
        boolean isForClass = isWhatIf && !window.lesson().isBeside().get();
        show(upper, column, shown && (isForClass || !window.presenting().get()), "upper", SIDE_FROM);
    }

    /** Shows the last part of a split pane, where its divider was, or gives its room to the others. */
    private void show(SplitPane pane, Node part, boolean shown, String name, double otherwise) {
        if (!shown) {
            pane.getItems().remove(part);
        } else if (!pane.getItems().contains(part)) {
            pane.getItems().add(part);
            Dividers.put(pane, window.split(name, otherwise));
        }
    }

    /** The part that a page, or a choice of {@link #select}, is about. */
    Node part(String name) {
        return switch (name) {
            case "state" -> answer;
            case "topology", "beliefs" -> centrePages.canvas();
            case "slotmap", "slots", "keys", "bytes", "traffic" -> slotMap.lookup(".canvas-view");
            default -> column;
        };
    }

    /** What the centre shows, and the colours of the slots. */
    List<String> shown() {
        return List.of(centrePages.selected(), slotMap.colour());
    }

    /** Shows something else in the centre, or other colours; false if there are none of this name. */
    boolean select(String name) {
        return centrePages.select(name) || slotMap.colourBy(name);
    }

    void dispose() {
        subscriptions.forEach(Subscription::unsubscribe);
        centrePages.dispose();
        hosts.dispose();
        sentinels.dispose();
        nodes.ifPresent(NodesView::dispose);
        answer.dispose();
        totals.dispose();
    }

    private SplitPane split(String name, Orientation orientation, double otherwise, Node... parts) {
        SplitPane pane = new SplitPane(parts);
        pane.setId("split-" + name);
        pane.setOrientation(orientation);
        pane.setDividerPositions(window.split(name, otherwise));
        remember(name, pane, pane.getDividers());
        // a part that is hidden and shown again has another divider
        pane.getDividers().addListener((ListChangeListener<SplitPane.Divider>) change -> {
            while (change.next()) {
                remember(name, pane, change.getAddedSubList());
            }
        });
        return pane;
    }

    /** Where the user has dragged a divider to. It also moves when parts come and go; that does not count. */
    private void remember(String name, SplitPane pane, List<? extends SplitPane.Divider> dividers) {
        dividers.forEach(divider -> subscriptions.add(divider.positionProperty().subscribe((before, after) -> {
            if (pane.getChildrenUnmodifiable().stream()
                    .anyMatch(part -> part.getStyleClass().contains("split-pane-divider") && part.isPressed())) {
                window.rememberSplit(nameOf(pane, name), after.doubleValue());
            }
        })));
    }

    /** The centre has another divider for each part below the topology. */
    private String nameOf(SplitPane pane, String usual) {
        return pane != centre
                ? usual
                : pane.getItems().contains(sentinels)
                        ? "sentinels"
                        : isOverview ? "overview" : isAboutSlots ? "slotmap" : usual;
    }
}
