package org.clusterarium.views.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.collections.transformation.SortedList;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.model.investigate.Table.Column;
import org.clusterarium.model.investigate.Table.Unit;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Spoken;
import org.clusterarium.views.words.InvestigationWords;
import org.jspecify.annotations.Nullable;

/** Results that the user can sort by every column. Rows keep their place while the pointer is over them. Ctrl+C copies the chosen one. */
public final class ResultTable extends TableView<List<Object>> {
    private static final KeyCombination COPY = KeyCombination.valueOf("Shortcut+C");
    /** Of letters beside figures, which are all as wide as half the font is high. */
    private static final double EM_PER_LETTER = 0.62;

    private static final double SHORTEST_EM = 5;
    private static final double LONGEST_EM = 24;
    private static final int MEASURED_ROWS = 200;

    private final InvestigationWords words;
    private final ObservableList<List<Object>> rows = FXCollections.observableArrayList();
    private Table shown = new Table(List.of(), List.of());
    private Optional<Table> waiting = Optional.empty();
    private boolean isRenewing;
    /** Has the font of the table, at every zoom. */
    private final Label ruler = new Label();

    public ResultTable(InvestigationWords words) {
        this.words = words;
        setId("result-table");
        Spoken.name(this, words.tableName());
        getStyleClass().add("result-table");
        setPlaceholder(new Label(""));
        Parts.show(ruler, false);
        skinProperty().subscribe((before, skin) -> getChildren().add(ruler));
        ruler.fontProperty().subscribe(font -> grow(shown));
        SortedList<List<Object>> sorted = new SortedList<>(rows);
        sorted.comparatorProperty().bind(comparatorProperty());
        setItems(sorted);
        hoverProperty().subscribe(isOver -> {
            if (!isOver) {
                waiting.ifPresent(this::put);
            }
        });
        addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (COPY.match(event)) {
                chosen().ifPresent(row -> Clip.copy(text(row)));
                event.consume();
            } else if (event.getCode() == KeyCode.ESCAPE) {
                getSelectionModel().clearSelection();
            }
        });
    }

    /** Shows a result at once, because the user has asked for it. */
    public void put(Table table) {
        waiting = Optional.empty();
        Optional<List<Object>> before = chosen();
        if (!table.columns().equals(shown.columns())) {
            getSortOrder().clear();
            getColumns().setAll(columns(table));
        }
        shown = table;
        grow(table);
        // a header without columns looks like a mistake
        setVisible(!table.columns().isEmpty());
        isRenewing = true;
        rows.setAll(table.rows());
        before.filter(table.rows()::contains).ifPresent(getSelectionModel()::select);
        isRenewing = false;
    }

    /** Shows a newer result, which the user has not asked for, as soon as the pointer is elsewhere. */
    public void renew(Table table) {
        if (isHover() && table.columns().equals(shown.columns())) {
            waiting = Optional.of(table);
        } else {
            put(table);
        }
    }

    /** What happens when the user chooses a row. A row that stays chosen while others come is not chosen again. */
    public void setOnChoose(Consumer<List<Object>> action) {
        getSelectionModel().selectedItemProperty().subscribe(row -> {
            if (row != null && !isRenewing) {
                action.accept(row);
            }
        });
    }

    /** What is shown now. */
    public Table shown() {
        return shown;
    }

    public Optional<List<Object>> chosen() {
        return Optional.ofNullable(getSelectionModel().getSelectedItem());
    }

    private String text(List<Object> row) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < row.size(); i++) {
            cells.add(words.cell(shown.columns().get(i), row.get(i)));
        }
        return String.join("\t", cells);
    }

    /** Without columns that have nothing to tell. */
    private List<TableColumn<List<Object>, Object>> columns(Table table) {
        List<TableColumn<List<Object>, Object>> columns = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            int at = i;
            if (table.rows().isEmpty()
                    || table.rows().stream().anyMatch(row -> !row.get(at).equals(Table.UNKNOWN))) {
                columns.add(column(table, at));
            }
        }
        return columns;
    }

    private TableColumn<List<Object>, Object> column(Table table, int at) {
        Column what = table.columns().get(at);
        TableColumn<List<Object>, Object> column = new TableColumn<>(words.heading(what));
        column.setId("result-" + what.name());
        column.setCellValueFactory(
                row -> new ReadOnlyObjectWrapper<>(row.getValue().get(at)));
        column.setComparator(ResultTable::compare);
        column.setCellFactory(all -> new Cell(what));
        if (isNumber(what)) {
            column.getStyleClass().add("align-right");
            // who sorts by a figure wants the highest first
            column.setSortType(TableColumn.SortType.DESCENDING);
        }
        column.setUserData(at);
        return column;
    }

    /** Makes room for longer texts, such as arguments that were hidden before. Columns never shrink by themselves: the user may have widened them. */
    private void grow(Table table) {
        for (TableColumn<List<Object>, ?> column : getColumns()) {
            int at = (int) column.getUserData();
            int letters = table.rows().stream()
                    .limit(MEASURED_ROWS)
                    .mapToInt(row ->
                            words.cell(table.columns().get(at), row.get(at)).length())
                    .max()
                    .orElse(0);
            double em = Math.clamp(
                    EM_PER_LETTER * Math.max(letters, column.getText().length() + 2) + 2, SHORTEST_EM, LONGEST_EM);
            double width = em * ruler.getFont().getSize();
            if (column.getPrefWidth() < width) {
                column.setPrefWidth(width);
            }
        }
    }

    private static boolean isNumber(Column column) {
        return column.unit() != Unit.TEXT && column.unit() != Unit.TIME;
    }

    private static int compare(Object one, Object other) {
        return one instanceof Number first && other instanceof Number second
                ? Double.compare(first.doubleValue(), second.doubleValue())
                : Comparator.<String>naturalOrder().compare(one.toString(), other.toString());
    }

    private final class Cell extends TableCell<List<Object>, Object> {
        private final Column column;

        Cell(Column column) {
            this.column = column;
            if (isNumber(column)) {
                getStyleClass().add("align-right");
            }
        }

        @Override
        protected void updateItem(@Nullable Object value, boolean empty) {
            super.updateItem(value, empty);
            setText(empty || value == null ? "" : words.cell(column, value));
        }
    }
}
