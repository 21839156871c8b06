package org.clusterarium.views.operation;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.event.EventHandler;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.MouseEvent;
import javafx.util.Duration;

/**
 * A filter for all mouse events. It keeps the second half of a double click from a button that has just taken the place of another one. Otherwise a double
 * click on Apply would cancel the operation, and one on Done would accept a warning that the user has not read.
 * The click count of JavaFX is too strict for that: it misses slow clicks, and a hand that moves a few pixels.
 */
final class DoubleClickGuard implements EventHandler<MouseEvent> {
    private static final double MAX_DRIFT_PIXELS = 16;

    private final PauseTransition doubleClickTime = new PauseTransition(Duration.millis(700));
    private Point2D place = Point2D.ZERO;
    /** The id of the button that got the first click. Buttons are built again after a change, so their identity tells nothing. */
    private Optional<String> first = Optional.empty();

    @Override
    public void handle(MouseEvent event) {
        if (place.distance(event.getScreenX(), event.getScreenY()) > MAX_DRIFT_PIXELS) {
            doubleClickTime.stop();
        }
        if (event.getEventType() == MouseEvent.MOUSE_PRESSED) {
            onPress(event);
        }
    }

    private void onPress(MouseEvent press) {
        Optional<String> pressed = Stream.iterate((Node) press.getTarget(), Objects::nonNull, Node::getParent)
                .filter(ButtonBase.class::isInstance)
                .findFirst()
                .map(Node::getId);
        if (doubleClickTime.getStatus() != Animation.Status.RUNNING) {
            first = pressed;
            place = new Point2D(press.getScreenX(), press.getScreenY());
            doubleClickTime.playFromStart();
        } else if (pressed.isPresent() && !pressed.equals(first)) {
            press.consume();
        }
    }
}
