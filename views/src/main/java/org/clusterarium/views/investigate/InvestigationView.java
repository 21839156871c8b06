package org.clusterarium.views.investigate;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.investigate.SlowLog;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.investigate.Report.Arrangement;
import org.clusterarium.views.metrics.DotChart;
import org.clusterarium.views.page.Fields;
import org.clusterarium.views.page.PageView;
import org.clusterarium.views.page.ResultTable;
import org.clusterarium.views.page.Segments;
import org.clusterarium.views.words.InvestigationWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;
import org.kordamp.ikonli.javafx.FontIcon;

/** A page with the result of querying all nodes: a summary, a table that can be sorted, filtered and saved, and details of the chosen row. */
public final class InvestigationView extends StackPane {
    private static final KeyCombination FILTER = KeyCombination.valueOf("Shortcut+F");
    /** The progress notice appears only after this time, so that short queries do not show it. */
    private static final long PROGRESS_DELAY_MICROS = 300_000;

    private final Subject subject;
    private final InvestigationViewModel viewModel;
    private final InvestigationWords words;
    private final Messages texts;
    private final DateTimeFormatter clock;
    private final ResultTable table;
    private final DotChart dots;
    private final PageView page;
    private final Segments<Arrangement> arrangements;
    private final TextField filter = new TextField();
    private final Subscription updates;
    private Optional<Arrangement> chosenArrangement = Optional.empty();
    private final VBox facts = new VBox();
    private List<List<Object>> plotted = List.of();
    private Set<List<Object>> marked = Set.of();
    private boolean isFirstResult = true;
    private long askingMicros;

    /** Saves a table as CSV under a suggested name. */
    public interface Saver {
        void save(String name, String csv);
    }

