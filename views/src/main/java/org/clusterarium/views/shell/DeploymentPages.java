package org.clusterarium.views.shell;

import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.chaos.ChaosView;
import org.clusterarium.views.chaos.ChaosViewModel;
import org.clusterarium.views.commandlog.CommandLogView;
import org.clusterarium.views.commandlog.CommandLogViewModel;
import org.clusterarium.views.console.ConsoleView;
import org.clusterarium.views.control.SteadyScroll;
import org.clusterarium.views.futures.FuturesView;
import org.clusterarium.views.history.HistoryView;
import org.clusterarium.views.inspector.InspectorView;
import org.clusterarium.views.inspector.InspectorViewModel;
import org.clusterarium.views.investigate.ClientsSubject;
import org.clusterarium.views.investigate.ConfigurationSubject;
import org.clusterarium.views.investigate.InvestigationView;
import org.clusterarium.views.investigate.InvestigationViewModel;
import org.clusterarium.views.investigate.Reporter;
import org.clusterarium.views.investigate.SlowLogSubject;
import org.clusterarium.views.investigate.Subject;
import org.clusterarium.views.key.KeyDetailsViewModel;
import org.clusterarium.views.key.KeysView;
import org.clusterarium.views.keyspace.HotKeysViewModel;
import org.clusterarium.views.keyspace.KeySpaceView;
import org.clusterarium.views.keyspace.RowDetails;
import org.clusterarium.views.lesson.ExperimentView;
import org.clusterarium.views.metrics.MetricsView;
import org.clusterarium.views.metrics.MetricsViewModel;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.shell.DeploymentPage.Content;
import org.clusterarium.views.shell.DeploymentPage.Context;
import org.clusterarium.views.shell.DeploymentPage.Of;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.clusterarium.views.timeline.EventsView;
import org.clusterarium.views.timeline.EventsViewModel;
import org.clusterarium.views.timeline.MarkWords;
import org.clusterarium.views.timeline.TimelineView;
import org.clusterarium.views.whatif.WhatIfView;
import org.clusterarium.views.wizard.connect.ConnectionStateView;
import org.clusterarium.views.wizard.connect.ConnectionStateViewModel;
import org.clusterarium.views.words.Messages;

/** The pages about a deployment, in the order of their tabs. */
final class DeploymentPages {
    static final List<DeploymentPage> ALL = List.of(
            new DeploymentPage("state", Place.BESIDE_PICTURE, Of.ALL, DeploymentPages::state),
            new DeploymentPage("chaos", Place.BESIDE_PICTURE, Of.LABS, DeploymentPages::chaos),
            new DeploymentPage("whatif", Place.BESIDE_PICTURE, Of.ALL, DeploymentPages::whatIf),
            new DeploymentPage("slotmap", Place.BESIDE_PICTURE, Of.CLUSTERS, DeploymentPages::details),
            new DeploymentPage("experiment", Place.BESIDE_PICTURE, Of.LABS, DeploymentPages::experiment),
            new DeploymentPage("futures", Place.BESIDE_PICTURE, Of.SIMULATIONS, DeploymentPages::futures),
            new DeploymentPage("events", Place.WHOLE, Of.ALL, DeploymentPages::events),
            new DeploymentPage("charts", Place.WHOLE, Of.UNRECORDED, DeploymentPages::charts),
            new DeploymentPage("history", Place.WHOLE, Of.RECORDED, DeploymentPages::history),
            new DeploymentPage("slowlog", Place.WHOLE, Of.SERVERS, DeploymentPages::slowLog),
            new DeploymentPage("clients", Place.WHOLE, Of.SERVERS, DeploymentPages::clients),
            new DeploymentPage(
                    "latency",
                    Place.WHOLE,
                    Of.SERVERS,
                    of -> investigation(of, "latency", nodes -> new Reporter(of.language()).latency(nodes))),
            new DeploymentPage("configuration", Place.WHOLE, Of.SERVERS, DeploymentPages::configuration),
            new DeploymentPage("keysearch", Place.WHOLE, Of.SERVERS, DeploymentPages::keys),
            new DeploymentPage("keyspace", Place.WHOLE, Of.SERVERS, DeploymentPages::keySpace),
            new DeploymentPage("console", Place.WHOLE, Of.SERVERS, DeploymentPages::console),
            new DeploymentPage("connection", Place.WHOLE, Of.SERVERS, DeploymentPages::connection));

    private DeploymentPages() {}

