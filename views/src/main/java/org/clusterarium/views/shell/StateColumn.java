package org.clusterarium.views.shell;

import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.chaos.ChaosView;
import org.clusterarium.views.chaos.ChaosViewModel;
import org.clusterarium.views.chaos.ReportView;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.doctor.DoctorView;
import org.clusterarium.views.doctor.DoctorViewModel;
import org.clusterarium.views.doctor.HealthViewModel;
import org.clusterarium.views.whatif.NextFailureView;
import org.clusterarium.views.whatif.WhatIfView;
import org.clusterarium.views.words.Messages;

/** The side column's state page: the findings, the story of recent events, and the effect of the next host failure. They scroll together. */
final class StateColumn extends VBox {
    private static final int MAX_HOSTS = 100;
    private final WindowViewModel window;
    private final ScrollPane page = DeploymentPages.scrolling(this);
    private final DoctorView findings;
    private final NextFailureView next;
    private final HealthViewModel health;
    private final ChaosViewModel events;
    private final Subscription updates;

    StateColumn(DeploymentPage.Context context) {
        window = context.window();
        Messages texts = context.texts(DoctorView.class, "Doctor");
        DoctorViewModel doctor = new DoctorViewModel(window.health(), window.moment(), texts, ZoneId.systemDefault());
        health = window.health();
        doctor.setOnPlan(window.staged()::stage);
        findings = new DoctorView(doctor, window.selection(), texts);
        events = new ChaosViewModel(window.moment(), context.lab(), context.language());
        Messages storyTexts = context.texts(ChaosView.class, "Chaos");
        ReportView story = new ReportView(window.moment(), storyTexts, storyTexts.get("story.none.remote"));
        next = new NextFailureView(
                window.simulating().whatIf(context.language()).losses(), context.texts(WhatIfView.class, "WhatIf"));
        story.setWhole(true);
        getStyleClass().add("state-column");
        setMinWidth(0);
        Runnable arrange = () -> arrange(story);
        updates = Subscription.combine(
                Changes.follow(arrange, window.moment().deployment()),
                events.report().map(report -> report.story().isEmpty()).subscribe(isEmpty -> arrange.run()),
                // the worst finding comes first, and a new state must bring it into view
                health.verdict()
                        .map(verdict -> verdict.map(one -> one.health().state()))
                        .subscribe(state -> page.setVvalue(0)),
                events.report().subscribe(story::show));
    }

    /** Users open a recording to read its story. In an incident, the story follows the worst finding. Labs tell it on the chaos page. */
    private void arrange(ReportView story) {
        boolean isRecording = window.moment().isRecording();
        boolean isIncident = !isRecording
                && !events.report().get().story().isEmpty()
                && window.moment().deployment().get().flatMap(Deployment::lab).isEmpty();
        findings.setInset(Optional.<Node>of(story).filter(any -> isIncident));
        getChildren()
                .setAll(
                        isIncident
                                ? List.of(findings, next)
                                : isRecording ? List.of(story, findings, next) : List.of(findings, story, next));
    }

    ScrollPane page() {
        return page;
    }

    void pulse(long elapsedWallMicros) {
        findings.pulse();
        // hide the forecast in labs, where a class should guess first, and with many hosts, where it is too slow
        boolean showsNextFailure =
                window.moment().deployment().get().flatMap(Deployment::lab).isEmpty()
                        && window.moment().snapshot().get().hosts().size() <= MAX_HOSTS
                        && !window.health().isSilent();
        // hide it for a managed service too: the forecast does not know how the provider fails over
        Parts.show(
                next,
                showsNextFailure
                        && health.verdict()
                                .get()
                                .filter(verdict -> verdict.health().isFailoverUnproven())
                                .isEmpty());
        if (showsNextFailure) {
            next.pulse(elapsedWallMicros);
        }
    }

    void dispose() {
        updates.unsubscribe();
        findings.dispose();
        next.dispose();
        events.dispose();
    }
}
