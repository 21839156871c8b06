package org.clusterarium.screenshots.scene;

import java.util.Optional;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TextInputControl;
import org.clusterarium.views.shell.WindowView;

/** Simulates user input on the JavaFX thread. Controls are found by CSS selectors, e.g. {@code #picture-kill-host02}. */
final class UserActions {
    private final WindowView view;

    UserActions(WindowView view) {
        this.view = view;
    }

    /** Runs an action by its id, as the command palette does. */
    UserActions run(String action) {
        view.run(action);
        return this;
    }

    /** Runs an action later, after the requests of earlier actions have been answered. */
    UserActions then(String action) {
        Platform.runLater(() -> view.run(action));
        return this;
    }

    UserActions press(String selector) {
        find(selector, ButtonBase.class).fire();
        return this;
    }

    UserActions type(String selector, String text) {
        find(selector, TextInputControl.class).setText(text);
        return this;
    }

    /** Focuses a control. Use it to leave a text field, whose caret would blink. */
    UserActions focus(String selector) {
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
