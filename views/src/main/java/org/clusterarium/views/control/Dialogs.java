package org.clusterarium.views.control;

import java.util.List;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/** What all dialogs over the window share. */
public final class Dialogs {
    private Dialogs() {}

    /** Gives a dialog their styles: {@code dialog-veil}, {@code dialog-box}, {@code dialog-title}, {@code dialog-progress}. */
    public static void dress(Parent dialog) {
        Parts.style(dialog, Dialogs.class, "Dialog.css");
    }

    /** Makes a layer over the window a dialog: screen readers tell its title, and the Tab key goes round in it. */
    public static void announce(Parent dialog, Labeled title) {
        dialog.setAccessibleRole(AccessibleRole.DIALOG);
        dialog.accessibleTextProperty().bind(title.textProperty());
        dialog.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            List<Node> stops = event.getCode() == KeyCode.TAB ? TabStops.in(dialog) : List.of();
            List<Node> way = event.isShiftDown() ? stops.reversed() : stops;
            if (!way.isEmpty() && way.getLast().isFocusWithin()) {
                way.getFirst().requestFocus();
                event.consume();
            }
        });
    }
}
