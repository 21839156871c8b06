package org.clusterarium.views.control;

import java.util.Objects;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/** Makes, styles, shows and hides the plain parts of a view. */
public final class Parts {
    private Parts() {}

    /** A hidden part takes no room, and neither the Tab key nor a screen reader finds it. */
    public static void show(Node part, boolean isShown) {
        part.setVisible(isShown);
        part.setManaged(isShown);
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

    /** A text that takes as many lines as it needs, and is never shortened. */
    public static Label paragraph(String text, String... styles) {
        Label label = label(text, styles);
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        return label;
    }

    /** A button whose text is never shortened. */
    public static Button button(String id, String text, Runnable action) {
        Button button = new Button(text);
        button.setId(id);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setOnAction(event -> action.run());
        return button;
    }

    /** The same with an icon before the text. */
    public static Button button(String id, String text, Node icon, Runnable action) {
        Button button = button(id, text, action);
        button.setGraphic(icon);
        return button;
    }
}
