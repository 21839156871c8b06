package org.clusterarium.views.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import javafx.application.Platform;
import javafx.collections.ListChangeListener;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.console.CommandInfo;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.console.ConsoleViewModel.Entry;
import org.clusterarium.views.console.ConsoleViewModel.State;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.page.Fields;
import org.clusterarium.views.page.PageView;
import org.clusterarium.views.page.Segments;
import org.clusterarium.views.words.Messages;

/** The page on which a person types commands for one node or all. The column at the right describes the command that is being typed. */
public final class ConsoleView extends StackPane {
    private static final KeyCombination CLEAR = KeyCombination.valueOf("Shortcut+L");
    private static final KeyCombination AGREE = KeyCombination.valueOf("Shortcut+Enter");
    /** The "running" notice appears only after this time, so that short commands do not show it. */
    private static final long RUNNING_NOTICE_MICROS = 300_000;

    /** Matches no command name, so the help is built again. */
    private static final String HELP_OUTDATED = "?";

    private final ConsoleViewModel viewModel;
    private final ConsoleWords words;
    private final Messages texts;
    private final TextArea output = new TextArea();
    private final TextField line = new TextField();
    private final CompletionPopup completions;
    private final ComboBox<Optional<NodeAddress>> nodes = new ComboBox<>();
    private final Label question = Parts.paragraph("");
    private final Button agree;
    private final HBox waiting;
    private final PageView page;
    private final ListChangeListener<Entry> writer = this::write;
    private final Subscription updates;
    private boolean isJson;
    /** The name of the command whose help is shown; empty while the keyboard shortcuts are shown. */
    private String helpCommand = HELP_OUTDATED;

    private ConnectionMode mode = ConnectionMode.OBSERVE;
    private long runningMicros;

    public ConsoleView(ConsoleViewModel viewModel, Locale language) {
        this.viewModel = viewModel;
        words = new ConsoleWords(language, viewModel::nameOf);
        texts = Messages.of(ConsoleView.class, "Console", language);
        String stylesheet = Objects.requireNonNull(ConsoleView.class.getResource("Console.css"))
                .toExternalForm();
        getStylesheets().add(stylesheet);
        completions = new CompletionPopup(stylesheet, this::complete);
        output.setId("console-output");
        output.setEditable(false);
        output.setWrapText(true);
        ScreenReaderText.name(output, texts.get("output"));
        line.setId("console-line");
        line.setPromptText(texts.get("prompt"));
        ScreenReaderText.name(line, texts.get("prompt"));
        HBox.setHgrow(line, Priority.ALWAYS);
        agree = button("agree", viewModel::confirm);
        waiting = Parts.row("console-waiting", question, agree, button("cancel", viewModel::cancel));
        VBox body = Parts.column("console", output, waiting, line);
        VBox.setVgrow(output, Priority.ALWAYS);
        page = new PageView(body, language);
        buildToolbar();
        getChildren().setAll(page);
        addEventFilter(KeyEvent.KEY_PRESSED, this::press);
        viewModel.output().addListener(writer);
        updates = Subscription.combine(
                viewModel.input().subscribe(this::showInput),
                line.textProperty().subscribe(viewModel.input()::set),
                line.textProperty().subscribe(this::showSuggestions),
                viewModel.state().subscribe(this::showState),
                viewModel.table().subscribe(known -> {
                    helpCommand = HELP_OUTDATED;
                    showHelp(line.getText());
                }),
                viewModel.target().subscribe(node -> updateHeader()),
                // a user who opens this page wants to type
                sceneProperty().subscribe(scene -> Platform.runLater(this::focusLine)));
        writeAll();
    }

    /** Shows a line that the user has not typed. */
    private void showInput(String text) {
        if (!text.equals(line.getText())) {
            replace(text);
            focusLine();
        }
    }

    /** A field that gets the focus selects its text, which the next key would then replace. */
    private void focusLine() {
        // the skin selects the text too, when it is made
        line.applyCss();
        line.requestFocus();
        line.end();
    }

    private Button button(String id, Runnable action) {
        return Parts.button("console-" + id, texts.get(id), () -> {
            action.run();
            line.requestFocus();
        });
    }

    private void buildToolbar() {
        nodes.setId("console-node");
        ScreenReaderText.name(nodes, texts.get("node"));
        nodes.setConverter(Parts.names(node ->
                node.map(NodeAddress::hostAndPort).map(viewModel::nameOf).orElse(texts.get("all"))));
        nodes.setOnShowing(event -> offerNodes());
        nodes.valueProperty().bindBidirectional(viewModel.target());
        Segments<String> formats = new Segments<>("console-", texts::get, format -> {
            isJson = format.equals("json");
            writeAll();
        });
        formats.offer(List.of("text", "json"), "text");
        page.tools(nodes, formats, Parts.gap(), button("clear", viewModel::clear));
    }

    private void offerNodes() {
        List<Optional<NodeAddress>> all = new ArrayList<>(List.of(Optional.empty()));
        viewModel.nodes().forEach(node -> all.add(Optional.of(node)));
        nodes.getItems().setAll(all);
    }

