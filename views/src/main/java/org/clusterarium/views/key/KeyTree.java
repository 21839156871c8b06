package org.clusterarium.views.key;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeTableCell;
import javafx.scene.control.TreeTableColumn;
import javafx.scene.control.TreeTableView;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeySearch.Match;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.page.ShareBar;
import org.clusterarium.views.words.InvestigationWords;
import org.clusterarium.views.words.KeyWords;
import org.clusterarium.views.words.Quantities;
import org.jspecify.annotations.Nullable;

/** Keys by their prefixes, with type, size and expiry. The user can sort by every column. Ctrl+C copies the chosen name. */
final class KeyTree extends TreeTableView<KeyRow> {
    private static final KeyCombination COPY = KeyCombination.valueOf("Shortcut+C");
    /** Up to this many keys fit on the page, so all prefixes are expanded. */
    private static final int MAX_UNFOLDED_KEYS = 12;

    private static final PseudoClass FLAT = PseudoClass.getPseudoClass("flat");
    private static final Comparator<KeyRow> BY_SIZE = Comparator.comparingLong(KeyRow::bytes);

    private final KeyWords words;
    private final InvestigationWords headings;
    private final Quantities quantities;
    private final Set<String> unfolded = new HashSet<>();
    private long allBytes;
    private boolean isRenewing;
    private boolean needsIndent;

