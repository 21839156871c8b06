package org.clusterarium.views.control;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import javafx.beans.property.Property;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/** Makes, styles, shows and hides the plain parts of a view. */
public final class Parts {
    private Parts() {}

    /** A hidden part takes no room, and neither the Tab key nor a screen reader finds it. */
    public static void show(Node part, boolean isShown) {
        part.setVisible(isShown);
        part.setManaged(isShown);
    }

    /** Shows a text, and hides its label while the text is empty. */
    public static void showText(Label label, String text) {
        label.setText(text);
        show(label, !text.isEmpty());
    }

    /** Adds the style sheet that lies beside a class. */
    public static void style(Parent part, Class<?> beside, String sheet) {
        part.getStylesheets()
                .add(Objects.requireNonNull(beside.getResource(sheet)).toExternalForm());
    }

    /** One line of text with these style classes. */
    public static Label label(String text, String... styles) {
        Label label = new Label(text);
        label.getStyleClass().addAll(styles);
        return label;
    }

    /** One line of text that is never shortened. */
    public static Label fixedLabel(String text, String... styles) {
        Label label = label(text, styles);
        label.setMinWidth(Region.USE_PREF_SIZE);
        return label;
    }

    /** A text that takes as many lines as it needs, and is never shortened. */
    public static Label paragraph(String text, String... styles) {
        return wrapped(label(text, styles));
    }

    /** A name or figure that wraps if it is long. It has no ellipsis, because JavaFX counts a wrapping text that is narrower than its ellipsis as shortened. */
    public static Label value(String text, String... styles) {
        Label label = paragraph(text, styles);
        label.setEllipsisString("");
        return label;
    }

    /** Lets the text of any control take as many lines as it needs. */
    public static <L extends Labeled> L wrapped(L control) {
        control.setWrapText(true);
        control.setMinHeight(Region.USE_PREF_SIZE);
        return control;
    }

    /** A button whose text is never shortened. */
    public static Button button(String text, Runnable action, String... styles) {
        Button button = new Button(text);
        button.getStyleClass().addAll(styles);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setOnAction(event -> action.run());
        return button;
    }

    /** Makes a button with an id. */
    public static Button button(String id, String text, Runnable action, String... styles) {
        Button button = button(text, action, styles);
        button.setId(id);
        return button;
    }

    /** Makes a button with an id, and an icon before the text. */
    public static Button button(String id, String text, Node icon, Runnable action, String... styles) {
        Button button = button(id, text, action, styles);
        button.setGraphic(icon);
        return button;
    }

    /** A button that shrinks if there is too little room. */
    public static Button shrinkingButton(String id, String text, Runnable action, String... styles) {
        Button button = button(id, text, action, styles);
        button.setMinWidth(Region.USE_COMPUTED_SIZE);
        return button;
    }

    /** A button that stays pressed, and whose text is never shortened. */
    public static ToggleButton toggle(String id, String text) {
        ToggleButton button = new ToggleButton(text);
        button.setId(id);
        button.getStyleClass().add("quiet-toggle");
        button.setMinWidth(Region.USE_PREF_SIZE);
        return button;
    }

    /** Parts side by side that go on in the next line where there is no room. */
    public static FlowPane flow(Node... parts) {
        FlowPane flow = new FlowPane(parts);
        flow.getStyleClass().add("flow");
        return flow;
    }

    /** Keeps a part within the width of a flow, which would otherwise give it all the width that it asks for. */
    public static void keepWithin(Region part, Region flow) {
        flow.setMinWidth(0);
        part.maxWidthProperty()
                .bind(flow.widthProperty().map(width -> width.doubleValue() > 0 ? width : Region.USE_COMPUTED_SIZE));
    }

    /** A box to tick that shows and changes a value. */
    public static CheckBox check(String id, String text, Property<Boolean> value) {
        CheckBox box = new CheckBox(text);
        box.setId(id);
        box.selectedProperty().bindBidirectional(value);
        return box;
    }

    /** Parts side by side, in a box with this style class. */
    public static HBox row(String style, Node... parts) {
        HBox row = new HBox(parts);
        row.getStyleClass().add(style);
        return row;
    }

    /** Parts below each other, in a box with this style class. */
    public static VBox column(String style, Node... parts) {
        VBox column = new VBox(parts);
        column.getStyleClass().add(style);
        return column;
    }

    /** A spacer that takes the spare room of a row and pushes the following parts to the right. */
    public static Region gap() {
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        return gap;
    }

    /** Gives a grid two columns: names that are never shortened, and values that take the rest. */
    public static void namesAndValues(GridPane grid) {
        ColumnConstraints names = new ColumnConstraints();
        names.setMinWidth(Region.USE_PREF_SIZE);
        ColumnConstraints values = new ColumnConstraints();
        values.setHgrow(Priority.ALWAYS);
        grid.getColumnConstraints().setAll(names, values);
    }

    /** Names the items of a drop-down in which the user cannot type. */
    public static <T> StringConverter<T> names(Function<T, String> name) {
        return new StringConverter<>() {
            @Override
            public String toString(@Nullable T item) {
                return item == null ? "" : name.apply(item);
            }

            @Override
            public T fromString(String text) {
                throw new UnsupportedOperationException("Names are not typed");
            }
        };
    }

    /** The items of a menu, with a line between groups. A group may be empty. */
    public static List<MenuItem> separated(List<List<MenuItem>> groups) {
        List<MenuItem> items = new ArrayList<>();
        for (List<MenuItem> group : groups) {
            if (!items.isEmpty() && !group.isEmpty()) {
                items.add(new SeparatorMenuItem());
            }
            items.addAll(group);
        }
        return items;
    }
}
