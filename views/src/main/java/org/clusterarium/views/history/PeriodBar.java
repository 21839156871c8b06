package org.clusterarium.views.history;

import java.time.LocalDate;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.DateCell;
import javafx.scene.control.DatePicker;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.util.StringConverter;
import org.clusterarium.model.history.Period;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.page.Segments;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;

/** The toolbar that chooses the period: the last minute, a span that ends now, or any day. It also has buttons to move and zoom. */
final class PeriodBar extends FlowPane {
    private static final String LIVE = "LIVE";

    private final HistoryViewModel viewModel;
    private final HistoryWords words;
    private final Segments<String> presets;
    private final DatePicker day = new DatePicker();
    private boolean isShowing;

    PeriodBar(HistoryViewModel viewModel, HistoryWords words) {
        this.viewModel = viewModel;
        this.words = words;
        getStyleClass().add("history-periods");
        presets = new Segments<>("history-span-", name -> words.text("span." + name), this::choose);
        presets.offer(
                Stream.concat(Stream.of(LIVE), Stream.of(Span.values()).map(Span::name))
                        .toList(),
                "");
        day.setId("history-day");
        day.setPromptText(words.text("day"));
        ScreenReaderText.name(day, words.text("day"));
        day.setConverter(new DayText());
        day.setDayCellFactory(picker -> new Day());
        day.valueProperty().subscribe((before, chosen) -> {
            if (!isShowing && chosen != null && viewModel.hasDay(chosen, words.zone())) {
                viewModel.choose(chosen, words.zone());
            }
        });
        getChildren()
                .setAll(
                        presets,
                        new HBox(
                                button("earlier", "mdi2c-chevron-left", () -> viewModel.shiftPeriod(-1, words.zone())),
                                day,
                                button("later", "mdi2c-chevron-right", () -> viewModel.shiftPeriod(1, words.zone()))),
                        new HBox(
                                button("wider", "mdi2m-magnify-minus-outline", () -> zoom(2)),
                                button("closer", "mdi2m-magnify-plus-outline", () -> zoom(0.5))));
    }

    /** Updates the controls to show the chosen period. */
    void show() {
        boolean isLive = viewModel.live().get();
        presets.select(
                isLive ? LIVE : viewModel.choice().get().span().map(Span::name).orElse(""));
        isShowing = true;
        day.setValue(Times.wholeDay(viewModel.period(), words.zone())
                .filter(any -> !isLive && viewModel.choice().get().span().isEmpty())
                .orElse(null));
        isShowing = false;
    }

    /** Zooms around the selected incident, if it lies in the period. Otherwise a period that ends now keeps its end. */
    private void zoom(double factor) {
        Period period = viewModel.period();
        viewModel.zoom(
                factor,
                viewModel
                        .chosenIncident()
                        .get()
                        .filter(period::contains)
                        .orElse(period.at(period.toMicros() + Period.MINUTE > viewModel.nowMicros() ? 1 : 0.5)));
    }

    private void choose(String preset) {
        if (preset.equals(LIVE)) {
            viewModel.live().set(true);
        } else {
            viewModel.choose(Span.valueOf(preset));
        }
    }

    private Button button(String key, String icon, Runnable action) {
        Button button = new Button("", new FontIcon(icon));
        button.setId("history-" + key);
        button.getStyleClass().addAll("flat", "icon-button");
        button.setMaxHeight(Double.MAX_VALUE);
        button.setAccessibleText(words.text(key));
        Hint.explain(button, words.text(key));
        button.setOnAction(event -> action.run());
        return button;
    }

    /** Converts days as ISO 8601 in every language; invalid input leaves the day unchanged. */
    private final class DayText extends StringConverter<LocalDate> {
        @Override
        public String toString(@Nullable LocalDate chosen) {
            return chosen == null ? "" : chosen.toString();
        }

        @Override
        public @Nullable LocalDate fromString(String text) {
            return Times.parse(text + " 12:00", 0, words.zone())
                    .filter(any -> !text.isBlank())
                    .map(noon -> Times.at(noon, words.zone()).toLocalDate())
                    .orElse(day.getValue());
        }
    }

    private final class Day extends DateCell {
        @Override
        public void updateItem(@Nullable LocalDate shown, boolean isEmpty) {
            super.updateItem(shown, isEmpty);
            setDisable(shown == null || !viewModel.hasDay(shown, words.zone()));
        }
    }
}
