package org.clusterarium.views.keyspace;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.util.Subscription;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.model.investigate.Table.Column;
import org.clusterarium.model.investigate.Table.Unit;
import org.clusterarium.model.keyspace.KeyGroup;
import org.clusterarium.model.keyspace.KeyInventory;
import org.clusterarium.model.keyspace.KeyOrigin;
import org.clusterarium.model.keyspace.KeyReport;
import org.clusterarium.model.keyspace.LargeKey;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.investigate.Row;
import org.clusterarium.views.page.PageView;
import org.clusterarium.views.page.ResultTable;
import org.clusterarium.views.page.Segments;
import org.clusterarium.views.words.KeySpaceWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.ReasonWords;

/** The page about all keys: what takes the memory. */
public final class KeySpaceView extends StackPane {
    private final KeySpaceViewModel viewModel;

    private final RowDetails details;
    private final Messages texts;
    private final KeySpaceWords words;
    private final PrefixPane prefixes;
    private final ResultTable table;
    private final StackPane body = new StackPane();
    private final PageView page;
    private final Segments<Part> parts;
    private final CheckBox masters;
    private final HBox reading;
    private final Button cancel;
    private final Subscription updates;
    private Part shown = Part.PREFIXES;

    /** What the user can look at. */
    private enum Part {
        PREFIXES,
        KEYS,
        SLOTS,
        GROWTH
    }

    /**
     * Makes the page.
     *
     * @param openFiles lets the user choose files; empty while that is not possible
     * @param details builds the details of a row
     */
    public KeySpaceView(
            KeySpaceViewModel viewModel, Locale language, Supplier<Optional<Runnable>> openFiles, RowDetails details) {

        this.viewModel = viewModel;
        this.details = details;
        texts = Messages.of(KeySpaceView.class, "Keyspace", language);
        words = new KeySpaceWords(language);
        table = new ResultTable(details.cells());
        prefixes = new PrefixPane(words, texts);
        page = new PageView(body, language);
        page.setOnClose(() -> table.getSelectionModel().clearSelection());

        masters = new CheckBox(texts.get("masters"));
        masters.setId("keys-masters");
        Hint.explain(masters, texts.get("masters.help"));
        Button read = button("read", () -> viewModel.read(new KeyOrigin.Servers(masters.isSelected())));
        read.getStyleClass().add("accent");
        Button files = button("files", () -> openFiles.get().ifPresent(Runnable::run));
        cancel = button("cancel", viewModel::cancel);
        reading = Parts.row("page-tools-group", masters, files, read);
        parts = new Segments<>("keys-", part -> texts.get("part." + part), this::choose);
        page.tools(parts, Parts.gap(), reading, cancel);
        getChildren().setAll(page);
        Parts.style(this, KeySpaceView.class, "Keyspace.css");
        table.setOnChoose(row -> showDetails(new Row(table.shown(), row)));
        updates = Changes.follow(this::show, viewModel.state())
                // the details of a live key must not stay beside the rows of a file
                .and(viewModel
                        .state()
                        .map(KeySpaceViewModel.State::isOfFiles)
                        .subscribe((before, now) -> page.closeDetails()));
    }

    private Button button(String id, Runnable action) {
        Button button = Parts.button("keys-" + id, texts.get(id), action);
        Hint.explain(button, texts.get(id + ".help"));
        return button;
    }

    private void choose(Part part) {
        shown = part;
        page.closeDetails();

        show();
    }

    /** Called once per frame while the page is shown. */
    public void pulse() {
        prefixes.pulse();

        if (viewModel.state().get().isReading()) {
            viewModel.place().ifPresent(place -> page.setHeadline(words.progress(place), ""));
        }
    }

    public void dispose() {
        updates.unsubscribe();
        details.dispose();
    }

