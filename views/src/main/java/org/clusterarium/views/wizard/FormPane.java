package org.clusterarium.views.wizard;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.words.Messages;

/**
 * A wizard's form: a column of fields, each with a label, a control, and its validation error below. Errors of check boxes and radio buttons appear below all
 * fields, so that the next box stays under the mouse. Texts are {@code field.<name>}, {@code prompt.<name>} and {@code note.<name>}; ids are
 * {@code <wizard>-<name>}.
 */
public final class FormPane extends VBox {
    private final WizardRequest request;
    private final Messages texts;
    private final OptionWords words;
    private final Map<String, Label> problems = new LinkedHashMap<>();
    private final Map<String, Node> controls = new LinkedHashMap<>();

    /** Keeps the bindings reachable. Otherwise they would be garbage collected, and their fields would stop updating. */
    private final List<ObservableValue<Boolean>> conditions = new ArrayList<>();

    private int problemsAtEnd;

    public FormPane(WizardRequest request) {
        this.request = request;
        texts = request.texts();
        words = new OptionWords(texts.locale());
        getStyleClass().add("wizard-form");
    }

    /** Adds a control, with its label above it and room for a validation error below it. */
    public <N extends Node> N add(String name, N control) {
        Label label = Parts.label(texts.get("field." + name), "wizard-label");
        label.setLabelFor(control);
        return put(name, control, label, control);
    }

    private <N extends Node> N put(String name, N control, Node... above) {
        control.setId(id(name));
        Label problem = Parts.paragraph("", "wizard-problem");
        problem.setId(id(name) + "-problem");
        Parts.show(problem, false);
        problems.put(name, problem);
        controls.put(name, control);
        VBox field = new VBox(above);
        field.getStyleClass().add("wizard-field");
        append(field);
        if (control instanceof CheckBox || control instanceof VBox) {
            getChildren().add(problem);
            problemsAtEnd++;
        } else {
            field.getChildren().add(problem);
        }
        return control;
    }

    private void append(Node part) {
        getChildren().add(getChildren().size() - problemsAtEnd, part);
    }

    private String id(String name) {
        return request.name() + "-" + name;
    }

    public void text(String name, StringProperty value) {
        text(name, new TextField(), value);
    }

    /** Adds a text field that uses the given control, such as a password field. */
    public <F extends TextInputControl> F text(String name, F field, StringProperty value) {
        field.setPromptText(texts.get("prompt." + name));
        field.textProperty().bindBidirectional(value);
        return add(name, field);
    }

    /** A box to tick, with its meaning below it. */
    public CheckBox check(String name, BooleanProperty value) {
        CheckBox box = Parts.wrapped(new CheckBox(texts.get("field." + name)));
        box.selectedProperty().bindBidirectional(value);
        return put(name, box, box, note("note." + name));
    }

    /** One of few values as radio buttons, each with the text {@code <name>.<VALUE>}; ids end in the value's name in small letters. */
    public <E extends Enum<E>> VBox choice(String name, List<E> values, ObjectProperty<E> value) {
        ToggleGroup group = new ToggleGroup();
        VBox buttons = Parts.column("wizard-choice");
        for (E each : values) {
            RadioButton button = Parts.wrapped(new RadioButton(texts.get(name + "." + each.name())));
            button.setId(id(name) + "-"
                    + each.name().toLowerCase(java.util.Locale.ROOT).replace('_', '-'));
            button.setToggleGroup(group);
            button.setSelected(value.get() == each);
            // arrow keys select a button without an action event
            button.selectedProperty().subscribe((was, isSelected) -> {
                if (isSelected) {
                    value.set(each);
                }
            });
            value.addListener((observable, before, after) -> button.setSelected(after == each));
            buttons.getChildren().add(button);
        }
        return add(name, buttons);
    }

    /** Adds a drop-down list of nodes, each with its key facts. */
    public void node(String name, NodeChoice choice) {
        node(name, choice, this::describe);
    }

    /** A one-line label of a node with its key facts. */
    public Node label(NodeOption node) {
        NodeLabel label = new NodeLabel();
        label.show(node, describe(node));
        return label;
    }

    private String describe(NodeOption node) {
        return words.of(node, request.subject());
    }

