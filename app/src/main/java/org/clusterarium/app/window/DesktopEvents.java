package org.clusterarium.app.window;

import com.sun.glass.ui.Application;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Receives the files that macOS asks the program to open. A double-click there sends an event, and no argument. JavaFX has no public API for that event, so this
 * handler stands in front of the toolkit's own. {@code jvm.options} permits the access.
 */
final class DesktopEvents extends Application.EventHandler {
    private final Application.EventHandler toolkit;
    private final CompletableFuture<Consumer<Path>> opener;

    DesktopEvents(Application.EventHandler toolkit, CompletableFuture<Consumer<Path>> opener) {
        this.toolkit = toolkit;
        this.opener = opener;
    }

    /**
     * Call on the window's thread.
     *
     * @param opener files that arrive before it is there wait for it
     */
    static void install(CompletableFuture<Consumer<Path>> opener) {
        Application glass = Application.GetApplication();
        glass.setEventHandler(new DesktopEvents(glass.getEventHandler(), opener));
    }

    @Override
    public void handleOpenFilesAction(Application application, long time, String[] files) {
        // a plan starts a lab, which must not block the window's thread
        opener.thenAcceptAsync(open -> Stream.of(files).map(Path::of).forEach(open), Thread::startVirtualThread);
    }

    @Override
    public void handleQuitAction(Application application, long time) {
        toolkit.handleQuitAction(application, time);
    }

    @Override
    public void handlePreferencesChanged(Map<String, Object> preferences) {
        toolkit.handlePreferencesChanged(preferences);
    }
}