    private void show() {
        KeySpaceViewModel.State state = viewModel.state().get();

        Parts.show(reading, !state.isReading());
        Parts.show(masters, state.failure().isPresent() || masters.isSelected());
        Parts.show(cancel, state.isReading());
        parts.offer(
                Stream.of(Part.values())
                        .filter(part -> part != Part.GROWTH || state.before().isPresent())
                        .toList(),
                shown);

        state.keys().ifPresentOrElse(keys -> show(keys, state), () -> {
            page.setHeadline(
                    texts.get(state.isReading() ? "asking" : "empty"),
                    state.isReading() ? "" : texts.get("empty.next"));
            clear();
            page.note(List.of());
        });
        state.failure()
                .ifPresent(
                        failure -> page.note(List.of(new ReasonWords(texts.locale(), NodeId::shortForm).of(failure))));
    }

    /** Clears the page. Leftover details of another deployment could lead to a plan for it. */
    private void clear() {
        body.getChildren().clear();
        page.closeDetails();
    }

    private void show(KeyInventory keys, KeySpaceViewModel.State state) {
        KeyReport report = keys.report();
        String answer = switch (shown) {
            case KEYS -> {
                list(KeyTables.largest(report));
                yield words.largestKey(report);
            }
            case SLOTS -> {
                list(KeyTables.slots(report));
                yield words.largestSlot(report);
            }
            case GROWTH -> {
                KeyReport before = state.before().orElse(report);
                list(KeyTables.growth(before, report));
                yield words.growth(before, report);
            }
            case PREFIXES -> {
                prefixes.show(report.prefixes());
                body.getChildren().setAll(prefixes);
                yield words.largestPrefix(report);
            }
        };
        String detail = viewModel.isOfLab() ? texts.get("lab.detail", words.detail(keys)) : words.detail(keys);
        page.setHeadline(answer, shown == Part.KEYS ? texts.get("largest.detail", detail) : detail);
        page.note(words.gaps(keys));
    }

    private void list(Table rows) {
        table.setPlaceholder(new Label(texts.get("none")));
        table.put(rows);
        body.getChildren().setAll(table);
    }

    private void showDetails(Row row) {
        List<LargeKey> inside = shown == Part.SLOTS
                ? viewModel
                        .state()
                        .get()
                        .keys()
                        .map(keys -> keys.report().largestIn(row.text("slot")))
                        .orElse(List.of())
                : List.of();
        boolean isOfFile = viewModel.state().get().isOfFiles();
        page.showDetails(texts.get("details." + shown, row.cells().getFirst()), details.of(row, inside, isOfFile));
    }

    /** Lists of a key report as tables. */
    static final class KeyTables {
        private static final Column KEYS = new Column("keys", Unit.COUNT);
        private static final Column MEMORY = new Column("memoryBytes", Unit.BYTES);

        private KeyTables() {}

        /** The largest keys of each type. */
        static Table largest(KeyReport report) {
            return new Table(
                            List.of(
                                    new Column("key", Unit.TEXT),
                                    new Column("type", Unit.TEXT),
                                    MEMORY,
                                    new Column("elements", Unit.COUNT),
                                    new Column("slot", Unit.TEXT),
                                    new Column("database", Unit.TEXT)),
                            report.largest().stream()
                                    .<List<Object>>map(key -> List.of(
                                            key.name(),
                                            key.type().name(),
                                            key.bytes(),
                                            key.elements() == 0 ? Table.UNKNOWN : key.elements(),
                                            Integer.toString(key.slot()),
                                            key.database() == 0 ? Table.UNKNOWN : Integer.toString(key.database())))
                                    .toList())
                    .sortedBy(MEMORY.name());
        }

        static Table slots(KeyReport report) {
            return groups(
                    "slot", report.slots().stream().sorted(KeyGroup.BY_MEMORY).toList());
        }

        /** The change in keys and memory per prefix between two reports. */
        static Table growth(KeyReport before, KeyReport now) {
            return groups("prefix", now.prefixGrowth(before));
        }

        private static Table groups(String name, List<KeyGroup> groups) {
            return new Table(
                    List.of(new Column(name, Unit.TEXT), KEYS, MEMORY),
                    groups.stream()
                            .<List<Object>>map(group -> List.of(group.name(), group.keys(), group.bytes()))
                            .toList());
        }
    }
}
