package org.clusterarium.views.shell;

import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.commandlog.CommandLogView;
import org.clusterarium.views.commandlog.CommandLogViewModel;
import org.clusterarium.views.console.ConsoleView;
import org.clusterarium.views.history.HistoryView;
import org.clusterarium.views.investigate.ClientsSubject;
import org.clusterarium.views.investigate.ConfigurationSubject;
import org.clusterarium.views.investigate.InvestigationView;
import org.clusterarium.views.investigate.InvestigationViewModel;
import org.clusterarium.views.investigate.Reporter;
import org.clusterarium.views.investigate.SlowLogSubject;
import org.clusterarium.views.investigate.Subject;
import org.clusterarium.views.key.KeyDetailsViewModel;
import org.clusterarium.views.key.KeysView;
import org.clusterarium.views.keyspace.HotKeysView;
import org.clusterarium.views.keyspace.HotKeysViewModel;
import org.clusterarium.views.keyspace.KeySpaceView;
import org.clusterarium.views.keyspace.RowDetails;
import org.clusterarium.views.metrics.MetricsView;
import org.clusterarium.views.metrics.MetricsViewModel;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.shell.DeploymentPage.Content;
import org.clusterarium.views.shell.DeploymentPage.Context;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.clusterarium.views.shell.DeploymentPage.Scope;
import org.clusterarium.views.timeline.EventsView;
import org.clusterarium.views.timeline.EventsViewModel;
import org.clusterarium.views.timeline.MarkWords;
import org.clusterarium.views.timeline.TimelineView;
import org.clusterarium.views.wizard.connect.ConnectionStateView;
import org.clusterarium.views.wizard.connect.ConnectionStateViewModel;
import org.clusterarium.views.words.Messages;

/** The pages about a deployment, in the order of their switches. */
final class DeploymentPages {
    static final List<DeploymentPage> ALL = List.of(
            new DeploymentPage("chaos", Place.LIVE, Scope.LABS, LivePages::chaos),
            new DeploymentPage("state", Place.LIVE, Scope.ALL, LivePages::state),
            new DeploymentPage("whatif", Place.LIVE, Scope.ALL, LivePages::whatIf),
            new DeploymentPage("pods", Place.LIVE, Scope.PODS, LivePages::pods),
            new DeploymentPage("experiment", Place.LIVE, Scope.LABS, LivePages::experiment),
            new DeploymentPage("futures", Place.LIVE, Scope.SIMULATIONS, LivePages::futures),
            new DeploymentPage("nodes", Place.TABLES, Scope.ALL, LivePages::nodes),
            new DeploymentPage("beliefs", Place.TABLES, Scope.CLUSTERS, LivePages::beliefs),
            new DeploymentPage("sentinels", Place.TABLES, Scope.SENTINELS, LivePages::sentinels),
            new DeploymentPage("charts", Place.PERFORMANCE, Scope.ALL, DeploymentPages::charts),
            new DeploymentPage("slowlog", Place.PERFORMANCE, Scope.SERVERS, DeploymentPages::slowLog),
            new DeploymentPage("latency", Place.PERFORMANCE, Scope.SERVERS, DeploymentPages::latency),
            new DeploymentPage("clients", Place.PERFORMANCE, Scope.SERVERS, DeploymentPages::clients),
            new DeploymentPage("hotkeys", Place.PERFORMANCE, Scope.SERVERS, DeploymentPages::hotKeys),
            new DeploymentPage("keysearch", Place.DATA, Scope.SERVERS, DeploymentPages::keys),
            new DeploymentPage("keyspace", Place.DATA, Scope.SERVERS, DeploymentPages::keySpace),
            new DeploymentPage("history", Place.HISTORY, Scope.RECORDED, DeploymentPages::history),
            new DeploymentPage("events", Place.HISTORY, Scope.ALL, DeploymentPages::events),
            new DeploymentPage("commands", Place.HISTORY, Scope.SERVERS, DeploymentPages::commands),
            new DeploymentPage("configuration", Place.CONFIGURATION, Scope.SERVERS, DeploymentPages::configuration),
            new DeploymentPage("connection", Place.CONFIGURATION, Scope.SERVERS, DeploymentPages::connection),
            new DeploymentPage("console", Place.DRAWER, Scope.SERVERS, DeploymentPages::console));

    private DeploymentPages() {}

    /** The pages that apply to the shown deployment. */
    static List<DeploymentPage> of(MomentViewModel moment) {
        Optional<Deployment> shown = moment.deployment().get();
        Set<Scope> kinds = EnumSet.of(Scope.ALL);
        if (shown.flatMap(Deployment::history).isPresent()) {
            kinds.add(Scope.RECORDED);
        }
        if (!moment.snapshot().get().sentinels().isEmpty()) {
            kinds.add(Scope.SENTINELS);
        }
        if (shown.flatMap(Deployment::lab).isPresent()) {
            kinds.add(Scope.LABS);
        }
        if (shown.flatMap(Deployment::remote)
                .flatMap(RemoteConnection::podAccess)
                .isPresent()) {
            kinds.add(Scope.PODS);
        }
        if (moment.snapshot().get().topology().has(Capability.BUS)) {
            kinds.add(Scope.CLUSTERS);
        }
        if (moment.clock().isPresent()) {
            kinds.add(Scope.SIMULATIONS);
        } else if (shown.flatMap(Deployment::inspection).isPresent()) {
            kinds.add(Scope.SERVERS);
        }
        return ALL.stream().filter(page -> kinds.contains(page.scope())).toList();
    }

    private static LongSupplier now(Context of) {
        return () -> of.window()
                .moment()
                .deployment()
                .get()
                .map(Deployment::nowMicros)
                .orElse(0L);
    }

