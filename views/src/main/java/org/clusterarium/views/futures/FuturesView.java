package org.clusterarium.views.futures;

import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.words.Messages;

/** The futures of a simulation: what is different in each, what became of it, and buttons to show it or to put it beside the one that is shown. */
public final class FuturesView extends VBox {
    private static final double INDENT_EM = 1.4;
    private static final List<String> COLUMNS = List.of("name", "outage", "refused", "lost", "difference");

    private final FuturesViewModel viewModel;
    private final Messages texts;
    private final Consumer<Deployment> onShow;
    private final GridPane rows = new GridPane();
    private final Label since = Parts.label("", "muted", "small");
    private final Subscription updates;

    /**
     * @param onShow shows a simulation in the window
     * @param onFork makes another future from the moment shown on
     */
    public FuturesView(FuturesViewModel viewModel, Messages texts, Consumer<Deployment> onShow, Runnable onFork) {
        this.viewModel = viewModel;
        this.texts = texts;
        this.onShow = onShow;
        setId("futures");
        getStyleClass().add("futures");
        Parts.style(this, FuturesView.class, "Futures.css");
        Button fork = button("fork", onFork);
        fork.setId("futures-fork");
        rows.getStyleClass().add("futures-rows");
        since.setText(texts.get("since"));
        HBox head = new HBox(fork, since);
        head.getStyleClass().add("futures-head");
        getChildren().setAll(head, rows);
        updates = viewModel.futures().subscribe(this::show);
    }

    /** Called once per frame while the page is shown. */
    public void pulse(long elapsedWallMicros) {
        viewModel.pulse(elapsedWallMicros);
    }

    public void dispose() {
        updates.unsubscribe();
    }

    private void show(List<Future> futures) {
        rows.getChildren().clear();
        since.setVisible(futures.stream().anyMatch(future -> future.depth() > 0));
        COLUMNS.forEach(column -> {
            Label title = whole(texts.get("column." + column));
            title.getStyleClass().addAll("muted", "small");
            rows.addRow(0, title);
        });
        for (int i = 0; i < futures.size(); i++) {
            Future future = futures.get(i);
            Label name = whole(future.simulation().name());
            name.setStyle("-fx-padding: 0 0 0 " + future.depth() * INDENT_EM + "em;");
            if (future.isShown()) {
                name.getStyleClass().add("futures-shown");
            }
            int row = i + 1;
            rows.addRow(row, name);
            viewModel.figures(future).forEach(figure -> rows.addRow(row, whole(figure)));
            Label difference = new Label(future.difference());
            difference.setTooltip(new Tooltip(future.difference()));
            GridPane.setHgrow(difference, Priority.ALWAYS);
            rows.addRow(row, difference);
            if (future.isShown()) {
                rows.addRow(row, new Pill(texts.get("shown"), Tone.INFO));
            } else {
                rows.addRow(row, button("show", () -> onShow.accept(future.simulation())));
                Button compare = button(
                        future.isCompared() ? "uncompare" : "compare",
                        () -> viewModel.compareWith(future.simulation()));
                compare.setId("futures-compare-" + i);
                rows.addRow(row, compare);
            }
        }
    }

    private static Label whole(String text) {
        Label label = new Label(text);
        label.setMinWidth(USE_PREF_SIZE);
        return label;
    }

    private Button button(String name, Runnable action) {
        Button button = new Button(texts.get(name));
        button.getStyleClass().add("compact");
        button.setMinWidth(USE_PREF_SIZE);
        Hint.explain(button, texts.get(name + ".help"));
        button.setOnAction(event -> action.run());
        return button;
    }
}
