package org.clusterarium.views.shell;

import java.time.ZoneId;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.views.chaos.ChaosView;
import org.clusterarium.views.chaos.ChaosViewModel;
import org.clusterarium.views.chaos.ReportView;
import org.clusterarium.views.control.DetailsScroll;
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
    private LivePages() {}

    /** The chaos panel above the story. Where both do not fit, the panel is scrolled. */
    static Content chaos(Context of) {
        WindowViewModel window = of.window();
        Messages texts = of.texts(ChaosView.class, "Chaos");
        ChaosViewModel model = new ChaosViewModel(window.moment(), of.lab(), of.language());
        ChaosView panel = new ChaosView(model, texts);
        panel.setOnFork(window.simulating()::fork);
        DetailsScroll faults = new DetailsScroll(panel);
        ReportView story = new ReportView(window.moment(), texts, texts.get("story.none"));
        story.setPrefHeight(0);
        VBox.setVgrow(story, Priority.ALWAYS);
        Subscription updates = Subscription.combine(
                model.report().subscribe(story::show),
                window.navigation().chaos().subscribe(isOpen -> Parts.show(faults, isOpen)),
                panel::dispose);
        return new Content(
                DeploymentPages.scrolling(Parts.column("state-column", faults, story)),
                elapsed -> {},
                updates::unsubscribe);
    }

    static Content state(Context of) {
        StateColumn view = new StateColumn(of);
        return new Content(DeploymentPages.scrolling(view), view::pulse, view::dispose);
    }

    static Content whatIf(Context of) {
        SimulatingViewModel.WhatIf model = of.window().simulating().whatIf(of.language());
        WhatIfView view = new WhatIfView(model.losses(), model.durations(), of.texts(WhatIfView.class, "WhatIf"));
        // the letters of a presentation are larger, and push the forecast out of sight
        Subscription presented =
                of.window().presenting().subscribe(any -> of.window().onWindowThread(view::revealForecast));
        return new Content(
                SteadyScroll.of(DeploymentPages.scrolling(view)),
                view::pulse,
                presented.and(view::dispose)::unsubscribe);
    }

    static Content experiment(Context of) {
        ExperimentView view = new ExperimentView(
                of.window().experiment(),
                of.texts(ExperimentView.class, "Lesson"),
                of.window().files(FileAction.OPEN_EXPERIMENT).get(),
                of.window().files(FileAction.SAVE_EXPERIMENT).get());
        return new Content(DeploymentPages.scrolling(view), elapsed -> {}, view::dispose);
    }

    static Content futures(Context of) {
        FuturesView view = new FuturesView(
                of.futures(),
                of.texts(FuturesView.class, "Futures"),
                of.window()::watch,
                of.window().simulating()::fork);
        return new Content(DeploymentPages.scrolling(view), view::pulse, view::dispose);
    }

    static Content nodes(Context of) {
        WindowViewModel window = of.window();
        Messages texts = of.texts(NodesView.class, "Nodes");
        NodesView table =
                new NodesView(new NodesViewModel(window.moment(), window.answers()), window.selection(), texts);
        TotalsView totals = new TotalsView(window.moment(), texts);
        VBox.setVgrow(table, Priority.ALWAYS);
        return new Content(Parts.column("state-column", totals, table), table::pulse, () -> {
            table.dispose();
            totals.dispose();
        });
    }

    static Content beliefs(Context of) {
        BeliefsViewModel model =
                new BeliefsViewModel(of.window().moment(), of.window().selection());
        return new Content(new BeliefsView(model, of.language()), elapsed -> {}, () -> {});
    }

    static Content sentinels(Context of) {
        WindowViewModel window = of.window();
        Messages texts = of.texts(SentinelView.class, "Sentinel");
        SentinelViewModel model =
                new SentinelViewModel(window.moment(), texts, ZoneId.systemDefault(), window.windowThread());
        model.setOnPlan(window.staged()::stage);
        SentinelView view = new SentinelView(model, texts);
        return new Content(view, elapsed -> {}, view::dispose);
    }
}
