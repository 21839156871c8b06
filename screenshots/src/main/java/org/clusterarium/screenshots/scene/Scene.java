package org.clusterarium.screenshots.scene;

import java.util.Locale;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.shell.WindowViewModel;

/** What a picture shows: something to watch, and what a user did in the window since. */
public interface Scene {
    /**
     * Plays until the moment of the picture. Not on the window's thread.
     *
     * @param language of the names that a person gave
     */
    Deployment play(long seed, Locale language);

    /** Sets up the view model before layout, such as the selection and the available dialogs. Runs on the JavaFX thread. */
    default void prepare(WindowViewModel window, Deployment shown) {}

    /** Performs user actions once the window is shown, such as opening and typing. Runs on the JavaFX thread. */
    default void act(WindowView view, Deployment shown) {}

    /** Whether the window has all that it reads in the background. On its thread. */
    default boolean isReady(WindowViewModel window) {
        return true;
    }
}
