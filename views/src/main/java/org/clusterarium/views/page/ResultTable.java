package org.clusterarium.views.page;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.DoubleStream;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.collections.transformation.SortedList;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.model.investigate.Table.Column;
import org.clusterarium.model.investigate.Table.Unit;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.words.InvestigationWords;
import org.clusterarium.views.words.Quantities;
import org.jspecify.annotations.Nullable;

/** Results that the user can sort by every column. Rows keep their place while the pointer is over them. Ctrl+C copies the chosen one. */
public final class ResultTable extends TableView<List<Object>> {
    private static final KeyCombination COPY = KeyCombination.valueOf("Shortcut+C");
    private static final PseudoClass MARKED = PseudoClass.getPseudoClass("marked");
    private static final PseudoClass UNMARKED = PseudoClass.getPseudoClass("unmarked");
    /** The first of these columns that a table has gets bars: its pages are about that figure. */
    private static final List<String> WITH_BARS =
            List.of("p99", "totalMicros", "micros", "rate", "frequency", "memoryBytes");

    private static final DateTimeFormatter TIME_OF_DAY = Quantities.timeOfDay(ZoneId.systemDefault());
    private static final long DAY_SECONDS = 86_400;
    private static final double PADDING_EM = 1.8;
    /** The width of a bar including its gap, as in Page.css. */
    private static final double BAR_EM = 5.2;

    private static final double SHORTEST_EM = 3;
    private static final double LONGEST_EM = 24;
    private static final double SHORTENED_EM = 14;
    private static final int MEASURED_ROWS = 200;
    private static final int MEASURED_TEXTS = 5;

    private final InvestigationWords words;
    private final ObservableList<List<Object>> rows = FXCollections.observableArrayList();
    private Table shown = new Table(List.of(), List.of());
    private Optional<Table> deferredTable = Optional.empty();
    private Set<List<Object>> marked = Set.of();
    private Runnable onPut = () -> {};
    private int barColumn;
    private double barMax;
    private boolean isWithinDay;
    private double[] neededEm = {};
    private boolean isRenewing;
    /** A hidden label that supplies the table's font at every zoom. */
    private final Label ruler = new Label();

