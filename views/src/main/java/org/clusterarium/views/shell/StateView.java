package org.clusterarium.views.shell;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** The loading page or failure page that is shown in place of a deployment. */
final class StateView extends StackPane {
    private final Messages messages;

    /** @param page a {@link Page.Loading} or a {@link Page.Failure} */
    StateView(Page page, Messages messages) {
        this.messages = messages;
        getStyleClass().add("state-view");
        VBox card = switch (page) {
            case Page.Loading loading -> loading(loading);
            case Page.Failure failure -> failure(failure);
            case Page.All all -> throw new IllegalArgumentException("See FleetView");
            case Page.Migration migration -> throw new IllegalArgumentException("See MigrationView");
            case Page.Empty empty -> throw new IllegalArgumentException("The user chooses: see StartView");
            case Page.Watching watching -> throw new IllegalArgumentException("Not a state: " + watching);
        };
        card.getStyleClass().add("state-card");
        getChildren().setAll(card);
    }

    private VBox loading(Page.Loading loading) {
        ProgressBar bar =
                new ProgressBar(loading.progress() < 0 ? ProgressBar.INDETERMINATE_PROGRESS : loading.progress());
        bar.setMaxWidth(Double.MAX_VALUE);
        // the card has its minimum height, which would squeeze the bar
        bar.setMinHeight(USE_PREF_SIZE);
        Button cancel = new Button(messages.get("loading.cancel"));
        cancel.setId("loading-cancel");
        cancel.setCancelButton(true);
        cancel.setOnAction(event -> loading.cancel().run());
        VBox card = new VBox(title(loading.title()), bar);
        if (!loading.step().isEmpty()) {
            card.getChildren().add(paragraph(loading.step()));
        }
        card.getChildren().add(buttons(cancel));
        return card;
    }

    private VBox failure(Page.Failure failure) {
        Button retry = new Button(messages.get("failure.retry"));
        retry.setId("failure-retry");
        retry.setDefaultButton(true);
        retry.setOnAction(event -> failure.retry().run());
        Button copy = new Button(messages.get("failure.copy"));
        copy.setId("failure-copy");
        copy.setOnAction(event -> {
            Clip.copy(asText(failure));
            copy.setText(messages.get("failure.copied"));
        });
        return new VBox(
                icon("mdi2a-alert-circle-outline", "state-icon-danger"),
                title(failure.what()),
                heading("failure.why"),
                paragraph(failure.why()),
                heading("failure.remedy"),
                paragraph(failure.remedy()),
                buttons(copy, retry));
    }

    private static String asText(Page.Failure failure) {
        return String.join("\n", failure.what(), failure.why(), failure.remedy(), "", failure.details());
    }

    private static FontIcon icon(String literal, String style) {
        FontIcon icon = new FontIcon(literal);
        icon.getStyleClass().add(style);
        return icon;
    }

    private static Label title(String text) {
        Label label = paragraph(text);
        label.getStyleClass().add("state-title");
        return label;
    }

    private Label heading(String key) {
        return Parts.label(messages.get(key), "section-title");
    }

    private static Label paragraph(String text) {
        return Parts.paragraph(text, "state-text");
    }

    private static HBox buttons(Node... buttons) {
        HBox row = new HBox(buttons);
        row.getStyleClass().add("state-buttons");
        return row;
    }
}
