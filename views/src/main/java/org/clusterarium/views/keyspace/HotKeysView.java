package org.clusterarium.views.keyspace;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.util.Subscription;
import org.clusterarium.model.investigate.HotKeys.Method;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.control.DisabledHints;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.investigate.Report;
import org.clusterarium.views.investigate.Row;
import org.clusterarium.views.page.PageView;
import org.clusterarium.views.page.ResultTable;
import org.clusterarium.views.words.HotKeyWords;
import org.clusterarium.views.words.InvestigationWords;
import org.clusterarium.views.words.InvestigationWords.Summary;
import org.clusterarium.views.words.Messages;

/** The page about hot keys: the user reads what the search costs before it begins. */
public final class HotKeysView extends StackPane {
    private final HotKeysViewModel viewModel;
    private final Messages texts;
    private final HotKeyWords words;
    private final InvestigationWords investigationWords;
    private final CheckBox showClients;
    private final Button start;
    private final Button stop;
    private final HBox startHolder;
    private final ResultTable table;
    private final StackPane body = new StackPane();
    private final PageView page;
    private final Subscription updates;
    private boolean isPermitted;

    /** @param details builds the details of a row */
    public HotKeysView(HotKeysViewModel viewModel, Locale language, RowDetails details) {
        this.viewModel = viewModel;
        texts = Messages.of(HotKeysView.class, "Keyspace", language);
        words = new HotKeyWords(language);
        investigationWords = details.cells();
        showClients = new CheckBox(texts.get("clients"));
        showClients.setId("hotkeys-clients");
        Hint.explain(showClients, texts.get("clients.help"));
        showClients.selectedProperty().subscribe((before, now) -> show());
        start = Parts.shrinkingButton(
                "hotkeys-search", texts.get("search"), () -> method().ifPresent(viewModel::search), "accent");
        stop = Parts.shrinkingButton("hotkeys-stop", texts.get("stop"), viewModel::stop);
        startHolder = new HBox(start);
        table = new ResultTable(investigationWords);
        table.setPlaceholder(new Label(texts.get("none")));
        page = new PageView(body, language);
        page.setOnClose(() -> table.getSelectionModel().clearSelection());
        page.tools(startHolder, stop, showClients);
        table.setOnChoose(cells -> {
            Row row = new Row(table.shown(), cells);
            page.showDetails(texts.get("details.HOT", row.cells().getFirst()), details.of(row, List.of(), false));
        });
        getChildren().setAll(page);
        Parts.style(this, HotKeysView.class, "Keyspace.css");
        viewModel.prepare();
        updates = Changes.follow(this::show, viewModel.state())
                .and(details::dispose)
                .and(viewModel::dispose);
    }

    public void dispose() {
        updates.unsubscribe();
    }

    private void show() {
        page.note(notes());
        Summary summary = updateButtonsAndSummarize();
        page.setHeadline(summary.answer(), summary.detail());
        matchingReport()
                .map(HotKeysView::table)
                .ifPresentOrElse(
                        rows -> {
                            table.put(rows);
                            body.getChildren().setAll(table);
                        },
                        () -> {
                            body.getChildren().clear();
                            page.closeDetails();
                        });
    }

    private Optional<Method> method() {
        return viewModel.state().get().method().map(best -> showClients.isSelected() ? Method.MONITOR : best);
    }

    /** Called once per frame while the page is shown: the user can switch to operate mode meanwhile. */
    public void pulse() {
        if (viewModel.isPermitted() != isPermitted) {
            show();
        }
    }

    private void updateStartButton() {
        isPermitted = viewModel.isPermitted();
        start.setDisable(!isPermitted || viewModel.state().get().method().isEmpty());
        DisabledHints.explain(startHolder, start, texts.get(isPermitted ? "search.help" : "search.observing"));
    }

    private Summary updateButtonsAndSummarize() {
        if (viewModel.state().get().equals(HotKeysViewModel.State.NOTHING)) {
            // ask for the search method again: the state is reset when another deployment is shown
            viewModel.prepare();
        }
        HotKeysViewModel.State state = viewModel.state().get();
        updateStartButton();
        Parts.show(start, !state.isSearching());
        Parts.show(stop, state.isSearching());
        String cost = method().map(method -> words.cost(method, HotKeysViewModel.SECONDS))
                .orElse("");
        return state.isSearching()
                ? new Summary(texts.get("searching"), cost)
                : matchingReport()
                        .map(report -> investigationWords.partly(
                                report.summary(),
                                report.participation().answered(),
                                report.participation().asked()))
                        .orElseGet(() -> new Summary(texts.get("hot"), cost));
    }

    private List<String> notes() {
        HotKeysViewModel.State state = viewModel.state().get();
        List<String> notes = new ArrayList<>(state.failure().stream().toList());
        if (!viewModel.isPermitted()) {
            notes.add(texts.get("search.observing"));
        }
        state.report().ifPresent(report -> notes.addAll(investigationWords.missing(report.participation())));
        return notes;
    }

    private static Table table(Report report) {
        return report.tables().firstEntry().getValue();
    }

    /** The last result; empty if the user now wants to see clients and it was not made with MONITOR. */
    private Optional<Report> matchingReport() {
        return viewModel
                .state()
                .get()
                .report()
                .filter(report ->
                        !showClients.isSelected() || table(report).columns().equals(Method.MONITOR.columns()));
    }
}
