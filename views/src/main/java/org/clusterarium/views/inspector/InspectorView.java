package org.clusterarium.views.inspector;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.animation.PauseTransition;
import javafx.geometry.VPos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import javafx.util.Subscription;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.TabStops;
import org.clusterarium.views.inspector.InspectorViewModel.Field;
import org.clusterarium.views.inspector.InspectorViewModel.Section;
import org.clusterarium.views.page.CopyableText;
import org.clusterarium.views.words.Messages;

/** The inspector: label and value of every field, each value selectable and each section copyable. */
public final class InspectorView extends ScrollPane {
    private final Messages messages;
    private final VBox content = Parts.column("inspector-content");
    private final SectionBox node;
    private final SectionBox slot;
    private final Label empty;
    private final Subscription updates;
    private final InspectorViewModel viewModel;

    public InspectorView(InspectorViewModel viewModel, Messages messages) {
        this.viewModel = viewModel;
        this.messages = messages;
        node = new SectionBox();
        slot = new SectionBox();
        empty = Parts.label(messages.get("empty"), "muted");
        empty.setWrapText(true);
        getStyleClass().add("inspector");
        Parts.style(this, InspectorView.class, "Inspector.css");
        setContent(content);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        updates = Changes.follow(this::update, viewModel.node(), viewModel.slot());
    }

    public void dispose() {
        updates.unsubscribe();
        viewModel.dispose();
    }

    private void update() {
        node.show(viewModel.node().get());
        slot.show(viewModel.slot().get());
        List<javafx.scene.Node> wanted = new ArrayList<>();
        // the slot first: below a node it would be out of sight
        viewModel.slot().get().ifPresent(any -> wanted.add(slot));
        viewModel.node().get().ifPresent(any -> wanted.add(node));
        if (wanted.isEmpty()) {
            wanted.add(empty);
        }
        if (!content.getChildren().equals(wanted)) {
            content.getChildren().setAll(wanted);
        }
    }

    /** A section that keeps its controls as long as the labels stay, so that a selection in a value survives an update. */
    private final class SectionBox extends VBox {
        private final Label title = Parts.value("", "inspector-title");
        private final GridPane grid = new GridPane();
        private final List<CopyableText> values = new ArrayList<>();
        private List<String> labels = List.of();
        private Optional<Section> shown = Optional.empty();

        SectionBox() {
            getStyleClass().add("inspector-section");
            grid.getStyleClass().add("inspector-grid");
            TabStops.join(grid);
            Parts.namesAndValues(grid);
            Button copy = new Button(messages.get("copyAll"));
            copy.getStyleClass().add("small");
            copy.setMinWidth(Region.USE_PREF_SIZE);
            PauseTransition copiedTimer = new PauseTransition(Duration.seconds(2));
            copiedTimer.setOnFinished(event -> copy.setText(messages.get("copyAll")));
            copy.setOnAction(event -> shown.ifPresent(section -> {
                Clip.copy(section.asText());
                copy.setText(messages.get("copied"));
                copiedTimer.playFromStart();
            }));
            HBox head = Parts.row("inspector-head", title, Parts.gap(), copy);
            getChildren().setAll(head, grid);
        }

        void show(Optional<Section> section) {
            shown = section;
            section.ifPresent(this::fill);
        }

        private void fill(Section section) {
            title.setText(section.title());
            List<String> wanted = section.fields().stream().map(Field::label).toList();
            if (!wanted.equals(labels)) {
                rebuild(section);
                labels = wanted;
            }
            for (int i = 0; i < values.size(); i++) {
                String value = section.fields().get(i).value();
                if (!values.get(i).getText().equals(value)) {
                    values.get(i).setText(value);
                }
            }
        }

        private void rebuild(Section section) {
            grid.getChildren().clear();
            values.clear();
            for (Field field : section.fields()) {
                Label name = Parts.label(field.label(), "field-name");
                name.setTooltip(new Tooltip(field.help()));
                CopyableText value = new CopyableText("");
                GridPane.setValignment(name, VPos.TOP);

                value.setAccessibleHelp(field.help());
                name.setLabelFor(value);
                grid.addRow(values.size(), name, value);
                values.add(value);
            }
        }
    }
}
