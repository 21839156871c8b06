package org.clusterarium.views.nodes;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.StackPane;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.NodeVitals;
import org.clusterarium.views.control.NodeGlyph;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;
import org.jspecify.annotations.Nullable;

/** The nodes as a table that sorts by any figure; a line that is chosen is the selected node everywhere. */
public final class NodesView extends StackPane {
    private static final PseudoClass SLOW = PseudoClass.getPseudoClass("slow");
    private static final PseudoClass SILENT = PseudoClass.getPseudoClass("silent");

    private static final long MILLIS_PER_SECOND = 1_000;

    /** The ids of the text columns; all other columns are numeric. */
    private static final Set<String> TEXT_COLUMNS = Set.of("shard", "name", "role", "version");

    private final NodesViewModel viewModel;
    private final Messages texts;
    private final ObservableList<NodeRow> rows = FXCollections.observableArrayList();
    private final TableView<NodeRow> table = new TableView<>();
    private final Subscription updates;
    /** A hidden label that supplies the table's font at every zoom. */
    private final Label ruler = new Label();

    private final NodeColumns columns = new NodeColumns(this::fit);
    private boolean isUpdatingRows;
    private ToLongFunction<NodeId> memoryLimits = any -> 0;

    /** @param texts of the bundle {@code Nodes} */
    public NodesView(NodesViewModel viewModel, SelectionViewModel selection, Messages texts) {
        this.viewModel = viewModel;
        this.texts = texts;
        Quantities quantities = new Quantities(texts.locale());
        Parts.style(this, NodesView.class, "Nodes.css");
        table.setId("nodes-table");
        ScreenReaderText.name(table, texts.get("title"));
        table.getStyleClass().add("nodes-table");
        table.setPlaceholder(new Label(texts.get("none")));
        add("shard", NodeRow::shard, row -> row.shard() < 0 ? "" : Integer.toString(row.shard() + 1));
        add("name", NodeRow::name, NodeRow::name);
        add(
                "role",
                NodeRow::isMaster,
                row -> texts.get(!row.answers() ? "silent" : row.isMaster() ? "master" : "replica"));
        add("slots", NodeRow::slots, row -> row.slots() == 0 ? "" : quantities.count(row.slots()));
        add(
                "keys",
                NodeRow::keys,
                row -> row.keys() == NodeRow.UNKNOWN ? Quantities.UNKNOWN : quantities.count(row.keys()));
        add("memory", NodeRow::memoryBytes, row -> memory(row, quantities));
        add("commands", NodeRow::commandsPerSecond, row -> quantities.count(row.commandsPerSecond()));
        add("lag", row -> row.lagBytes().orElse(-1), row -> text(row.lagBytes(), quantities::bytes));
        add(
                "answer",
                row -> row.answers() ? row.p95Latency().orElse(-1) : Long.MAX_VALUE,
                row -> text(row.p95Latency(), quantities::millis));
        add("worst", row -> row.maxLatency().orElse(-1), row -> text(row.maxLatency(), quantities::millis));
        add("version", NodeRow::version, NodeRow::version);
        addVitals(quantities);
        table.setTableMenuButtonVisible(true);
        table.setItems(rows);
        table.setSortPolicy(all -> {
            show(viewModel.rows().get(), false);
            return true;
        });
        Parts.show(ruler, false);
        getChildren().setAll(table, ruler);
        updates = Subscription.combine(
                ruler.fontProperty().subscribe(font -> fit()),
                table.widthProperty().subscribe(width -> fit()),
                viewModel.rows().subscribe(now -> show(now, table.isHover())),
                table.getSelectionModel().selectedItemProperty().subscribe(chosen -> {
                    if (chosen != null && !isUpdatingRows) {
                        selection.node().set(Optional.of(chosen.id()));
                    }
                }));
    }

    /** Adds the columns of {@link NodeVitals}. Simulations and recordings have no such figures. */
    private void addVitals(Quantities quantities) {
        addVital("clients", NodeVitals::clients, quantities::count);
        addVital("unsaved", NodeVitals::unsavedChanges, quantities::count);
        addVital("slowlog", NodeVitals::slowCommands, quantities::count);
        addVital("uptime", NodeVitals::uptimeSeconds, seconds -> quantities.duration(seconds * MILLIS_PER_SECOND));
        addVital("hits", vitals -> hundredths(vitals.hitRate()), percent -> percent + " %");
        addVital(
                "fragmentation",
                vitals -> hundredths(vitals.fragmentation()),
                ratio -> String.format(texts.locale(), "%.2f", ratio / 100.0));
    }

