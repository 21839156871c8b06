package org.clusterarium.views.fleet;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.css.PseudoClass;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Figures;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.doctor.HealthMark;
import org.clusterarium.views.words.Quantities;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;

/** The deployments as a table. Each row leads to its deployment, by mouse or Enter. */
final class FleetTable extends TableView<FleetRow> {
    private static final long POINTER_IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** With more rows than this, each row takes only one line. */
    private static final int MAX_TWO_LINE_ROWS = 12;

    private static final PseudoClass BRIEF = PseudoClass.getPseudoClass("brief");
    private static final double LOW_FREE_MEMORY_SHARE = 0.1;
    /** Extra width of the state column in one-line rows, where the time stands beside the state. */
    private static final double SINCE_EM = 4.5;

    private final FleetWords words;
    private final Quantities quantities;
    /** The latest row by name. Cells observe these properties, because replacing an item would make the table rebuild all its cells. */
    private final Map<String, ObjectProperty<FleetRow>> latest = new HashMap<>();

    private boolean hasOneLineRows;
    private double fittedEm;
    private long pointerMovedNanos = System.nanoTime() - POINTER_IDLE_NANOS;

    FleetTable(FleetWords words, Locale language, FleetView.Navigation navigation) {
        addEventFilter(MouseEvent.MOUSE_MOVED, event -> pointerMovedNanos = System.nanoTime());
        Consumer<FleetRow> open = navigation::open;
        this.words = words;
        quantities = new Quantities(language);
        setId("fleet-table");
        setPlaceholder(new Label());
        ScreenReaderText.name(this, words.text("column.name"));
        getStyleClass().add("fleet-table");
        widthProperty().subscribe(() -> fit(fittedEm));
        setRowFactory(table -> new Row(open));
        setOnKeyPressed(event -> {
            FleetRow chosen = getSelectionModel().getSelectedItem();
            if (event.getCode() == KeyCode.ENTER && chosen != null) {
                open.accept(chosen);
                event.consume();
            }
        });
        column("state", 12, this::state);
        column("name", 18.5, this::name);
        column("problem", 28, row -> problem(row, navigation));
        column("nodes", 6.5, row -> figure(words.nodes(row)));
        column("memory", 11, this::memory);
        column("commands", 7.5, row -> figure(words.commands(row)));
        column("day", 12.5, DayCell::new);
        column("outage", 9, row -> incident(row, navigation));
    }

    /** Whether the pointer is over a row and has moved recently. An idle pointer must not freeze the row order all day. */
    boolean isPointedAt() {
        return System.nanoTime() - pointerMovedNanos < POINTER_IDLE_NANOS
                && lookupAll(".table-row-cell").stream()
                        .anyMatch(node -> node instanceof Row row && row.isHover() && !row.isEmpty());
    }

    /** Updates the metrics of all rows. With many rows, each takes one line. */
    void updateRows(List<FleetRow> rows) {
        latest.keySet().retainAll(rows.stream().map(FleetRow::name).toList());
        rows.forEach(row -> latest(row).set(row));
        if (hasOneLineRows != rows.size() > MAX_TWO_LINE_ROWS) {
            hasOneLineRows = !hasOneLineRows;
            pseudoClassStateChanged(BRIEF, hasOneLineRows);
            fit(fittedEm);
            refresh();
        }
    }

    private ObjectProperty<FleetRow> latest(FleetRow row) {
        return latest.computeIfAbsent(row.name(), name -> new SimpleObjectProperty<>(row));
    }

    private void column(String id, double em, Function<FleetRow, Node> content) {
        column(id, em, () -> new Content(content));
    }

    private void column(String id, double em, Supplier<TableCell<FleetRow, FleetRow>> cell) {
        TableColumn<FleetRow, FleetRow> column = new TableColumn<>(words.text("column." + id));
        column.setId("fleet-" + id);
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellValueFactory(line -> latest(line.getValue()));
        column.setCellFactory(all -> cell.get());
        if (!(id.equals("state") || id.equals("name") || id.equals("problem") || id.equals("day"))) {
            column.getStyleClass().add("align-right");
        }
        column.setUserData(em);
        getColumns().add(column);
    }

    /** Columns keep their proportions at every size of the font. If they do not fit, the table scrolls sideways. */
    void fit(double em) {
        fittedEm = em;
        for (TableColumn<FleetRow, ?> column : getColumns()) {
            double beside = hasOneLineRows && column.getId().equals("fleet-state") ? SINCE_EM : 0;
            double width = ((Double) column.getUserData() + beside) * em;
            column.setMinWidth(column.getId().equals("fleet-problem") ? width / 2 : width);
            column.setPrefWidth(width);
        }
        boolean fits =
                getColumns().stream().mapToDouble(TableColumn::getMinWidth).sum() + em < getWidth();
        setColumnResizePolicy(fits ? CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN : UNCONSTRAINED_RESIZE_POLICY);
    }

    private Node state(FleetRow row) {
        HealthMark mark = row.mark().orElse(null);
        FontIcon icon = mark == null ? new FontIcon("mdi2l-lan-disconnect") : mark.icon();
        Label name = Parts.label(words.state(row), "fleet-state");
        if (mark != null) {
            Pill.setTone(icon, mark.tone());
            Pill.setTone(name, mark.tone());
        }
        HBox line = new HBox(icon, lines(name, Parts.label(words.sinceInBrief(row), "fleet-second")));
        line.getStyleClass().add("fleet-line");
        return line;
    }

    private Node name(FleetRow row) {
        return lines(
                Parts.label(row.name(), "fleet-name"),
                Parts.label(hasOneLineRows ? words.tags(row) : words.kind(row), "fleet-second"));
    }

