package org.clusterarium.screenshots.scene;

import java.util.Optional;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TextInputControl;
import org.clusterarium.views.shell.WindowView;

/** Simulates user input on the JavaFX thread. Controls are found by CSS selectors, e.g. {@code #kill-host02}. */
final class Hands {
    private final WindowView view;

    Hands(WindowView view) {
        this.view = view;
    }

    /** Runs an action by its id, as the command palette does. */
    Hands run(String action) {
        view.run(action);
        return this;
    }

    /** Runs an action later, after the requests of earlier actions have been answered. */
    Hands then(String action) {
        Platform.runLater(() -> view.run(action));
        return this;
    }

    Hands press(String selector) {
        find(selector, ButtonBase.class).fire();
        return this;
    }

    Hands type(String selector, String text) {
        find(selector, TextInputControl.class).setText(text);
        return this;
    }

    /** Focuses a control. Use it to leave a text field, whose caret would blink. */
    Hands focus(String selector) {
        find(selector, Node.class).requestFocus();
        return this;
    }

    private <T> T find(String selector, Class<T> type) {
        // the controls of a page that was just opened exist only after layout
        view.applyCss();
        view.layout();
        return Optional.ofNullable(view.lookup(selector))
                .map(type::cast)
                .orElseThrow(() -> new IllegalStateException("The window has no " + selector));
    }
}