    /** Called once per frame while the page is shown. */
    public void pulse(long elapsedWallMicros) {
        viewModel.pulse();
        if (viewModel.mode() != mode) {
            updateHeader();
        }
        boolean isRunning = viewModel.state().get() instanceof State.Running;
        runningMicros = isRunning ? runningMicros + elapsedWallMicros : 0;
        if (runningMicros > RUNNING_NOTICE_MICROS && !waiting.isVisible()) {
            showWaiting(texts.get("running"), false);
        }
    }

    public void dispose() {
        updates.unsubscribe();
        viewModel.output().removeListener(writer);
        completions.hide();
        nodes.valueProperty().unbindBidirectional(viewModel.target());
    }

    private void press(KeyEvent event) {
        boolean isHandled = true;
        if (CLEAR.match(event)) {
            viewModel.clear();
        } else if (AGREE.match(event)) {
            viewModel.confirm();
        } else if (event.getTarget() != line) {
            isHandled = false;
        } else {
            isHandled = completions.isShown() && pressInCompletions(event) || pressInLine(event);
        }
        if (isHandled) {
            event.consume();
        }
    }

    private boolean pressInCompletions(KeyEvent event) {
        switch (event.getCode()) {
            case UP -> choose(-1);
            case DOWN -> choose(1);
            case ESCAPE -> completions.hide();
            case TAB -> completions.chosen().or(completions::first).ifPresent(this::complete);
            case ENTER -> {
                Optional<String> word = completions.chosen();
                word.ifPresent(this::complete);
                return word.isPresent();
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean pressInLine(KeyEvent event) {
        switch (event.getCode()) {
            case UP -> replace(viewModel.earlier(line.getText()));
            case DOWN -> replace(viewModel.later(line.getText()));
            case ENTER -> {
                completions.hide();
                if (viewModel.enter(line.getText())) {
                    replace("");
                }
            }
            case ESCAPE -> {
                boolean isWaiting = !(viewModel.state().get() instanceof State.Ready);
                viewModel.cancel();
                return isWaiting;
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Moves the selection in the completions and previews the help for the selected word. */
    private void choose(int step) {
        completions.move(step);
        completions.chosen().ifPresent(word -> showHelp(completed(word)));
    }

    private String completed(String word) {
        return viewModel.complete(line.getText()).applied(line.getText(), word);
    }

    private void replace(String text) {
        line.setText(text);
        line.end();
        completions.hide();
    }

    private void complete(String word) {
        replace(completed(word));
    }

    private void showSuggestions(String typed) {
        if (line.isFocused()) {
            completions.show(line, viewModel.complete(typed).words());
        }
        showHelp(typed);
    }

    private void showHelp(String typed) {
        Optional<CommandInfo> command = viewModel.help(typed);
        String name = command.map(CommandInfo::name).orElse("");
        if (name.equals(helpCommand)) {
            return;
        }
        helpCommand = name;
        Fields fields = new Fields();
        VBox content = Parts.column("page-column-content", fields);
        if (command.isPresent()) {
            add(fields, "summary", command.get().summary());
            add(fields, "arguments", command.get().arguments());
            add(fields, "complexity", command.get().complexity());
            add(fields, "since", command.get().since());
            page.showDetails(name, content);
        } else {
            fields.add("Tab", texts.get("key.complete"));
            fields.add("↑ ↓", texts.get("key.history"));
            fields.add("Enter", texts.get("key.send"));
            fields.add(AGREE.getDisplayText(), texts.get("key.agree"));
            fields.add("Esc", texts.get("key.cancel"));
            fields.add(CLEAR.getDisplayText(), texts.get("key.clear"));
            page.showDetails(texts.get("keys"), content);
        }
    }

    private void add(Fields fields, String name, String value) {
        if (!value.isEmpty()) {
            fields.add(texts.get(name), value);
        }
    }

    private void showState(State state) {
        switch (state) {
            case State.AwaitingConfirmation asked -> showWaiting(words.question(asked, viewModel.deployment()), true);
            case State.Ready ready -> showWaiting("", false);
            case State.Running running -> showWaiting("", false);
        }
    }

    private void showWaiting(String text, boolean isQuestion) {
        question.setText(text);
        Parts.show(agree, isQuestion);
        Parts.show(waiting, !text.isEmpty());
    }

    private void write(ListChangeListener.Change<? extends Entry> change) {
        boolean isAppended = false;
        while (change.next()) {
            isAppended = change.wasAdded()
                    && !change.wasRemoved()
                    && change.getTo() == change.getList().size();
            if (isAppended) {
                change.getAddedSubList().forEach(entry -> output.appendText(words.text(entry, isJson)));
            }
        }
        if (!isAppended) {
            writeAll();
        }
        updateHeader();
    }

    private void writeAll() {
        StringBuilder text = new StringBuilder();
        viewModel.output().forEach(entry -> text.append(words.text(entry, isJson)));
        output.setText(text.toString());
        output.end();
    }

    /** Updates the page header with the summary of the last command, or else the target of the next one. */
    private void updateHeader() {
        String next = viewModel
                .target()
                .get()
                .map(node -> texts.get("to.one", viewModel.nameOf(node.hostAndPort())))
                .orElseGet(() -> texts.get("to.all"));
        mode = viewModel.mode();
        page.setHeadline(words.summary(viewModel.output()).orElse(next), texts.get("mode." + mode));
    }
}