    /** @param onChoose gets the key that the user has chosen */
    KeyTree(Locale language, Function<NodeAddress, String> nodeNames, Consumer<KeyId> onChoose) {
        super(new TreeItem<>());
        words = new KeyWords(language);
        headings = new InvestigationWords(language);
        quantities = new Quantities(language);
        setId("key-tree");
        ScreenReaderText.name(this, headings.tableName());
        getStyleClass().add("result-table");
        setShowRoot(false);
        setPlaceholder(new Label(""));
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_ALL_COLUMNS);
        addColumns(nodeNames);
        getSelectionModel().selectedItemProperty().subscribe(item -> {
            if (!isRenewing) {
                chosen().flatMap(KeyRow::found).ifPresent(key -> onChoose.accept(key.key()));
            }
        });
        addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (COPY.match(event)) {
                chosen().ifPresent(row -> Clip.copy(row.name()));
                event.consume();
            }
        });
    }

    private void addColumns(Function<NodeAddress, String> nodeNames) {
        add("key", 340, row -> row.name() + (row.found().isEmpty() ? "*" : ""), Comparator.comparing(KeyRow::name));
        add("type", 110, this::type, Comparator.comparingLong(KeyRow::keys).thenComparing(this::type));
        add("bytes", 210, row -> row.bytes() > 0 ? quantities.bytes(row.bytes()) : Quantities.UNKNOWN, BY_SIZE);
        add("expires", 120, row -> row.facts().map(words::expiry).orElse(""), Comparator.comparingLong(KeyTree::ttl));
        Function<KeyRow, String> node =
                row -> row.found().map(key -> nodeNames.apply(key.node())).orElse("");
        add(
                "slot",
                100,
                row -> row.found().map(key -> quantities.count(slot(row))).orElse(""),
                Comparator.comparingInt(KeyTree::slot));
        add("node", 170, node, Comparator.comparing(node));
    }

    /** Shows or hides the column of slots, which only a cluster has. */
    void showSlots(boolean areShown) {
        getColumns().stream()
                .filter(column -> column.getStyleClass().contains("key-column-slot"))
                .forEach(column -> column.setVisible(areShown));
    }

    private String type(KeyRow row) {
        return row.found().isEmpty()
                ? words.keys(row.keys())
                : row.facts().map(KeyDetails.Facts::typeName).orElse(Quantities.UNKNOWN);
    }

    private static long ttl(KeyRow row) {
        return row.facts()
                .map(facts -> facts.ttlMillis().orElse(Long.MAX_VALUE))
                .orElse(Long.MAX_VALUE);
    }

    private static int slot(KeyRow row) {
        return row.found().map(key -> key.key().slot()).orElse(-1);
    }

    /** @param weight its share of the width, beside those of the other columns */
    private void add(String name, int weight, Function<KeyRow, String> text, Comparator<KeyRow> order) {
        TreeTableColumn<KeyRow, KeyRow> column =
                new TreeTableColumn<>(headings.heading(new Table.Column(name, Table.Unit.TEXT)));
        column.getStyleClass().add("key-column-" + name);
        column.setPrefWidth(weight);
        column.setComparator(order);
        column.setCellValueFactory(row -> row.getValue().valueProperty());
        column.setCellFactory(all -> new Cell(text, name.equals("bytes")));
        getColumns().add(column);
    }

    /** Shows these keys. Expanded prefixes stay expanded, and the selected row stays selected. */
    void show(List<Match> keys) {
        Optional<String> before = chosen().map(KeyRow::name);
        List<KeyRow> rows = KeyRow.tree(keys);
        allBytes = rows.stream().mapToLong(KeyRow::bytes).sum();
        pseudoClassStateChanged(
                FLAT, rows.stream().allMatch(row -> row.children().isEmpty()));
        isRenewing = true;
        getSelectionModel().clearSelection();
        getRoot().getChildren().setAll(items(rows, keys.size() <= MAX_UNFOLDED_KEYS));
        sort();
        before.flatMap(name -> find(getRoot(), row -> row.name().equals(name))).ifPresent(getSelectionModel()::select);
        isRenewing = false;
        needsIndent = true;
    }

    /** Lays the rows out once more after new keys. JavaFX indents a row by the widest arrow that it has measured before that row. */
    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        if (needsIndent) {
            needsIndent = false;
            Platform.runLater(this::refresh);
        }
    }

    /** Corrects the row of a key, which the user may have changed since the search. */
    void update(KeyDetails details) {
        find(getRoot(), row -> row.found().map(Match::key).equals(Optional.of(details.key())))
                .ifPresent(item -> item.setValue(item.getValue().with(details)));
    }

    private List<TreeItem<KeyRow>> items(List<KeyRow> rows, boolean isUnfolded) {
        List<TreeItem<KeyRow>> items = new ArrayList<>();
        for (KeyRow row : rows) {
            TreeItem<KeyRow> item = new TreeItem<>(row);
            item.getChildren().setAll(items(row.children(), isUnfolded));
            item.setExpanded(isUnfolded || rows.size() == 1 || unfolded.contains(row.name()));
            item.expandedProperty().subscribe((before, isOpen) -> {
                unfolded.remove(row.name());
                if (isOpen) {
                    unfolded.add(row.name());
                }
            });
            items.add(item);
        }
        return items;
    }

    private static Optional<TreeItem<KeyRow>> find(TreeItem<KeyRow> parent, Predicate<KeyRow> isWanted) {
        return parent.getChildren().stream()
                .flatMap(item -> isWanted.test(item.getValue()) ? Stream.of(item) : find(item, isWanted).stream())
                .findFirst();
    }

    private Optional<KeyRow> chosen() {
        return Optional.ofNullable(getSelectionModel().getSelectedItem()).map(TreeItem::getValue);
    }

    private final class Cell extends TreeTableCell<KeyRow, KeyRow> {
        private static final PseudoClass PREFIX = PseudoClass.getPseudoClass("prefix");

        private final Function<KeyRow, String> text;
        private final boolean hasBar;

        Cell(Function<KeyRow, String> text, boolean hasBar) {
            this.text = text;
            this.hasBar = hasBar;
        }

        @Override
        protected void updateItem(@Nullable KeyRow row, boolean empty) {
            super.updateItem(row, empty);
            setText(row == null ? "" : text.apply(row));
            setGraphic(row != null && hasBar ? new ShareBar(row.bytes(), allBytes) : null);
            pseudoClassStateChanged(PREFIX, row != null && row.found().isEmpty());
        }
    }
}