    /**
     * Makes the page of a subject.
     *
     * @param name of the files that the user saves
     * @param saver empty while files cannot be saved
     */
    public InvestigationView(
            Subject subject,
            InvestigationViewModel viewModel,
            Locale language,
            UnaryOperator<String> names,
            String name,
            Supplier<Optional<Saver>> saver) {
        this.subject = subject;
        this.viewModel = viewModel;
        words = new InvestigationWords(language, names);
        texts = Messages.of(InvestigationView.class, "Investigate", language);
        clock = Quantities.timeOfDay(ZoneId.systemDefault());
        table = new ResultTable(words);
        dots = new DotChart(language, this::reveal);
        dots.setId("result-dots");
        ScreenReaderText.name(dots, texts.get("dots"));
        table.setPrefHeight(0);
        VBox.setVgrow(table, Priority.ALWAYS);
        page = new PageView(Parts.column("result-body", dots, table), language);
        page.setOnClose(() -> table.getSelectionModel().clearSelection());
        arrangements = new Segments<>("result-", one -> texts.get("arrangement." + one), one -> {
            chosenArrangement = Optional.of(one);
            updateTable(true);
        });
        filter.setId("result-filter");
        filter.setPrefColumnCount(9);
        filter.setPromptText(texts.get("filter"));
        ScreenReaderText.name(filter, texts.get("filter"));
        filter.textProperty().subscribe(text -> updateTable(true));
        Button refresh = button("refresh", "mdi2r-refresh", viewModel::refresh);
        Button save = button(
                "save",
                "mdi2d-download-outline",
                () -> saver.get()
                        .ifPresent(target -> target.save(name, table.shown().csv())));
        save.setText(texts.get("save"));
        List<Node> tools = new ArrayList<>(List.of(arrangements));
        tools.addAll(subject.tools(viewModel::refresh));
        tools.addAll(List.of(filter, Parts.gap(), refresh, save));
        // the lists give way when a plan takes a part of the width
        tools.stream()
                .filter(tool -> !(tool instanceof ChoiceBox))
                .map(Region.class::cast)
                .forEach(tool -> tool.setMinWidth(USE_PREF_SIZE));
        page.tools(tools.toArray(Node[]::new));
        getChildren().setAll(page);
        addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (FILTER.match(event)) {
                filter.requestFocus();
                event.consume();
            }
        });
        table.setOnChoose(row -> showDetails(new Row(table.shown(), row)));
        table.setOnPut(this::syncWithTable);
        table.getSelectionModel()
                .selectedItemProperty()
                .subscribe(row -> dots.select(row == null ? -1 : plotted.indexOf(row)));
        updates = viewModel.state().subscribe(this::showState);
    }

    private Button button(String id, String icon, Runnable action) {
        Button button = Parts.button("result-" + id, "", new FontIcon(icon), action);
        button.setAccessibleText(texts.get(id));
        Hint.explain(button, texts.get(id + ".help"));
        return button;
    }

    /** The text that rows must contain; empty for all rows. */
    public StringProperty filter() {
        return filter.textProperty();
    }

    /** Called once per frame while the page is shown. */
    public void pulse(long elapsedWallMicros) {
        viewModel.pulse(elapsedWallMicros);
        boolean isFirst = viewModel.state().get().isAsking()
                && viewModel.state().get().report().isEmpty();
        askingMicros = isFirst ? askingMicros + elapsedWallMicros : 0;
        if (askingMicros > PROGRESS_DELAY_MICROS) {
            page.setHeadline(texts.get("asking"), "");
        }
    }

    public void dispose() {
        updates.unsubscribe();
        viewModel.dispose();
    }

    private void showState(InvestigationViewModel.State state) {
        state.failure().ifPresent(reason -> page.note(List.of(texts.get("failed", reason))));
        if (state.report().isEmpty()) {
            page.setHeadline(state.failure().isPresent() ? texts.get("nothing") : "", "");
            table.put(new Table(List.of(), List.of()));
            page.closeDetails();
            isFirstResult = true;
        } else if (!state.isAsking() && state.failure().isEmpty()) {
            show(state.report().get(), state);
        }
    }

    private void show(Report report, InvestigationViewModel.State state) {
        int answered = report.participation().answered();
        InvestigationWords.Summary summary =
                words.partly(report.summary(), answered, report.participation().asked());
        Instant asOf = Instant.ofEpochMilli(TimeUnit.MICROSECONDS.toMillis(state.asOfMicros()));
        page.setHeadline(
                summary.answer(),
                texts.get("age", summary.detail(), clock.format(asOf)).strip());
        List<String> notes = new ArrayList<>(report.notes());
        notes.addAll(words.missing(report.participation()));
        page.note(notes);
        offer(List.copyOf(report.tables().keySet()));
        updateTable(state.isUserRequested());
    }

    /** Lets the user choose where there is more than one arrangement. */
    private void offer(List<Arrangement> all) {
        chosenArrangement = chosenArrangement.filter(all::contains).or(() -> Optional.of(all.getFirst()));
        arrangements.offer(all, chosenArrangement.orElseThrow());
        Parts.show(arrangements, all.size() > 1);
    }

    private void updateTable(boolean isUserRequested) {
        viewModel.state().get().report().ifPresent(report -> {
            Table whole = chosenArrangement
                    .map(report.tables()::get)
                    .orElseGet(() -> report.tables().firstEntry().getValue());
            Table matching = filter.getText().isBlank()
                    ? whole
                    : whole.matching(filter.getText().strip(), words::named);
            table.setPlaceholder(new Label(texts.get(whole.rows().isEmpty() ? "empty" : "empty.filter")));
            marked = whole.equals(report.tables().firstEntry().getValue()) ? report.marked() : Set.of();
            table.mark(marked);
            if (isUserRequested) {
                table.put(matching);
            } else {
                table.renew(matching);
            }
        });
    }

    /** Syncs chart and details with the table, which defers its updates while the pointer is over it. */
    private void syncWithTable() {
        Table shown = table.shown();
        plotted = shown.columns().equals(SlowLog.BY_TIME) ? shown.rows() : List.of();
        Parts.show(dots, !plotted.isEmpty());
        dots.show(plotted.stream()
                .map(row -> new DotChart.Dot((Long) row.get(0), (Long) row.get(1), marked.contains(row)))
                .toList());
        if (isFirstResult && !plotted.isEmpty()) {
            // select the newest highlighted command, so that the page opens with the advice for it
            isFirstResult = false;
            plotted.stream().filter(marked::contains).findFirst().ifPresent(table.getSelectionModel()::select);
        }
        dots.select(table.chosen().map(plotted::indexOf).orElse(-1));
        table.chosen().ifPresent(row -> describe(new Row(shown, row)));
    }

    private void reveal(int dot) {
        table.getSelectionModel().select(plotted.get(dot));
        table.scrollTo(plotted.get(dot));
    }

    /** Shows a row's fields. They are rebuilt only if the row has changed, because the user may be copying one. */
    private void describe(Row row) {
        if (!row.cells().equals(facts.getUserData())) {
            Fields fields = new Fields();
            row.describe(words, 0, fields::add);
            facts.getChildren().setAll(fields);
            facts.setUserData(row.cells());
        }
    }

    private void showDetails(Row row) {
        describe(row);
        VBox content = Parts.column("page-column-content", facts);
        content.getChildren().addAll(subject.rowControls(row));
        page.showDetails(texts.get("details"), content);
    }
}