    /** Adds a drop-down list of nodes; {@code detail} supplies the text after each name. */
    public ComboBox<NodeOption> node(String name, NodeChoice choice, Function<NodeOption, String> detail) {
        ComboBox<NodeOption> box = new ComboBox<>();
        box.setMaxWidth(Double.MAX_VALUE);
        box.setCellFactory(list -> new NodeOptionCell(detail));
        box.setButtonCell(new NodeOptionCell(detail));
        // screen readers get the text of the converter, not that of the cell
        box.setConverter(Parts.names(node -> node.name() + " " + detail.apply(node)));
        box.getItems().setAll(choice.options().get());
        box.valueProperty().bindBidirectional(choice.value());
        choice.options().addListener((observable, before, known) -> {
            NodeOption chosen = choice.value().get();
            box.getItems().setAll(known);
            choice.value().set(chosen);
        });
        return add(name, box);
    }

    /** A sentence between the fields; hidden while it is empty. */
    public Label note(String key) {
        Label note = Parts.paragraph(texts.get(key), "wizard-note");
        Parts.show(note, !note.getText().isEmpty());
        return note;
    }

    /** Adds a sentence that is not about a single field. */
    public Label sentence(String key) {
        Label sentence = note(key);
        append(sentence);
        return sentence;
    }

    /** Adds a sentence with room for an error below it, for errors that belong to no single field. */
    public void outcome(String name, String key) {
        Label sentence = note(key);
        put(name, sentence, sentence);
    }

    /** A sentence that is there only while a condition holds. */
    public Label sentence(String key, ObservableValue<Boolean> condition) {
        Label sentence = sentence(key);
        showWhile(sentence, condition);
        return sentence;
    }

    private void showWhile(Node part, ObservableValue<Boolean> condition) {
        conditions.add(condition);
        conditions.getLast().subscribe(holds -> Parts.show(part, holds));
    }

    /** Adds a column of check boxes. {@code ids} supplies the suffix of each box's id, and {@code graphics} its graphic. */
    public <T> VBox ticks(String name, MultiChoice<T> ticks, Function<T, String> ids, Function<T, Node> graphics) {
        VBox rows = Parts.column("wizard-choice");
        ticks.options()
                .subscribe(things -> rows.getChildren()
                        .setAll(things.stream()
                                .map(thing -> tick(
                                        id(name) + "-" + ids.apply(thing), ticks.ticked(thing), graphics.apply(thing)))
                                .toList()));
        return add(name, rows);
    }

    private static Node tick(String id, BooleanProperty ticked, Node graphic) {
        CheckBox box = new CheckBox();
        box.setId(id);
        StackPane inset = new StackPane(graphic);
        inset.getStyleClass().add("wizard-tick");
        box.setGraphic(inset);
        box.setAccessibleText(ScreenReaderText.words(graphic));
        box.setMaxWidth(Double.MAX_VALUE);
        box.selectedProperty().bindBidirectional(ticked);
        return box;
    }

    /** Shows a field only while a condition holds. */
    public void showFieldWhile(String name, ObservableValue<Boolean> condition) {
        Node control = controls.get(name);
        if (control != null && control.getParent() != null) {
            showWhile(control.getParent(), condition);
        }
    }

    /** Shows the draft's validation error at its field, and clears all other errors. */
    void show(WizardDraft draft) {
        problems.values().forEach(label -> Parts.showText(label, ""));
        if (draft instanceof WizardDraft.Problem(String field, String text)) {
            Label label = problems.get(field);
            if (label != null) {
                Parts.showText(label, text);
            }
        }
    }

    /** Gives the first field that can take it the focus. */
    void focusFirst() {
        controls.values().stream()
                .filter(control -> control.getParent().isVisible() && !control.isDisabled())
                .map(control -> control.isFocusTraversable() ? control : firstInside(control))
                .filter(Node::isFocusTraversable)
                .findFirst()
                .ifPresent(Node::requestFocus);
    }

    private static Node firstInside(Node control) {
        return control instanceof javafx.scene.Parent parent
                ? parent.getChildrenUnmodifiable().stream()
                        .filter(Node::isFocusTraversable)
                        .findFirst()
                        .orElse(control)
                : control;
    }

    /** A node in a list of choices. */
    private static final class NodeOptionCell extends ListCell<NodeOption> {
        private final NodeLabel label = new NodeLabel();
        private final Function<NodeOption, String> detail;

        /** @param detail what is said about a node after its name */
        NodeOptionCell(Function<NodeOption, String> detail) {
            this.detail = detail;
            // as wide as the list and no wider
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(NodeOption node, boolean empty) {
            super.updateItem(node, empty);
            if (empty || node == null) {
                setGraphic(null);
                setAccessibleText(null);
            } else {
                label.show(node, detail.apply(node));
                setAccessibleText(node.name() + " " + detail.apply(node));
                setGraphic(label);
            }
        }
    }
}
