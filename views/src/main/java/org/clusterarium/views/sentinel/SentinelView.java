package org.clusterarium.views.sentinel;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Panel;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.sentinel.SentinelBoard.Cell;
import org.clusterarium.views.sentinel.SentinelBoard.MasterCard;
import org.clusterarium.views.sentinel.SentinelBoard.Row;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** The Sentinel page. For each master it shows whether a failover would succeed, and a table of each Sentinel's view. */
public final class SentinelView extends VBox {
    private final SentinelViewModel viewModel;
    private final Messages texts;
    private final ScrollPane scroll = new ScrollPane();
    private final VBox cards = Parts.column("sentinel-cards");
    private final Label problem = Parts.paragraph("", "obstacle");
    private final Subscription updates;

    public SentinelView(SentinelViewModel viewModel, Messages texts) {
        this.viewModel = viewModel;
        this.texts = texts;
        setId("sentinels");
        Parts.style(this, SentinelView.class, "Sentinel.css");
        problem.setId("sentinel-problem");
        VBox content = Parts.column("sentinel-cards", problem, cards);
        scroll.setContent(content);
        scroll.getStyleClass().add("bare-scroll");
        scroll.setFitToWidth(true);
        Panel panel = new Panel(texts.get("title"), scroll);
        VBox.setVgrow(panel, Priority.ALWAYS);
        getChildren().setAll(panel);
        setMinHeight(0);
        updates = Subscription.combine(
                viewModel.board().subscribe(this::show),
                viewModel.problem().subscribe(reason -> Parts.showText(problem, reason.orElse(""))));
    }

    public void dispose() {
        updates.unsubscribe();
        viewModel.dispose();
    }

    private void show(SentinelBoard board) {
        cards.getChildren().setAll(board.masters().stream().map(this::card).toList());
    }

    private VBox card(MasterCard master) {
        Pill name = new Pill(master.name(), master.tone());
        Label verdict = Parts.paragraph(master.verdict(), "sentinel-verdict");
        Pill.setTone(verdict, master.tone());
        HBox.setHgrow(verdict, Priority.ALWAYS);
        HBox head = Parts.row("sentinel-head", name, verdict);
        // wrap the verdict at the width of the panel, even if the table below is wider
        head.maxWidthProperty().bind(scroll.viewportBoundsProperty().map(room -> room.getWidth()));
        FlowPane actions = new FlowPane(
                button("failOver", "mdi2s-swap-horizontal", () -> viewModel.failOver(master.name())),
                button("forget", "mdi2b-broom", () -> viewModel.forgetDead(master.name())));
        actions.getStyleClass().add("sentinel-actions");
        // the buttons come before the table: below it, a long verdict pushes them out of sight
        VBox card = Parts.column("sentinel-card", head, actions, matrix(master.rows()));
        master.replicas().forEach(replica -> card.getChildren().add(Parts.paragraph(replica, "small")));
        card.setAccessibleRole(AccessibleRole.TEXT);
        card.setFocusTraversable(true);
        card.setAccessibleText(master.name() + ". " + master.verdict());
        return card;
    }

    private Button button(String key, String icon, Runnable action) {
        Button button =
                Parts.button("sentinel-" + key, texts.get("action." + key), new FontIcon(icon), action, "compact");
        Hint.explain(button, texts.get("action." + key + ".help"));
        return button;
    }

    /** The table of the Sentinels' views, with one row for each Sentinel. */
    private GridPane matrix(List<Row> rows) {
        GridPane grid = new GridPane();
        grid.getStyleClass().add("sentinel-matrix");
        grid.getColumnConstraints().add(new ColumnConstraints());
        List<Node> headings = new ArrayList<>(List.of(heading("SENTINEL")));
        for (BoardWriter.Column column : BoardWriter.Column.values()) {
            headings.add(heading(column.name()));
        }
        grid.addRow(0, headings.toArray(Node[]::new));
        for (Row row : rows) {
            int index = grid.getRowCount();
            grid.add(cell(new Cell(row.sentinel(), false)), 0, index);
            for (int i = 0; i < row.cells().size(); i++) {
                Node cell = cell(row.cells().get(i));
                boolean isOnly = row.cells().size() == 1;
                grid.add(cell, i + 1, index, isOnly ? BoardWriter.Column.values().length : 1, 1);
            }
        }
        return grid;
    }

    private Label heading(String column) {
        Label label = Parts.fixedLabel(texts.get("column." + column), "muted", "small");
        Hint.explain(label, texts.get("column." + column + ".help"));
        return label;
    }

    /** A table cell. An abnormal value is marked by both an icon and a colour. */
    private static Label cell(Cell cell) {
        Label label = Parts.fixedLabel(cell.text());
        if (cell.isAbnormal()) {
            label.setGraphic(new FontIcon("mdi2a-alert"));
            label.getStyleClass().add("sentinel-odd");
        }
        return label;
    }
}
