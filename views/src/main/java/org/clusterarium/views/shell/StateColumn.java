package org.clusterarium.views.shell;

import java.time.ZoneId;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.chaos.ChaosView;
import org.clusterarium.views.chaos.ChaosViewModel;
import org.clusterarium.views.chaos.ReportView;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.doctor.DoctorView;
import org.clusterarium.views.doctor.DoctorViewModel;
import org.clusterarium.views.inspector.InspectorView;
import org.clusterarium.views.inspector.InspectorViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.whatif.NextFailureView;
import org.clusterarium.views.whatif.WhatIfView;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** What is wrong and what happened; in its place the details of the node or slot that the user has chosen. */
final class StateColumn extends StackPane {
    private static final int MOST_HOSTS = 100;

    private final WindowViewModel window;
    private final DoctorView findings;
    private final NextFailureView next;
    private final ChaosViewModel events;
    private final InspectorView inspector;
    private final Subscription updates;

    StateColumn(DeploymentPage.Context of) {
        window = of.window();
        Messages texts = of.texts(DoctorView.class, "Doctor");
        DoctorViewModel doctor = new DoctorViewModel(window.health(), window.moment(), texts, ZoneId.systemDefault());
        doctor.setOnPlan(window.staged()::stage);
        findings = new DoctorView(doctor, window.selection(), texts);
        events = new ChaosViewModel(window.moment(), of.lab(), of.language());
        Messages storyTexts = of.texts(ChaosView.class, "Chaos");
        ReportView story = new ReportView(storyTexts);
        story.setPlaceholder(storyTexts.get("story.none.remote"));
        VBox.setVgrow(story, Priority.ALWAYS);
        next = new NextFailureView(
                window.simulating().whatIf(of.language()).losses(), of.texts(WhatIfView.class, "WhatIf"));
        VBox both = new VBox(next, findings, story);
        both.getStyleClass().add("state-column");
        ScrollPane overview = DeploymentPages.scrolling(both);
        Messages inspectorTexts = of.texts(InspectorView.class, "Inspector");
        InspectorViewModel details = new InspectorViewModel(window.moment(), window.selection(), inspectorTexts);
        inspector = new InspectorView(details, inspectorTexts);
        VBox.setVgrow(inspector, Priority.ALWAYS);
        Button back = new Button(inspectorTexts.get("back"), new FontIcon("mdi2a-arrow-left"));
        back.setId("state-back");
        back.getStyleClass().addAll("flat", "compact");
        Hint.explain(back, inspectorTexts.get("back.help"));
        back.setOnAction(event -> clear(window.selection()));
        VBox chosen = new VBox(back, inspector);
        getChildren().setAll(overview, chosen);
        Runnable choose = () -> {
            boolean isAnyChosen =
                    details.node().get().isPresent() || details.slot().get().isPresent();
            chosen.setVisible(isAnyChosen);
            overview.setVisible(!isAnyChosen);
        };
        updates = Subscription.combine(
                // a recording is opened for its story
                window.moment().deployment().subscribe(shown -> {
                    if (window.moment().isRecording()) {
                        story.toBack();
                    } else {
                        story.toFront();
                    }
                }),
                events.report().subscribe(story::show),
                details.node().subscribe(node -> choose.run()),
                details.slot().subscribe(slot -> choose.run()));
    }

    private static void clear(SelectionViewModel selection) {
        selection.node().set(Optional.empty());
        selection.host().set(Optional.empty());
        selection.slot().set(SelectionViewModel.NO_SLOT);
    }

    void pulse(long elapsedWallMicros) {
        findings.pulse();
        // a class shall guess first, and the loss of each of many hosts takes long to compute
        boolean isTold =
                window.moment().deployment().get().flatMap(Deployment::lab).isEmpty()
                        && window.moment().snapshot().get().hosts().size() <= MOST_HOSTS
                        && !window.health().isSilent();
        Parts.show(next, isTold);
        if (isTold) {
            next.pulse(elapsedWallMicros);
        }
    }

    void dispose() {
        updates.unsubscribe();
        findings.dispose();
        next.dispose();
        events.dispose();
        inspector.dispose();
    }
}
