package org.clusterarium.views.key;

import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.clusterarium.model.key.KeyContent;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.page.CopyableText;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** A field, member or item with its value, which can be changed in its place. */
final class ElementRow extends VBox {
    private static final int MAX_ROWS = 12;

    private final KeyType type;
    private final KeyContent.Element element;
    private final Optional<String> storedBytes;
    private final Messages texts;
    private final Optional<Consumer<Optional<String>>> change;

    /** @param change gets the new value, or nothing to remove the element; empty while nothing can be changed */
    ElementRow(
            KeyType type,
            KeyContent.Element element,
            Optional<String> storedBytes,
            Messages texts,
            Optional<Consumer<Optional<String>>> change) {
        this.type = type;
        this.element = element;
        this.storedBytes = storedBytes;
        this.texts = texts;
        this.change = change;
        getStyleClass().add("key-element");
        show();
    }

    private void show() {
        HBox line = Parts.row("key-line");
        if (type.hasNamedValues()) {
            line.getChildren().add(name());
        }
        CopyableText value = new CopyableText(element.value().text());
        value.getStyleClass().add("mono");
        HBox.setHgrow(value, Priority.ALWAYS);
        line.getChildren().add(value);
        change.ifPresent(put -> {
            boolean isReplaceable = switch (type) {
                case STRING, LIST, SORTED_SET, HASH -> true;
                default -> false;
            };
            if (isReplaceable && element.value().isEditable()) {
                line.getChildren().add(button("edit", "mdi2p-pencil-outline", this::edit));
            }
            if (type == KeyType.HASH || type == KeyType.SET || type == KeyType.SORTED_SET) {
                line.getChildren().add(button("remove", "mdi2t-trash-can-outline", () -> put.accept(Optional.empty())));
            }
        });
        getChildren().setAll(line);
        storedBytes.ifPresent(text -> {
            CopyableText bytes = new CopyableText(text);
            bytes.getStyleClass().addAll("mono", "key-stored");
            getChildren().add(bytes);
        });
    }

    private Label name() {
        Label name = Parts.label(element.name(), "muted");
        name.setWrapText(true);
        return name;
    }

    private Button button(String id, String icon, Runnable action) {
        Button button = Parts.button("key-" + id, "", new FontIcon(icon), action, "flat", "icon-button");
        button.setAccessibleText(texts.get(id));
        Hint.explain(button, texts.get(id));
        return button;
    }

    private void edit() {
        TextArea text = new TextArea(element.value().text());
        text.setId("key-value");
        text.getStyleClass().add("mono");
        text.setWrapText(true);
        text.setPrefRowCount((int)
                Math.clamp(text.getText().length() / 50 + text.getText().lines().count(), 1, MAX_ROWS));
        Button save = new Button(texts.get("save"));
        save.setId("key-save");
        save.setOnAction(event -> change.ifPresent(put -> put.accept(Optional.of(text.getText()))));
        Button cancel = new Button(texts.get("cancel"));
        cancel.setOnAction(event -> show());
        HBox buttons = Parts.row("key-actions", save, cancel);
        getChildren().setAll(text, buttons);
        if (type != KeyType.STRING) {
            getChildren().addFirst(name());
        }
        text.requestFocus();
    }
}
