package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.clusterarium.app.engine.monitor.lab.LabSession;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.shell.Page;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.junit.jupiter.api.Test;

class LabLifecycleTest {
    /** What the window's thread has yet to do. */
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, tasks::add);

    private void work() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    private boolean shows(Class<? extends Page> page) {
        work();
        return page.isInstance(window.page().get());
    }

    @Test
    void aLabThatIsNotShownYetCanBeCancelledAndStartedAgain() {
        LabOptions options = new LabOptions(3, 3, 0, 0, 5_000);
        RunningLabs running = new RunningLabs(window);
        try (LabLifecycle lifecycle = new LabLifecycle(window, running, () -> LabSession.start("lab", options))) {
            lifecycle.start();
            Await.until("the page tells of the start", () -> shows(Page.Loading.class));
            Page.Loading loading = (Page.Loading) window.page().get();
            Await.until("the lab runs", () -> lifecycle.lab().isPresent());
            loading.cancel().run();
            Await.until("the page tells of the end", () -> shows(Page.Failure.class));
            assertThat(lifecycle.lab()).isEmpty();

            ((Page.Failure) window.page().get()).retry().run();
            Await.until("the lab runs again", () -> lifecycle.lab().isPresent());
            Await.until("the lab is shown", () -> shows(Page.Watching.class));

            running.end(lifecycle.lab().orElseThrow().cluster());
            Await.until("the user has ended the lab", () -> lifecycle.lab().isEmpty() && !shows(Page.Watching.class));
        }
    }
}