    private Node problem(FleetRow row, FleetView.Navigation navigation) {
        Label problem = Parts.paragraph(words.problem(row), "fleet-problem");
        if (row.needsPassword()) {
            Button enter = Parts.button(
                    "fleet-password",
                    words.text("password.enter"),
                    () -> row.settings().ifPresent(navigation::askForPassword),
                    "compact");
            // the keyboard finds the same button on the page of the deployment
            enter.setFocusTraversable(false);
            enter.setOnMouseClicked(Event::consume);
            return Parts.column("fleet-lines", problem, enter);
        }
        String next = words.next(row);
        if (next.isEmpty() || hasOneLineRows) {
            return problem;
        }
        Label second = Parts.paragraph(next, "fleet-next");
        return lines(problem, second);
    }

    /** A link to the row's last incident. Keyboard users reach it through the row's menu. */
    private Node incident(FleetRow row, FleetView.Navigation navigation) {
        Optional<Incident> last = row.lastIncident();
        if (last.isEmpty()) {
            return figure(words.lastIncident(row));
        }
        Hyperlink link = new Hyperlink(words.lastIncident(row));
        link.getStyleClass().add("fleet-incident");
        link.setMinWidth(Region.USE_PREF_SIZE);
        link.setFocusTraversable(false);
        link.setAccessibleHelp(words.text("menu.incident"));
        link.setOnAction(event -> navigation.open(row, last.get()));
        link.setOnMouseClicked(Event::consume);
        return link;
    }

    private Node memory(FleetRow row) {
        Figures figures = row.status().map(DeploymentStatus::figures).orElse(null);
        Label free = figure(words.free(row));
        if (figures == null || figures.limitBytes().isEmpty()) {
            return free;
        }
        double share = (double) figures.freeBytes().orElse(0)
                / Math.max(1, figures.limitBytes().getAsLong());
        // like a disk, the bar fills with what is used
        ProgressBar bar = new ProgressBar(1 - share);
        bar.setAccessibleText(words.text("column.memory") + ": " + free.getText());
        bar.getStyleClass().add("fleet-bar");
        HBox line = new HBox(free, bar);
        line.getStyleClass().add("fleet-figure");
        line.pseudoClassStateChanged(PseudoClass.getPseudoClass("warn"), share < LOW_FREE_MEMORY_SHARE);
        return line;
    }

    private Pane lines(Label first, Label second) {
        first.setMinWidth(hasOneLineRows ? USE_PREF_SIZE : USE_COMPUTED_SIZE);
        Pane lines = hasOneLineRows ? new HBox(first, second) : new VBox(first, second);
        lines.getStyleClass().add("fleet-lines");
        lines.setMaxHeight(USE_PREF_SIZE);
        return lines;
    }

    private static Label figure(String text) {
        Label label = Parts.label(text, "fleet-number");
        label.setMinWidth(Region.USE_PREF_SIZE);
        return label;
    }

    /** A cell that builds its content from the row, and replaces it only when it has changed. */
    private static final class Content extends TableCell<FleetRow, FleetRow> {
        private final Function<FleetRow, Node> content;
        private List<Object> shown = List.of();
        private boolean isStyled;

        Content(Function<FleetRow, Node> content) {
            this.content = content;
        }

        @Override
        protected void updateItem(@Nullable FleetRow row, boolean empty) {
            super.updateItem(row, empty);
            Node made = row == null ? null : content.apply(row);
            String words = made == null ? "" : ScreenReaderText.words(made);
            List<Object> now = row == null ? List.of() : List.of(row.name(), row.deployment(), words);
            // keep the old node if nothing changed: styling, layout and painting cost far more than building it
            if (!now.equals(shown)) {
                shown = now;
                isStyled = false;
                setGraphic(words.isEmpty() ? null : made);
                setAccessibleText(words);
            }
        }

        /** Uses the column's width, because the row passes none. Wrapped text would otherwise take a line per letter, and one outage would fill the page. */
        @Override
        protected double computePrefHeight(double width) {
            if (getGraphic() == null) {
                return 0;
            }
            if (!isStyled && getScene() != null) {
                // new content gets its font only with the next frame
                isStyled = true;
                getGraphic().applyCss();
            }
            double room = getTableColumn().getWidth()
                    - snappedLeftInset()
                    - snappedRightInset()
                    - getFont().getSize();
            return snappedTopInset() + getGraphic().prefHeight(room) + snappedBottomInset();
        }
    }

    private final class DayCell extends TableCell<FleetRow, FleetRow> {
        private final DayChart chart = new DayChart();

        @Override
        protected void updateItem(@Nullable FleetRow row, boolean empty) {
            super.updateItem(row, empty);
            DeploymentStatus status = row == null ? null : row.status().orElse(null);
            setGraphic(status == null ? null : chart);
            if (row != null && status != null) {
                chart.show(status.day(), getFont().getSize());
                double max = status.day().stream()
                        .mapToDouble(slice -> slice.commandsPerSecond().orElse(0))
                        .max()
                        .orElse(0);
                setAccessibleText(words.text("day.text", words.commands(row), quantities.count(max)));
            }
        }
    }

    /** A row is red during an outage. */
    private static final class Row extends TableRow<FleetRow> {
        private static final PseudoClass OUTAGE = PseudoClass.getPseudoClass("outage");

        Row(Consumer<FleetRow> open) {
            setOnMouseClicked(event -> {
                if (event.getButton() == MouseButton.PRIMARY && getItem() != null) {
                    open.accept(getItem());
                }
            });
        }

        @Override
        protected void updateItem(@Nullable FleetRow row, boolean empty) {
            super.updateItem(row, empty);
            pseudoClassStateChanged(
                    OUTAGE,
                    row != null
                            && row.state().filter(HealthState.OUTAGE::equals).isPresent());
        }
    }
}