    private static OptionalLong hundredths(OptionalDouble ratio) {
        return ratio.isPresent() ? OptionalLong.of(Math.round(ratio.getAsDouble() * 100)) : OptionalLong.empty();
    }

    private void addVital(String id, Function<NodeVitals, OptionalLong> figure, Function<Long, String> words) {
        Function<NodeRow, OptionalLong> value = row -> row.vitals().map(figure).orElse(OptionalLong.empty());
        add(id, row -> value.apply(row).orElse(-1), row -> text(value.apply(row), words));
    }

    private static String text(OptionalLong figure, Function<Long, String> words) {
        return figure.isPresent() ? words.apply(figure.getAsLong()) : "";
    }

    private <T extends Comparable<? super T>> void add(
            String id, Function<NodeRow, T> value, Function<NodeRow, String> text) {
        TableColumn<NodeRow, NodeRow> column = new TableColumn<>(texts.get("column." + id));
        // hide the figures of a node that does not reply, because they are stale
        Function<NodeRow, String> shown =
                row -> row.answers() || TEXT_COLUMNS.contains(id) || id.equals("slots") ? text.apply(row) : "";
        column.setId("nodes-" + id);
        column.setCellValueFactory(line -> new ReadOnlyObjectWrapper<>(line.getValue()));
        column.setComparator(Comparator.comparing(value));
        if (!TEXT_COLUMNS.contains(id)) {
            column.getStyleClass().add("align-right");
        }
        column.setCellFactory(all -> new TableCell<>() {
            private final NodeGlyph glyph = new NodeGlyph();

            {
                getStyleClass().addAll(column.getStyleClass());
            }

            @Override
            protected void updateItem(@Nullable NodeRow row, boolean empty) {
                super.updateItem(row, empty);
                setText(row == null ? "" : shown.apply(row));
                if (id.equals("role")) {
                    setGraphic(row == null ? null : glyph);
                    Optional.ofNullable(row).ifPresent(one -> glyph.show(one.isMaster(), !one.answers(), one.shard()));
                }
                pseudoClassStateChanged(SLOW, row != null && standsOut(row, id));
                pseudoClassStateChanged(SILENT, row != null && !row.answers());
            }
        });
        table.getColumns().add(column);
        columns.add(new NodeColumns.Column(id, column, shown, row -> standsOut(row, id)));
    }

    private void fit() {
        columns.fit(rows, table.getWidth(), ruler.getFont());
    }

    /** Whether this figure is much worse than usual. */
    private static boolean standsOut(NodeRow row, String column) {
        return switch (column) {
            case "worst" -> row.isSlow();
            case "unsaved" -> row.vitals().filter(NodeVitals::failsToSave).isPresent();
            case "lag" -> NodeStatus.isLagging(row.lagBytes());
            default -> false;
        };
    }

    /** Called once per frame while the page is shown. */
    public void pulse(long elapsedWallMicros) {
        viewModel.pulse(elapsedWallMicros);
    }

    public void dispose() {
        updates.unsubscribe();
    }

    /** @param keepsOrder while the pointer is over the table: a click must not hit another node */
    private void show(List<NodeRow> now, boolean keepsOrder) {
        NodeRow chosen = table.getSelectionModel().getSelectedItem();
        isUpdatingRows = true;
        Map<NodeId, Integer> places = new HashMap<>();
        rows.forEach(row -> places.put(row.id(), places.size()));
        Comparator<NodeRow> order = keepsOrder
                ? Comparator.comparing(row -> places.getOrDefault(row.id(), places.size()))
                : Objects.requireNonNullElse(table.getComparator(), (_, _) -> 0);
        rows.setAll(now.stream().sorted(order).toList());
        fit();
        if (chosen != null) {
            now.stream()
                    .filter(row -> row.id().equals(chosen.id()))
                    .findFirst()
                    .ifPresent(table.getSelectionModel()::select);
        }
        isUpdatingRows = false;
    }

    /** Sets the source of each node's {@code maxmemory} in bytes, which is 0 without a known limit. */
    public void setMemoryLimits(ToLongFunction<NodeId> source) {
        memoryLimits = source;
    }

    private String memory(NodeRow row, Quantities quantities) {
        if (row.memoryBytes() == NodeRow.UNKNOWN) {
            return Quantities.UNKNOWN;
        }
        String used = quantities.bytes(row.memoryBytes());
        long limit = memoryLimits.applyAsLong(row.id());
        return limit == 0 ? used : texts.get("memory.share", used, Math.round(100.0 * row.memoryBytes() / limit));
    }
}
