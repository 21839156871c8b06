package org.clusterarium.views.keyspace;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.HBox;
import org.clusterarium.model.investigate.HotKeys.Way;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Reasons;
import org.clusterarium.views.investigate.Report;
import org.clusterarium.views.words.HotKeyWords;
import org.clusterarium.views.words.InvestigationWords;
import org.clusterarium.views.words.InvestigationWords.Summary;
import org.clusterarium.views.words.Messages;

/** The part of the page about hot keys: the user reads what the search costs before it begins. */
final class HotKeysPane {
    private final HotKeysViewModel viewModel;
    private final Messages texts;
    private final HotKeyWords words;
    private final InvestigationWords missing;
    private final CheckBox clients;
    private final Button start;
    private final Button stop;
    private final HBox starting;
    private final HBox tools;
    private boolean isPermitted;

    /** @param changed the user has chosen another way */
    HotKeysPane(HotKeysViewModel viewModel, Locale language, Messages texts, Runnable changed) {
        this.viewModel = viewModel;
        this.texts = texts;
        words = new HotKeyWords(language);
        missing = new InvestigationWords(language);
        clients = new CheckBox(texts.get("clients"));
        clients.setId("hotkeys-clients");
        Hint.explain(clients, texts.get("clients.help"));
        clients.selectedProperty().subscribe((before, now) -> changed.run());
        start = Parts.shrinkingButton(
                "hotkeys-search", texts.get("search"), () -> way().ifPresent(viewModel::search), "accent");
        stop = Parts.shrinkingButton("hotkeys-stop", texts.get("stop"), viewModel::stop);
        starting = new HBox(start);
        tools = Parts.row("page-tools-group", clients, starting, stop);
    }

    /** They are of use only while this part is shown. */
    HBox tools() {
        return tools;
    }

    void prepare() {
        viewModel.prepare();
    }

    private Optional<Way> way() {
        return viewModel.state().get().way().map(best -> clients.isSelected() ? Way.MONITOR : best);
    }

    /** Called once per frame while the page is shown: the user can switch to operate mode meanwhile. */
    void pulse() {
        if (viewModel.isPermitted() != isPermitted) {
            permit();
        }
    }

    private void permit() {
        isPermitted = viewModel.isPermitted();
        start.setDisable(!isPermitted || viewModel.state().get().way().isEmpty());
        Reasons.explain(starting, start, texts.get(isPermitted ? "search.help" : "search.observing"));
    }

    Summary summary() {
        if (viewModel.state().get().equals(HotKeysViewModel.State.NOTHING)) {
            // another deployment is shown
            viewModel.prepare();
        }
        HotKeysViewModel.State state = viewModel.state().get();
        permit();
        Parts.show(start, !state.isSearching());
        Parts.show(stop, state.isSearching());
        String cost =
                way().map(way -> words.cost(way, HotKeysViewModel.SECONDS)).orElse("");
        return state.isSearching()
                ? new Summary(texts.get("searching"), cost)
                : fitting()
                        .map(report -> missing.partly(
                                report.summary(),
                                report.participation().answered(),
                                report.participation().asked()))
                        .orElseGet(() -> new Summary(texts.get("hot"), cost));
    }

    List<String> notes() {
        HotKeysViewModel.State state = viewModel.state().get();
        List<String> notes = new ArrayList<>(state.failure().stream().toList());
        state.report().ifPresent(report -> notes.addAll(missing.missing(report.participation())));
        return notes;
    }

    Optional<Table> table() {
        return fitting().map(HotKeysPane::table);
    }

    private static Table table(Report report) {
        return report.tables().firstEntry().getValue();
    }

    /** The last result, unless it was found in another way than the user wants now. */
    private Optional<Report> fitting() {
        return viewModel
                .state()
                .get()
                .report()
                .filter(report ->
                        !clients.isSelected() || table(report).columns().equals(Way.MONITOR.columns()));
    }
}
