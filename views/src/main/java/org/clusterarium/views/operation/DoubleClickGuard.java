package org.clusterarium.views.operation;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.MouseEvent;

/**
 * An event filter for mouse presses. It keeps the second half of a double click from a button that has just taken the place of another one. Otherwise a double
 * click on Apply would cancel the operation, and one on Done would accept a warning that the user has not read.
 */
final class DoubleClickGuard implements EventHandler<MouseEvent> {
    /** The id of the button that got the first click. Buttons are built again after a change, so their identity tells nothing. */
    private Optional<String> first = Optional.empty();

    @Override
    public void handle(MouseEvent press) {
        Optional<String> pressed = Stream.iterate((Node) press.getTarget(), Objects::nonNull, Node::getParent)
                .filter(ButtonBase.class::isInstance)
                .findFirst()
                .map(Node::getId);
        if (press.getClickCount() <= 1) {
            first = pressed;
        } else if (pressed.isPresent() && !pressed.equals(first)) {
            press.consume();
        }
    }
}
