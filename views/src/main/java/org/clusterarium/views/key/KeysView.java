package org.clusterarium.views.key;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.util.Subscription;
import org.clusterarium.model.key.KeySearch;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.page.PageView;
import org.clusterarium.views.words.InvestigationWords;
import org.clusterarium.views.words.KeyWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** The page on which users find keys by name, and browse them by prefix; the chosen key is described at the right. */
public final class KeysView extends StackPane {
    private final KeySearchViewModel search;
    private final KeyDetailsViewModel key;
    private final Messages texts;
    private final KeyWords words;
    private final DateTimeFormatter clock;
    private final KeyTree tree;
    private final PageView page;
    private final KeyDetailsView details;
    private final TextField pattern = new TextField();
    private final Button start = Parts.button("key-search", "", this::startOrStop);
    private final Subscription updates;
    private List<KeySearch.Match> listed = List.of();

    /** @param saver saves a table under a name; empty while files cannot be saved */
    public KeysView(KeySearchViewModel search, Locale language, Supplier<Optional<BiConsumer<String, String>>> saver) {
        this.search = search;
        this.key = search.chosen();
        texts = Messages.of(KeyDetailsView.class, "Key", language);
        words = new KeyWords(language);
        clock = Quantities.timeOfDay(ZoneId.systemDefault());
        tree = new KeyTree(language, search::nameOf, chosen -> key.open(chosen.name(), chosen.database()));
        page = new PageView(tree, language);
        details = new KeyDetailsView(key, language);
        pattern.setId("key-pattern");
        pattern.setPromptText(texts.get("pattern"));
        ScreenReaderText.name(pattern, texts.get("pattern"));
        pattern.setOnAction(event -> startSearch());
        HBox.setHgrow(pattern, Priority.ALWAYS);
        Button save = Parts.button(
                texts.get("save.table"), () -> saver.get().ifPresent(target -> target.accept("keys", csv())));
        save.disableProperty()
                .bind(search.state()
                        .map(now -> now.isEmpty() || now.get().found().isEmpty()));
        page.tools(pattern, start, edits(), save);
        getChildren().setAll(page);
        Parts.style(this, KeysView.class, "Key.css");
        updates = Subscription.combine(
                search.state().subscribe(this::show), key.shown().subscribe(this::showKey));
        page.setOnClose(() -> {
            tree.getSelectionModel().clearSelection();
            key.close();
        });
    }

    /** Called once per frame while the page is shown. */
    public void pulse() {
        search.begin();
        tree.showSlots(search.hasSlots());
    }

    public void dispose() {
        updates.unsubscribe();
        details.dispose();
    }

    private MenuButton edits() {
        MenuItem none = new MenuItem(texts.get("edits.none"));
        none.setDisable(true);
        // a menu without items does not open
        MenuButton menu = new MenuButton(texts.get("edits"), null, none);
        menu.setId("key-edits");
        Hint.explain(menu, texts.get("edits.help"));
        menu.setOnShowing(event -> menu.getItems()
                .setAll(
                        key.edits().isEmpty()
                                ? List.of(none)
                                : key.edits().stream().map(this::item).toList()));
        return menu;
    }

    private MenuItem item(KeyDetailsViewModel.AppliedChange made) {
        MenuItem item = new MenuItem(words.action(made.key(), made.change()));
        item.setMnemonicParsing(false);
        item.setOnAction(event -> {
            tree.getSelectionModel().clearSelection();
            key.open(made);
        });
        return item;
    }

    private String csv() {
        return KeySearch.table(search.state()
                        .get()
                        .map(KeySearchViewModel.State::found)
                        .orElse(List.of()))
                .csv();
    }

    private boolean isRunning() {
        return search.state().get().filter(KeySearchViewModel.State::isRunning).isPresent();
    }

    private void startOrStop() {
        if (isRunning()) {
            search.stop();
        } else {
            startSearch();
        }
    }

    private void startSearch() {
        search.find(pattern.getText());
    }

    private void show(Optional<KeySearchViewModel.State> state) {
        start.setText(texts.get(isRunning() ? "stop" : "search"));
        if (state.isEmpty()) {
            page.setHeadline(texts.get("answer"), texts.get("detail", KeySearchViewModel.MAX));
            pattern.clear();
            listed = List.of();
            tree.show(listed);
            page.note(List.of());
            return;
        }
        KeySearchViewModel.State now = state.get();
        boolean isComplete =
                !now.isRunning() && !now.isStopped() && now.failure().isEmpty();
        InvestigationWords.Summary summary =
                words.found(now.search(), now.found().size(), now.seen(), now.all(), isComplete);
        // the total lacks the keys of a master that has failed
        String progress = now.failure().isEmpty() ? summary.detail() : "";
        page.setHeadline(
                summary.answer(),
                now.isRunning()
                        ? texts.get("searching", progress)
                        : texts.get(
                                        "searched",
                                        progress,
                                        clock.format(Instant.EPOCH.plus(now.startMicros(), ChronoUnit.MICROS)))
                                .strip());
        page.note(now.failure().map(words::problem).stream().toList());
        // a long search reports progress many times a second without finding anything new
        if (!now.found().equals(listed)) {
            listed = now.found();
            tree.show(listed);
        }
    }

    private void showKey(Optional<KeyDetailsViewModel.Shown> shown) {
        if (shown.isPresent()) {
            shown.get().details().ifPresent(tree::update);
            page.showDetails(shown.get().key().name(), details);
        } else {
            page.closeDetails();
        }
    }
}
