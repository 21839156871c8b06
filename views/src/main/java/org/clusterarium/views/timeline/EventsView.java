package org.clusterarium.views.timeline;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import javafx.util.Subscription;
import org.clusterarium.views.commandlog.CommandLogView;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.page.PageView;
import org.clusterarium.views.timeline.EventsViewModel.Entry;
import org.clusterarium.views.words.Messages;

/** The events page: a searchable list, from which the user can jump to each event's moment. */
public final class EventsView extends StackPane {
    private final EventsViewModel viewModel;
    private final ListView<Entry> list = new ListView<>();
    private final Messages texts;
    private final Runnable showPicture;
    private final PageView page;

    private final Subscription subscription;

    /**
     * @param texts of the bundle {@code Timeline}
     * @param showPicture opens the picture, after the user has chosen a moment
     */
    public EventsView(EventsViewModel viewModel, Messages texts, Runnable showPicture) {
        this.showPicture = showPicture;
        this.viewModel = viewModel;
        this.texts = texts;

        // share the style of the command log
        getStyleClass().add("command-log");
        getStylesheets()
                .add(Objects.requireNonNull(CommandLogView.class.getResource("CommandLog.css"))
                        .toExternalForm());
        TextField filter = new TextField();
        filter.setId("events-filter");
        ScreenReaderText.name(filter, texts.get("events.filter"));
        ScreenReaderText.name(list, texts.get("events.name"));
        filter.setPromptText(texts.get("events.filter"));
        filter.textProperty().bindBidirectional(viewModel.filter());
        HBox.setHgrow(filter, Priority.ALWAYS);
        Button show = new Button(texts.get("events.show"));
        show.setId("events-show");
        show.disableProperty()
                .bind(list.getSelectionModel()
                        .selectedItemProperty()
                        .map(entry -> !entry.isRecorded())
                        .orElse(true));
        show.setOnAction(event -> goToSelected());
        Button copy = new Button(texts.get("events.copy"));
        copy.setId("events-copy");
        copy.setOnAction(event ->
                Clip.copy(list.getItems().stream().map(this::line).collect(Collectors.joining("\n", "", "\n"))));
        list.setId("events-list");
        list.setCellFactory(view -> new EntryCell());
        list.setOnMouseClicked(event -> {
            if (event.getClickCount() == 2) {
                goToSelected();
            }
        });
        list.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                goToSelected();
            }
        });
        VBox.setVgrow(list, Priority.ALWAYS);
        page = new PageView(Parts.column("panel", list), texts.locale());
        page.tools(filter, show, copy);
        getChildren().setAll(page);
        subscription = viewModel.entries().subscribe(this::showEntries);
    }

    public void pulse(long elapsedWallMicros) {
        viewModel.pulse(elapsedWallMicros);
    }

    public void dispose() {
        subscription.unsubscribe();
    }

    private void showEntries(List<Entry> entries) {
        page.setHeadline(
                entries.isEmpty()
                        ? texts.get("events.empty")
                        : texts.get(
                                "events.answer",
                                entries.size(),
                                viewModel.time(entries.getLast()).replaceFirst("\\.\\d+$", "")),
                texts.get("events.about"));
        Entry chosen = list.getSelectionModel().getSelectedItem();
        list.getItems().setAll(entries);
        if (chosen != null) {
            list.getSelectionModel().select(chosen);
        }
    }

    private void goToSelected() {
        Entry chosen = list.getSelectionModel().getSelectedItem();
        if (chosen != null && chosen.isRecorded()) {
            viewModel.goTo(chosen);
            showPicture.run();
        }
    }

    private String line(Entry entry) {
        return viewModel.time(entry) + "  " + entry.text();
    }

    /** A row of the list: the event's time, colour and text. */
    private final class EntryCell extends ListCell<Entry> {

        private final Label time = new Label();
        private final Label words = new Label();
        private final Circle kind = new Circle(4);
        private final HBox row = new HBox(time, kind, words);

        EntryCell() {
            time.getStyleClass().add("command-log-time");
            row.getStyleClass().add("command-log-row");
        }

        @Override
        protected void updateItem(Entry entry, boolean empty) {
            super.updateItem(entry, empty);
            setGraphic(empty ? null : row);
            setAccessibleText(empty ? null : line(entry));
            if (!empty) {
                time.setText(viewModel.time(entry));
                words.setText(entry.text());
                // italics mark a moment that is not recorded, and so cannot be shown
                time.setStyle(entry.isRecorded() ? "" : "-fx-font-style: italic;");
                kind.setStyle("-fx-fill: " + entry.kind().colour().cssName() + ";");
            }
        }
    }
}
