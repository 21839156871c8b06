package org.clusterarium.views.key;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.key.KeyChange;
import org.clusterarium.model.key.KeyContent;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.key.KeyDetailsViewModel.Shown;
import org.clusterarium.views.page.CopyableText;
import org.clusterarium.views.page.Fields;
import org.clusterarium.views.words.KeyWords;
import org.clusterarium.views.words.Messages;

/** What is known of a key, for the right column of a page: facts first, then its first elements, if the user wants to see them. */
public final class KeyDetailsView extends VBox {
    private final KeyDetailsViewModel viewModel;
    private final Messages texts;
    private final KeyWords words;
    private final VBox form = new VBox();
    private final VBox question = new VBox();
    private final Subscription updates;

    public KeyDetailsView(KeyDetailsViewModel viewModel, Locale language) {
        this.viewModel = viewModel;
        texts = Messages.of(KeyDetailsView.class, "Key", language);
        words = new KeyWords(language, viewModel::nameOf);
        setId("key-details");
        getStyleClass().add("page-column-content");
        Parts.style(this, KeyDetailsView.class, "Key.css");
        for (VBox part : List.of(form, question)) {
            // hide an empty box: it keeps its last size, and would catch clicks meant for other controls
            part.visibleProperty().bind(Bindings.isNotEmpty(part.getChildren()));
            part.managedProperty().bind(part.visibleProperty());
        }
        updates = Subscription.combine(
                viewModel.shown().subscribe(this::show),
                viewModel.pending().subscribe(this::showConfirmation),
                viewModel
                        .canChange()
                        .subscribe((before, now) -> show(viewModel.shown().get())));
    }

    public void dispose() {
        updates.unsubscribe();
    }

    private void show(Optional<Shown> shown) {
        getChildren().clear();
        form.getChildren().clear();
        shown.ifPresent(key -> {
            addNote(key);
            getChildren().add(question);
            key.details().ifPresentOrElse(details -> addDetails(key, details), () -> {
                if (key.failure().isEmpty()) {
                    getChildren().add(muted(texts.get("asking")));
                }
            });
        });
    }

    private static Label muted(String text) {
        Label label = Parts.label(text, "muted");
        label.setWrapText(true);
        return label;
    }

    /** Adds a note about the last change with an Undo button, or the reason why a request failed. */
    private void addNote(Shown key) {
        key.failure().map(words::problem).ifPresent(why -> getChildren().add(note(why)));
        key.made().ifPresent(made -> {
            HBox line = Parts.row("key-actions", note(words.done(made.change(), made.done())));
            if (made.done().undo().isPresent()) {
                line.getChildren().add(button("undo", viewModel::undo));
            }
            getChildren().add(line);
        });
    }

    private static CopyableText note(String text) {
        CopyableText note = new CopyableText(text);
        note.setId("key-note");
        HBox.setHgrow(note, Priority.ALWAYS);
        return note;
    }

    private void addDetails(Shown key, KeyDetails details) {
        if (details.facts().isEmpty()) {
            getChildren().add(new CopyableText(words.missing(details)));
            return;
        }
        Fields facts = new Fields();
        words.facts(details).forEach(facts::add);
        getChildren().add(facts);
        if (viewModel.canChange().get()) {
            addActions(details);
        }
        addContent(key, details.facts().get());
    }

    private void addActions(KeyDetails details) {
        HBox actions = Parts.row(
                "key-actions",
                button("expire", () -> promptForText("expire.prompt", "", this::expire)),
                button(
                        "rename",
                        () -> promptForText(
                                "rename.prompt",
                                details.key().name(),
                                name -> viewModel.change(new KeyChange.Rename(name)))),
                button("delete", () -> viewModel.change(new KeyChange.Delete(false))));
        getChildren().add(actions);
        getChildren().add(form);
    }

    private void expire(String seconds) {
        if (seconds.isBlank()) {
            viewModel.expire(Optional.empty());
        } else if (seconds.strip().matches("[1-9][0-9]{0,9}")) {
            viewModel.expire(Optional.of(Long.valueOf(seconds.strip())));
        } else {
            form.getChildren().add(muted(texts.get("number")));
        }
    }

    private Button button(String id, Runnable action) {
        return Parts.button("key-" + id, texts.get(id), action);
    }

    /** Lets the user type a text below the buttons. */
    private void promptForText(String prompt, String text, Consumer<String> then) {
        TextField field = field("key-text", prompt, text, then);
        HBox.setHgrow(field, Priority.ALWAYS);
        form.getChildren()
                .setAll(Parts.row(
                        "key-actions",
                        field,
                        button("save", () -> then.accept(field.getText())),
                        button("cancel", () -> form.getChildren().clear())));
        field.requestFocus();
    }

    private void showConfirmation(Optional<KeyDetailsViewModel.Pending> pending) {
        question.getChildren().clear();
        pending.ifPresent(wanted -> {
            Label text = Parts.paragraph(
                    texts.get("question", words.action(wanted.key(), wanted.change()), wanted.deployment()), "strong");
            text.setId("key-question");
            Button sure = Parts.button(
                    "key-sure",
                    texts.get(wanted.change() instanceof KeyChange.Delete ? "delete" : "change"),
                    viewModel::confirm,
                    "danger");
            Button cancel = Parts.button("key-decline", texts.get("cancel"), viewModel::decline);
            question.getChildren().setAll(Parts.column("key-element", text, Parts.row("key-actions", sure, cancel)));
            cancel.requestFocus();
        });
    }

    private void addContent(Shown key, KeyDetails.Facts facts) {
        Optional<KeyContent> content = key.content();
        Label heading = Parts.label(words.first(facts.type(), content.orElse(new KeyContent(List.of()))), "strong");
        Hyperlink reveal = new Hyperlink(texts.get(content.isPresent() ? "hide" : "show"));
        reveal.setId("key-reveal");
        reveal.setOnAction(event -> {
            if (content.isPresent()) {
                viewModel.hide();
            } else {
                viewModel.reveal();
            }
        });
        Hint.explain(reveal, texts.get("show.help"));
        HBox head = Parts.row("key-head", heading, Parts.gap(), reveal);
        getChildren().add(head);
        content.ifPresent(all -> {
            VBox rows = new VBox();
            all.elements()
                    .forEach(element -> rows.getChildren()
                            .add(new ElementRow(
                                    facts.type(),
                                    element,
                                    words.storedBytes(element.value()),
                                    texts,
                                    viewModel.canChange().get()
                                            ? Optional.of(value -> viewModel.put(element, value))
                                            : Optional.empty())));
            getChildren().add(rows);
            String gap = words.gap(facts.type(), all);
            if (!gap.isEmpty()) {
                getChildren().add(muted(gap));
            }
            if (facts.size() > all.elements().size()
                    && !texts.get("find." + facts.type()).isEmpty()) {
                getChildren().add(field("key-find", "find." + facts.type(), "", viewModel::find));
            }
        });
    }

    private TextField field(String id, String prompt, String text, Consumer<String> onEnter) {
        TextField field = new TextField(text);
        field.setId(id);
        field.setPromptText(texts.get(prompt));
        ScreenReaderText.name(field, texts.get(prompt));
        field.setOnAction(event -> onEnter.accept(field.getText()));
        return field;
    }
}
