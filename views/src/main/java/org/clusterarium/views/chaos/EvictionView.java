package org.clusterarium.views.chaos;

import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.clusterarium.views.chaos.EvictionViewModel.PodChoice;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** The chaos panel of a deployment on Kubernetes: a choice of pods, and the question before an eviction. */
public final class EvictionView extends VBox {
    private final ComboBox<PodChoice> pods = new ComboBox<>();

    /** @param model must not outlive this view */
    public EvictionView(EvictionViewModel model, Messages texts) {
        getStyleClass().add("chaos");
        Parts.style(this, ChaosView.class, "Chaos.css");
        pods.setId("evict-pod");
        pods.setConverter(Parts.names(PodChoice::text));
        pods.setAccessibleText(texts.get("evict.choice"));
        pods.setMinWidth(0);
        pods.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(pods, Priority.ALWAYS);
        Button evict = Parts.button(
                "evict", texts.get("evict"), () -> model.ask(pods.getValue().name()), "compact");
        evict.disableProperty()
                .bind(model.obstacle().isNotEmpty().or(pods.valueProperty().isNull()));
        pods.disableProperty().bind(model.question().isNotEmpty());
        Label obstacle = Parts.paragraph("", "muted");
        Label question = Parts.paragraph("", "obstacle");
        Label outcome = Parts.paragraph("");
        Button cancel = Parts.button("evict-cancel", texts.get("evict.cancel"), model::cancel, "compact");
        HBox answers = Parts.row(
                "chaos-head",
                cancel,
                Parts.button("evict-confirm", texts.get("evict.confirm"), model::confirm, "compact", "danger"));
        getChildren().setAll(Parts.row("chaos-head", pods, evict), obstacle, question, answers, outcome);
        setMinHeight(USE_PREF_SIZE);
        model.pods().subscribe(this::offer);
        model.obstacle().subscribe(text -> Parts.showText(obstacle, text));
        model.outcome().subscribe(text -> Parts.showText(outcome, text));
        model.question().subscribe(text -> {
            Parts.showText(question, text);
            Parts.show(answers, !text.isEmpty());
            if (!text.isEmpty()) {
                cancel.requestFocus();
            }
        });
    }

    /** Keeps the chosen pod when its role changes. */
    private void offer(List<PodChoice> all) {
        String chosen = pods.getValue() == null ? "" : pods.getValue().name();
        pods.getItems().setAll(all);
        pods.getSelectionModel()
                .select(Math.max(0, all.stream().map(PodChoice::name).toList().indexOf(chosen)));
    }
}