    private static Content investigation(Context of, String id, Subject subject) {
        InvestigationView view = new InvestigationView(
                subject,
                new InvestigationViewModel(of.window().moment(), of.window().windowThread(), subject::query),
                of.language(),
                of.window().names(),
                id,
                of.window().saveTable()::get);
        view.filter().bindBidirectional(of.window().navigation().filter(id));
        return new Content(view, view::pulse, view::dispose);
    }

    /** The slow log page. It has its own key details, because the selected row's key may differ from the one on the keys page. */
    private static Content slowLog(Context of) {
        KeyDetailsViewModel key = of.window().keys().newDetails();
        Content page = investigation(
                of, "slowlog", new SlowLogSubject(of.language(), of.window().names(), now(of), key));
        return new Content(page.view(), page.pulse(), () -> {
            page.dispose().run();
            key.dispose();
        });
    }

    private static Content clients(Context of) {
        WindowViewModel window = of.window();
        return investigation(
                of,
                "clients",
                new ClientsSubject(
                        of.language(),
                        window.names(),
                        window.moment(),
                        (worked, outcome) -> window.onWindowThread(() -> window.showNotice(
                                new Notice(worked ? Notice.Severity.INFO : Notice.Severity.WARNING, outcome)))));
    }

    private static Content configuration(Context of) {
        WindowViewModel window = of.window();
        return investigation(
                of,
                "configuration",
                new ConfigurationSubject(
                        of.language(),
                        window.names(),
                        (option, value, nodes, rewrite, problem) -> window.moment()
                                .deployment()
                                .get()
                                .flatMap(Deployment::inspection)
                                .ifPresent(port -> port.configure(option, value, nodes)
                                        .whenComplete((plan, failure) -> window.onWindowThread(() -> {
                                            problem.accept(failure == null ? "" : Failures.message(failure));
                                            if (failure == null) {
                                                window.staged().stage(rewrite ? plan : plan.withoutRewrite());
                                            }
                                        })))));
    }

    private static Content latency(Context of) {
        return investigation(
                of, "latency", nodes -> new Reporter(of.language(), of.window().names()).latency(nodes));
    }

    private static Content hotKeys(Context of) {
        WindowViewModel window = of.window();
        HotKeysViewModel model = new HotKeysViewModel(
                window.moment(),
                window.windowThread(),
                new Reporter(of.language(), of.window().names())::hotKeys);
        HotKeysView view = new HotKeysView(model, of.language(), rowDetails(of));
        return new Content(view, elapsed -> view.pulse(), view::dispose);
    }

    private static Content keySpace(Context of) {
        WindowViewModel window = of.window();
        KeySpaceView view = new KeySpaceView(
                window.keySpace(), of.language(), window.files(FileAction.OPEN_KEYS)::get, rowDetails(of));
        return new Content(view, elapsed -> view.pulse(), view::dispose);
    }

    private static RowDetails rowDetails(Context of) {
        return new RowDetails(
                of.window().keys().newDetails(), new SlotMover(of.window(), of.language())::buttonsFor, of.language());
    }

    private static Content events(Context of) {
        Messages texts = of.texts(TimelineView.class, "Timeline");
        EventsView view = new EventsView(
                new EventsViewModel(of.window().moment(), new MarkWords(texts)),
                texts,
                () -> of.window().navigation().show("topology"));
        return new Content(view, view::pulse, view::dispose);
    }

    private static Content charts(Context of) {
        MetricsView view = lastMinute(of);
        return new Content(view, view::pulse, view::dispose);
    }

    private static MetricsView lastMinute(Context of) {
        return new MetricsView(new MetricsViewModel(of.window().moment()), of.texts(MetricsView.class, "Metrics"));
    }

    private static Content history(Context of) {
        HistoryView view =
                new HistoryView(of.window().history(), of.window().travel(), () -> lastMinute(of), of.language());
        return new Content(scrolling(view), view::pulse, view::dispose);
    }

    private static Content keys(Context of) {
        KeysView view = new KeysView(
                of.window().keys(),
                of.language(),
                () -> of.window().saveTable().get().map(saver -> saver::save));
        return new Content(view, elapsed -> view.pulse(), view::dispose);
    }

    private static Content console(Context of) {
        ConsoleView view = new ConsoleView(of.window().console(), of.language());
        return new Content(view, view::pulse, view::dispose);
    }

    private static Content connection(Context of) {
        Messages texts = of.texts(ConnectionStateView.class, "Connect");
        ConnectionStateView view = new ConnectionStateView(
                new ConnectionStateViewModel(of.window().moment(), texts, ZoneId.systemDefault()), texts);
        return new Content(scrolling(view), elapsed -> {}, view::dispose);
    }

    private static Content commands(Context of) {
        CommandLogView view = new CommandLogView(
                new CommandLogViewModel(of.window().moment()), of.texts(CommandLogView.class, "CommandLog"));
        view.getStyleClass().add("panel");
        return new Content(view, view::pulse, view::dispose);
    }

    /** Wraps content in a scroll pane. The content fills the available height, and scrolls if its minimum height is larger. */
    static ScrollPane scrolling(Region content) {
        ScrollPane pane = new ScrollPane(new Sheet(content));
        pane.getStyleClass().add("bare-scroll");
        pane.setFitToWidth(true);
        pane.setFitToHeight(true);
        pane.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        return pane;
    }

    /** Computes the minimum height at the current width. A scroll pane passes no width, so wrapped text would count as one line and be cut off. */
    private static final class Sheet extends StackPane {
        Sheet(Region content) {
            super(content);
            setMinWidth(0);
        }

        @Override
        protected double computeMinHeight(double width) {
            return super.computeMinHeight(width < 0 && getWidth() > 0 ? getWidth() : width);
        }
    }
}
