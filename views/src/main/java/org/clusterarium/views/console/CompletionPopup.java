package org.clusterarium.views.console;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Bounds;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.stage.Popup;

/** A popup with completions above the command line. The keyboard focus stays in the line. */
final class CompletionPopup {
    private static final int MAX_ROWS = 8;
    private static final double ROW_EM = 2;

    private final Popup popup = new Popup();
    private final ListView<String> list = new ListView<>();

    /** @param onChosen gets a word that was clicked */
    CompletionPopup(String stylesheet, Consumer<String> onChosen) {
        list.setId("console-completions");
        list.getStyleClass().add("console-completions");
        list.getStylesheets().add(stylesheet);
        list.setFocusTraversable(false);
        list.setOnMouseClicked(event -> chosen().ifPresent(onChosen));
        popup.getContent().setAll(list);
        popup.setAutoHide(true);
        popup.setHideOnEscape(false);
    }

    /** Shows the words above a line, or nothing if there are none. */
    void show(TextField line, List<String> words) {
        list.setFixedCellSize(ROW_EM * line.getFont().getSize());
        list.getItems().setAll(words);
        list.getSelectionModel().clearSelection();
        Bounds place = line.localToScreen(line.getBoundsInLocal());
        if (words.isEmpty() || place == null) {
            popup.hide();
            return;
        }
        double height = Math.min(MAX_ROWS, words.size()) * list.getFixedCellSize() + 4;
        list.setPrefHeight(height);
        list.scrollTo(0);
        popup.show(line, place.getMinX(), place.getMinY() - height - 2);
    }

    void hide() {
        popup.hide();
    }

    boolean isShown() {
        return popup.isShowing();
    }

    /** Chooses the next word, or the one before. */
    void move(int step) {
        int size = list.getItems().size();
        int at = list.getSelectionModel().getSelectedIndex();
        int next = at < 0 && step < 0 ? size - 1 : Math.floorMod(at + step, size);
        list.getSelectionModel().select(next);
        list.scrollTo(Math.max(0, next - MAX_ROWS / 2));
    }

    Optional<String> chosen() {
        return Optional.ofNullable(list.getSelectionModel().getSelectedItem());
    }

    Optional<String> first() {
        return list.getItems().stream().findFirst();
    }
}