    /** Those that have something to say about the deployment that is shown. */
    static List<DeploymentPage> of(MomentViewModel moment) {
        Optional<Deployment> shown = moment.deployment().get();
        Set<Of> kinds =
                EnumSet.of(Of.ALL, shown.flatMap(Deployment::history).isPresent() ? Of.RECORDED : Of.UNRECORDED);
        if (shown.flatMap(Deployment::lab).isPresent()) {
            kinds.add(Of.LABS);
        }
        if (moment.snapshot().get().topology().has(Capability.SLOTS)) {
            kinds.add(Of.CLUSTERS);
        }
        if (moment.clock().isPresent()) {
            kinds.add(Of.SIMULATIONS);
        } else if (shown.flatMap(Deployment::operations).isPresent()) {
            kinds.add(Of.SERVERS);
        }
        return ALL.stream().filter(page -> kinds.contains(page.of())).toList();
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
                new InvestigationViewModel(of.window().moment(), of.window().windowThread(), subject::ask),
                of.language(),
                id,
                of.window().saveTable()::get);
        return new Content(view, view::pulse, view::dispose);
    }

    /** It describes the key of the chosen row, which need not be the one on the page of keys. */
    private static Content slowLog(Context of) {
        KeyDetailsViewModel key = of.window().keys().newDetails();
        Content page = investigation(of, "slowlog", new SlowLogSubject(of.language(), now(of), key));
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
                        window.moment(),
                        (worked, outcome) -> window.onWindowThread(() -> window.tell(
                                new Notice(worked ? Notice.Severity.INFO : Notice.Severity.WARNING, outcome)))));
    }

    private static Content configuration(Context of) {
        WindowViewModel window = of.window();
        return investigation(
                of,
                "configuration",
                new ConfigurationSubject(
                        of.language(),
                        (option, value, nodes, rewrite, problem) -> window.moment()
                                .deployment()
                                .get()
                                .flatMap(Deployment::operations)
                                .ifPresent(port -> port.configure(option, value, nodes)
                                        .whenComplete((plan, failure) -> window.onWindowThread(() -> {
                                            problem.accept(failure == null ? "" : Failures.message(failure));
                                            if (failure == null) {
                                                window.staged().stage(rewrite ? plan : plan.withoutRewrite());
                                            }
                                        })))));
    }

    private static Content keySpace(Context of) {
        WindowViewModel window = of.window();
        HotKeysViewModel hotKeys =
                new HotKeysViewModel(window.moment(), window.windowThread(), new Reporter(of.language())::hotKeys);
        KeyDetailsViewModel key = window.keys().newDetails();
        KeySpaceView view = new KeySpaceView(
                window.keySpace(),
                hotKeys,
                of.language(),
                window.files(FileAction.OPEN_KEYS)::get,
                new RowDetails(key, new SlotMover(window, of.language())::about, of.language()));
        return new Content(view, elapsed -> view.pulse(), () -> {
            view.dispose();
            hotKeys.dispose();
        });
    }

    private static Content state(Context of) {
        StateColumn view = new StateColumn(of);
        return new Content(view, view::pulse, view::dispose);
    }

    private static Content chaos(Context of) {
        ChaosView view = new ChaosView(
                new ChaosViewModel(of.window().moment(), of.lab(), of.language()), of.texts(ChaosView.class, "Chaos"));
        view.setOnFork(of.window().simulating()::fork);
        return new Content(scrolling(view), elapsed -> {}, view::dispose);
    }

    private static Content details(Context of) {
        Messages texts = of.texts(InspectorView.class, "Inspector");
        InspectorView view = new InspectorView(
                new InspectorViewModel(of.window().moment(), of.window().selection(), texts), texts);
        return new Content(view, elapsed -> {}, view::dispose);
    }

    private static Content whatIf(Context of) {
        SimulatingViewModel.WhatIf model = of.window().simulating().whatIf(of.language());
        WhatIfView view = new WhatIfView(model.losses(), model.durations(), of.texts(WhatIfView.class, "WhatIf"));
        // the letters of a presentation are larger, and push the forecast out of sight
        Subscription presented =
                of.window().presenting().subscribe(any -> of.window().onWindowThread(view::revealForecast));
        return new Content(SteadyScroll.of(scrolling(view)), view::pulse, presented.and(view::dispose)::unsubscribe);
    }

    private static Content events(Context of) {
        Messages texts = of.texts(TimelineView.class, "Timeline");
        EventsView view = new EventsView(new EventsViewModel(of.window().moment(), new MarkWords(texts)), texts);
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

    private static Content futures(Context of) {
        FuturesView view = new FuturesView(
                of.futures(),
                of.texts(FuturesView.class, "Futures"),
                of.window()::watch,
                of.window().simulating()::fork);
        return new Content(scrolling(view), view::pulse, view::dispose);
    }

    private static Content experiment(Context of) {
        ExperimentView view = new ExperimentView(
                of.window().experiment(),
                of.texts(ExperimentView.class, "Lesson"),
                of.window().files(FileAction.OPEN_EXPERIMENT).get(),
                of.window().files(FileAction.SAVE_EXPERIMENT).get());
        return new Content(view, elapsed -> {}, view::dispose);
    }

    private static Content keys(Context of) {
        KeysView view = new KeysView(
                of.window().keys(),
                of.language(),
                () -> of.window().saveTable().get().map(saver -> saver::save));
        return new Content(view, elapsed -> {}, view::dispose);
    }

    private static Content console(Context of) {
        ConsoleView view = new ConsoleView(of.window().console(), of.language());
        return new Content(view, view::pulse, view::dispose);
    }

    /** How the servers are reached, and what was sent to them. */
    private static Content connection(Context of) {
        Messages texts = of.texts(ConnectionStateView.class, "Connect");
        ConnectionStateView state = new ConnectionStateView(
                new ConnectionStateViewModel(of.window().moment(), texts, ZoneId.systemDefault()), texts);
        CommandLogView commands = new CommandLogView(
                new CommandLogViewModel(of.window().moment()), of.texts(CommandLogView.class, "CommandLog"));
        commands.getStyleClass().add("panel");
        VBox.setVgrow(commands, Priority.ALWAYS);
        VBox both = new VBox(state, commands);
        both.getStyleClass().add("state-column");
        return new Content(scrolling(both), commands::pulse, () -> {
            state.dispose();
            commands.dispose();
        });
    }

    /** As high as its place, or scrolled where the place is lower than the content can be. */
    static ScrollPane scrolling(Region content) {
        ScrollPane pane = new ScrollPane(new Sheet(content));
        pane.getStyleClass().add("bare-scroll");
        pane.setFitToWidth(true);
        pane.setFitToHeight(true);
        pane.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        return pane;
    }

    /** A scroll pane asks for the least height without a width, and text that is wrapped would then count as one line and be cut off. */
    private static final class Sheet extends StackPane {
        Sheet(Region content) {
            super(content);
        }

        @Override
        protected double computeMinHeight(double width) {
            return super.computeMinHeight(width < 0 && getWidth() > 0 ? getWidth() : width);
        }
    }
}
