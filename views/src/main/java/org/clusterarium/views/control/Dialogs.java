package org.clusterarium.views.control;

import java.util.List;
import java.util.function.Predicate;
import javafx.event.EventTarget;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Shared styling and keyboard handling for the dialogs that overlay the window. */
public final class Dialogs {
    private Dialogs() {}

    /** Styles a layer as a dialog's backdrop, and adds the style sheet of all dialogs, with classes such as {@code dialog-title}. */
    public static void applyStyle(Parent dialog, String id) {
        dialog.setId(id);
        dialog.getStyleClass().add("dialog-veil");
        Parts.style(dialog, Dialogs.class, "Dialog.css");
    }

    /** The surface of a dialog, as high as its parts. */
    public static VBox box(Node... parts) {
        VBox box = Parts.column("dialog-box", parts);
        box.setMaxHeight(Region.USE_PREF_SIZE);
        return box;
    }

    /** A progress spinner for a dialog; screen readers announce its name. */
    public static ProgressIndicator progress(String name) {
        ProgressIndicator wheel = new ProgressIndicator();
        wheel.getStyleClass().add("dialog-progress");
        wheel.setAccessibleText(name);
        return wheel;
    }

    /** Runs an action when the user presses Esc in the dialog. */
    public static void onEscape(Parent dialog, Runnable action) {
        onKey(dialog, event -> event.getCode() == KeyCode.ESCAPE, action);
    }

    /** Runs an action when the user presses Enter in one of these controls. */
    public static void onEnter(Parent dialog, Predicate<EventTarget> controls, Runnable action) {
        onKey(dialog, event -> event.getCode() == KeyCode.ENTER && controls.test(event.getTarget()), action);
    }

    private static void onKey(Parent dialog, Predicate<KeyEvent> key, Runnable action) {
        dialog.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (key.test(event)) {
                action.run();
                event.consume();
            }
        });
    }

    /** Makes an overlay accessible as a dialog: screen readers announce its title, and the Tab key cycles within it. */
    public static void announce(Parent dialog, Labeled title) {
        dialog.setAccessibleRole(AccessibleRole.DIALOG);
        dialog.accessibleTextProperty().bind(title.textProperty());
        dialog.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            List<Node> stops = event.getCode() == KeyCode.TAB ? TabStops.in(dialog) : List.of();
            List<Node> tabOrder = event.isShiftDown() ? stops.reversed() : stops;
            if (!tabOrder.isEmpty() && tabOrder.getLast().isFocusWithin()) {
                tabOrder.getFirst().requestFocus();
                event.consume();
            }
        });
    }
}
