package org.clusterarium.views.control;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;

/** What screen readers say about a control. */
public final class ScreenReaderText {
    private ScreenReaderText() {}

    /**
     * Names a control that has no visible label. Do not call {@code setAccessibleText} on a text field or a drop-down: screen readers would read that
     * text instead of the value.
     */
    public static void name(Node control, String name) {
        Label label = new Label(name);
        // the label is never shown, so it has no skin that would supply its accessible text
        label.setAccessibleText(name);
        label.setLabelFor(control);
    }

    /** The texts inside a node, for a cell or a check box whose content is a graphic. */
    public static String words(Node graphic) {
        return texts(graphic).filter(text -> !text.isBlank()).collect(Collectors.joining(", "));
    }

    private static Stream<String> texts(Node node) {
        return switch (node) {
            case Node hidden when !hidden.isVisible() -> Stream.empty();
            case FittingLabel label -> Stream.of(label.fullText());
            case Labeled label -> Stream.ofNullable(label.getText());
            case Parent parent -> parent.getChildrenUnmodifiable().stream().flatMap(ScreenReaderText::texts);
            default -> Stream.empty();
        };
    }
}