    public ResultTable(InvestigationWords words) {
        this.words = words;
        setId("result-table");
        ScreenReaderText.name(this, words.tableName());
        getStyleClass().add("result-table");
        setPlaceholder(new Label(""));
        Parts.show(ruler, false);
        skinProperty().subscribe((before, skin) -> getChildren().add(ruler));
        ruler.fontProperty().subscribe(this::fit);
        widthProperty().subscribe(this::fit);
        SortedList<List<Object>> sorted = new SortedList<>(rows);
        sorted.comparatorProperty().bind(comparatorProperty());
        setItems(sorted);
        hoverProperty().subscribe(isOver -> {
            if (!isOver) {
                deferredTable.ifPresent(this::put);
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
        deferredTable = Optional.empty();
        Optional<List<Object>> before = chosen();
        measure(table);
        if (!table.columns().equals(shown.columns())) {
            neededEm = new double[table.columns().size()];
            getSortOrder().clear();
            getColumns().setAll(columns(table));
        }
        shown = table;
        widenColumns();
        // a header without columns looks like a mistake
        setVisible(!table.columns().isEmpty());
        isRenewing = true;
        rows.setAll(table.rows());
        before.flatMap(table::successorOf).ifPresent(getSelectionModel()::select);
        isRenewing = false;
        // redraw all cells: an unchanged value needs another bar if the maximum has changed
        refresh();
        onPut.run();
    }

    private void measure(Table table) {
        List<String> names = table.columns().stream().map(Column::name).toList();
        barColumn = WITH_BARS.stream()
                .filter(names::contains)
                .mapToInt(names::indexOf)
                .findFirst()
                .orElse(-1);
        barMax = table.numbers(barColumn).max().orElse(0);
        DoubleSummaryStatistics times = table.numbers(names.indexOf("time")).summaryStatistics();
        isWithinDay = times.getMin() > Instant.now().getEpochSecond() - DAY_SECONDS;
    }

    /** Highlights these rows from the next result on, because the page's headline is about them. */
    public void mark(Set<List<Object>> some) {
        marked = some;
    }

    /** What happens when another result is shown. */
    public void setOnPut(Runnable action) {
        onPut = action;
    }

    /** Shows a newer result, which the user has not asked for, as soon as the pointer is elsewhere. */
    public void renew(Table table) {
        if (isHover() && table.columns().equals(shown.columns())) {
            deferredTable = Optional.of(table);
        } else {
            put(table);
        }
    }

    /** Sets the action for a row that the user selects. It does not run for a selection that is restored after a refresh. */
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

    /** Creates the columns, except those whose values are all unknown. */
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
        column.setCellFactory(all -> new Cell(what, at));
        if (at == barColumn) {
            column.getStyleClass().add("with-bars");
        }
        if (isNumber(what)) {
            column.getStyleClass().add("align-right");
            // a user who sorts by a figure wants the highest first
            column.setSortType(TableColumn.SortType.DESCENDING);
        }
        column.setUserData(at);
        return column;
    }

    /** Makes room for longer texts, such as arguments that were hidden before. */
    private void widenColumns() {
        for (TableColumn<List<Object>, ?> column : getColumns()) {
            int at = (int) column.getUserData();
            double widest = shown.rows().stream()
                    .limit(MEASURED_ROWS)
                    .map(row -> label(row, at))
                    .sorted(Comparator.comparingInt(String::length).reversed())
                    .distinct()
                    .limit(MEASURED_TEXTS)
                    .mapToDouble(this::em)
                    .max()
                    .orElse(0);
            double em = Math.clamp(Math.max(widest, em(column.getText())) + PADDING_EM, SHORTEST_EM, LONGEST_EM);
            neededEm[at] = Math.max(neededEm[at], em + (at == barColumn ? BAR_EM : 0));
        }
        fit();
    }

    /** The width of a text in em, measured in bold because that is wider. */
    private double em(String text) {
        Text measured = new Text(text);
        measured.setFont(Font.font(
                ruler.getFont().getFamily(), FontWeight.BOLD, ruler.getFont().getSize()));
        return measured.getLayoutBounds().getWidth() / ruler.getFont().getSize();
    }

    /** Shares the spare width among the columns. Where width is missing, long texts give way first, and then the table scrolls. */
    private void fit() {
        double em = ruler.getFont().getSize();
        double spare = getWidth() / em - 1 - DoubleStream.of(neededEm).sum();
        double totalShrinkableEm =
                DoubleStream.of(neededEm).map(ResultTable::shrinkableEm).sum();
        for (TableColumn<List<Object>, ?> column : getColumns()) {
            double needed = neededEm[(int) column.getUserData()];
            double more = spare >= 0
                    ? spare / getColumns().size()
                    : -shrinkableEm(needed) * Math.min(1, -spare / totalShrinkableEm);
            column.setPrefWidth(Math.floor(em * (needed + more)));
        }
    }

    private static double shrinkableEm(double neededEm) {
        return Math.max(0, neededEm - SHORTENED_EM);
    }

    private String label(List<Object> row, int at) {
        return isWithinDay && shown.columns().get(at).unit() == Unit.TIME && row.get(at) instanceof Long seconds
                ? TIME_OF_DAY.format(Instant.ofEpochSecond(seconds))
                : words.cell(shown, row, at);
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
        private final int at;

        Cell(Column column, int at) {
            this.column = column;
            this.at = at;
            getStyleClass().add("result-" + column.name());
        }

        @Override
        protected void updateItem(@Nullable Object value, boolean empty) {
            super.updateItem(value, empty);
            boolean isShown =
                    !empty && getIndex() >= 0 && getIndex() < getItems().size();
            List<Object> row = isShown ? getItems().get(getIndex()) : List.of();
            String text = at < row.size() && at < shown.columns().size() ? label(row, at) : "";
            setText(text);
            setAccessibleText(text);
            setGraphic(
                    at == barColumn && value instanceof Number part ? new ShareBar(part.doubleValue(), barMax) : null);
            if (column.name().equals("command")) {
                Text name = new Text(text.split(" ", 2)[0]);
                name.getStyleClass().add("command-name");
                setGraphic(name);
                setText(text.substring(name.getText().length()));
            }
            pseudoClassStateChanged(MARKED, marked.contains(row));
            pseudoClassStateChanged(UNMARKED, !marked.isEmpty() && !marked.contains(row));
        }
    }
}
