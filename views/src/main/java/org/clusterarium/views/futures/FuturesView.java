package org.clusterarium.views.futures;

import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.words.Messages;

/** Lists the forks ("futures") of a simulation: how each differs, its results, and buttons to show it or compare it side by side. */
public final class FuturesView extends VBox {
    private static final double INDENT_EM = 0.8;
    private static final List<String> COLUMNS = List.of("outage", "refused", "lost");

    private final FuturesViewModel viewModel;
    private final Messages texts;
    private final Consumer<Deployment> onShow;
    private final VBox rows = new VBox();
    private final Label since = Parts.paragraph("", "muted", "small");
    private final Subscription updates;

    /**
     * @param onShow shows a simulation in the window
     * @param onFork forks the simulation at the moment shown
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
        VBox head = new VBox(fork, since);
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

    private void show(List<FutureSummary> futures) {
        rows.getChildren().clear();
        since.setVisible(futures.stream().anyMatch(future -> future.depth() > 0));
        for (int i = 0; i < futures.size(); i++) {
            rows.getChildren().add(card(futures.get(i), i));
        }
    }

    private VBox card(FutureSummary future, int index) {
        Label name = Parts.paragraph(future.simulation().name(), future.isShown() ? "futures-shown" : "strong");
        GridPane figures = new GridPane();
        figures.getStyleClass().add("futures-figures");
        List<String> values = viewModel.figures(future);
        for (int i = 0; i < COLUMNS.size(); i++) {
            figures.addRow(
                    i, Parts.label(texts.get("column." + COLUMNS.get(i)), "muted"), Parts.fixedLabel(values.get(i)));
        }
        Label difference = Parts.paragraph("", "small");
        Parts.showText(difference, future.difference());
        VBox card = Parts.column("futures-card", name, difference, figures, Parts.flow(buttons(future, index)));
        card.setStyle("-fx-padding: 0 0 0 " + future.depth() * INDENT_EM + "em;");
        return card;
    }

    private Node[] buttons(FutureSummary future, int index) {
        if (future.isShown()) {
            return new Node[] {new Pill(texts.get("shown"), Tone.INFO)};
        }
        Button compare =
                button(future.isCompared() ? "uncompare" : "compare", () -> viewModel.compareWith(future.simulation()));
        compare.setId("futures-compare-" + index);
        return new Node[] {button("show", () -> onShow.accept(future.simulation())), compare};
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
