package org.clusterarium.views.control;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/**
 * The fields of a dialog, each with its name at the left. Texts have the keys {@code field.<name>}, {@code prompt.<name>} and {@code button.<name>}. Ids
 * are {@code <dialog>-<name>}.
 */
public final class DialogForm extends GridPane {
    private final String dialog;
    private final UnaryOperator<String> texts;

    /** Counted here, because a grid does not count its hidden rows. */
    private int rows;

    /** @param texts gives the text of a key */
    public DialogForm(String dialog, UnaryOperator<String> texts) {
        this.dialog = dialog;
        this.texts = texts;
        getStyleClass().add("dialog-form");
    }

    /** Adds a control, and returns the label with its name. */
    public Label field(String name, Node control) {
        control.setId(id(name));
        Label label = Parts.fixedLabel(texts.apply("field." + name), "dialog-label");
        label.setLabelFor(control);
        addRow(rows++, label, control);
        return label;
    }

    /** Adds a text that the user types, and returns its label. */
    public Label text(String name, TextInputControl control, StringProperty value) {
        control.setPromptText(texts.apply("prompt." + name));
        control.textProperty().bindBidirectional(value);
        setHgrow(control, Priority.ALWAYS);
        return field(name, control);
    }

    /**
     * Adds the path of a file, with a button that chooses it. Returns the label and the row of both controls.
     *
     * @param chooser asks the user for a file; empty if the user cancels
     */
    public List<Node> file(String name, StringProperty path, Supplier<Optional<Path>> chooser) {
        TextField field = new TextField();
        Label label = text(name, field, path);
        Button choose = button("choose", () -> chooser.get().ifPresent(file -> path.set(file.toString())));
        choose.setId(id(name + "-choose"));
        choose.setMinWidth(USE_PREF_SIZE);
        choose.setAccessibleText(choose.getText() + " " + label.getText());
        HBox row = Parts.row("dialog-file", field, choose);
        HBox.setHgrow(field, Priority.ALWAYS);
        add(row, 1, getRowIndex(label));
        return List.of(label, row);
    }

    /** Adds a drop-down whose items have the texts {@code <name>.<VALUE>}, and returns its label. */
    public <E extends Enum<E>> Label choice(String name, E[] values, ObjectProperty<E> value) {
        ComboBox<E> box = new ComboBox<>();
        box.getItems().setAll(values);
        box.setConverter(Parts.names(item -> texts.apply(name + "." + item.name())));
        box.valueProperty().bindBidirectional(value);
        return field(name, box);
    }

    /** Adds a box to tick, with its name beside it. */
    public CheckBox check(String name, BooleanProperty value) {
        CheckBox box = Parts.check(id(name), texts.apply("field." + name), value);
        addBelow(box);
        return box;
    }

    /** Adds a part without a name below the last control. */
    public void addBelow(Node part) {
        add(part, 1, rows++);
    }

    /** Makes a button for the row below the form. */
    public Button button(String name, Runnable action, String... styles) {
        return Parts.shrinkingButton(id(name), texts.apply("button." + name), action, styles);
    }

    private String id(String name) {
        return dialog + "-" + name;
    }
}
