package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.glass.ui.Application;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Test;

class DesktopEventsTest {
    @Test
    void filesWaitForTheWindowAndTheToolkitStillHearsOfQuitting() {
        AtomicBoolean hasQuit = new AtomicBoolean();
        CompletableFuture<Consumer<Path>> opener = new CompletableFuture<>();
        DesktopEvents events = new DesktopEvents(
                new Application.EventHandler() {
                    @Override
                    public void handleQuitAction(Application application, long time) {
                        hasQuit.set(true);
                    }
                },
                opener);
        List<Path> opened = new CopyOnWriteArrayList<>();

        events.handleOpenFilesAction(null, 0, new String[] {"night.clusterarium", "move.clusterarium-plan"});
        opener.complete(opened::add);
        events.handleQuitAction(null, 0);

        Await.until("both are opened", () -> opened.size() == 2);
        assertThat(opened).containsExactly(Path.of("night.clusterarium"), Path.of("move.clusterarium-plan"));
        assertThat(hasQuit).isTrue();
    }
}
