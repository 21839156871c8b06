package org.clusterarium.views.shell;

import java.time.ZoneId;
import java.util.Set;
import javafx.beans.property.ObjectProperty;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.views.chaos.ChaosView;
import org.clusterarium.views.chaos.ChaosViewModel;
import org.clusterarium.views.chaos.EvictionView;
import org.clusterarium.views.chaos.EvictionViewModel;
import org.clusterarium.views.chaos.ReportView;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.SteadyScroll;
import org.clusterarium.views.futures.FuturesView;
import org.clusterarium.views.gossip.BeliefsView;
import org.clusterarium.views.gossip.BeliefsViewModel;
import org.clusterarium.views.lesson.ExperimentView;
import org.clusterarium.views.nodes.NodesView;
import org.clusterarium.views.nodes.NodesViewModel;
import org.clusterarium.views.nodes.TotalsView;
import org.clusterarium.views.sentinel.SentinelView;
import org.clusterarium.views.sentinel.SentinelViewModel;
import org.clusterarium.views.shell.DeploymentPage.Content;
import org.clusterarium.views.shell.DeploymentPage.Context;
import org.clusterarium.views.whatif.WhatIfView;
import org.clusterarium.views.words.Messages;

/** Makes the pages of the tab Live: those of the column, and the tables. */
final class LivePages {

    /** With less room than this below the chaos panel, the whole page scrolls instead of the story alone; in em. */
    private static final double STORY_EM = 11;

    private LivePages() {}

    /** The chaos panel above the story.  */
    static Content chaos(Context context) {
        WindowViewModel window = context.window();
        Messages texts = context.texts(ChaosView.class, "Chaos");
        ChaosViewModel model = new ChaosViewModel(window.moment(), context.lab(), context.language());
        ChaosView panel = new ChaosView(model, texts);
        panel.setOnFork(window.simulating()::fork);

        ReportView story = new ReportView(window.moment(), texts, texts.get("story.none"));

        VBox.setVgrow(story, Priority.ALWAYS);
        ScrollPane page = DeploymentPages.scrolling(Parts.column("state-column", panel, story));

        Subscription updates = Subscription.combine(
                model.report().subscribe(story::show),
                window.moment()
                        .snapshot()
                        .map(ChaosViewModel::hintKey)
                        .subscribe(key -> story.setPlaceholder(texts.get(key))),
                window.navigation().chaos().subscribe(isOpen -> Parts.show(panel, isOpen)),
                Changes.follow(
                        () -> story.setWhole(panel.isVisible()
                                && page.getHeight() - panel.getHeight()
                                        < STORY_EM * window.appearance().em()),
                        page.heightProperty(),
                        panel.heightProperty(),
                        panel.visibleProperty()),
                panel::dispose);
        return new Content(page, elapsed -> {}, updates::unsubscribe);
    }

    /** The chaos panel of a deployment on Kubernetes, above the story. */
    static Content pods(Context context) {
        WindowViewModel window = context.window();
        Messages texts = context.texts(ChaosView.class, "Chaos");
        EvictionViewModel eviction = new EvictionViewModel(window.moment(), window.windowThread(), texts);
        ChaosViewModel events = new ChaosViewModel(window.moment(), context.lab(), context.language());
        ReportView story = new ReportView(window.moment(), texts, texts.get("story.none.remote"));
        story.setWhole(true);
        Subscription updates =
                Subscription.combine(events.report().subscribe(story::show), events::dispose, eviction::dispose);
        return new Content(
                DeploymentPages.scrolling(Parts.column("state-column", new EvictionView(eviction, texts), story)),
                _ -> eviction.refresh(),
                updates::unsubscribe);
    }

    static Content state(Context context) {
        StateColumn view = new StateColumn(context);
        return new Content(view.page(), view::pulse, view::dispose);
    }

    static Content whatIf(Context context) {
        SimulatingViewModel.WhatIf model = context.window().simulating().whatIf(context.language());
        WhatIfView view = new WhatIfView(model.losses(), model.durations(), context.texts(WhatIfView.class, "WhatIf"));
        // scroll to the forecast when presentation mode changes: its larger font pushes the forecast out of sight
        Subscription presented = context.window()
                .appearance()
                .presenting()
                .subscribe(any -> context.window().onWindowThread(view::revealForecast));
        ScrollPane page = SteadyScroll.of(DeploymentPages.scrolling(view));
        ObjectProperty<Set<String>> marked = context.window().selection().whatIfHosts();
        Subscription marks = Changes.follow(
                () -> marked.set(
                        page.getScene() == null ? Set.of() : model.losses().chosenHosts()),
                model.losses().choices(),
                page.sceneProperty());
        return new Content(
                page,
                view::pulse,
                Subscription.combine(presented, marks, () -> marked.set(Set.of()), view::dispose)::unsubscribe);
    }

    static Content experiment(Context context) {
        ExperimentView view = new ExperimentView(
                context.window().experiment(),
                context.texts(ExperimentView.class, "Lesson"),
                context.window().files(FileAction.OPEN_EXPERIMENT).get(),
                context.window().files(FileAction.SAVE_EXPERIMENT).get(),
                context.window().files(FileAction.SAVE_LESSON).get());
        return new Content(DeploymentPages.scrolling(view), elapsed -> {}, view::dispose);
    }

    static Content futures(Context context) {
        FuturesView view = new FuturesView(
                context.futures(),
                context.texts(FuturesView.class, "Futures"),
                context.window()::watch,
                context.window().simulating()::fork);
        return new Content(DeploymentPages.scrolling(view), view::pulse, view::dispose);
    }

    static Content nodes(Context context) {
        WindowViewModel window = context.window();
        Messages texts = context.texts(NodesView.class, "Nodes");
        NodesView table =
                new NodesView(new NodesViewModel(window.moment(), window.answers()), window.selection(), texts);
        table.setMemoryLimits(window.health()::maxMemoryBytes);
        TotalsView totals = new TotalsView(window.moment(), texts);
        VBox.setVgrow(table, Priority.ALWAYS);
        return new Content(Parts.column("state-column", totals, table), table::pulse, () -> {
            table.dispose();
            totals.dispose();
        });
    }

    static Content beliefs(Context context) {
        BeliefsViewModel model =
                new BeliefsViewModel(context.window().moment(), context.window().selection());
        return new Content(new BeliefsView(model, context.language()), elapsed -> {}, () -> {});
    }

    static Content sentinels(Context context) {
        WindowViewModel window = context.window();
        Messages texts = context.texts(SentinelView.class, "Sentinel");
        SentinelViewModel model =
                new SentinelViewModel(window.moment(), texts, ZoneId.systemDefault(), window.windowThread());
        model.stageIn(window.staged());
        SentinelView view = new SentinelView(model, texts);
        return new Content(view, elapsed -> {}, view::dispose);
    }
}
