package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.scene.input.KeyCode;
import org.clusterarium.views.shell.Page;
import org.clusterarium.views.shell.ProgramActions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The start page on a small screen. */
@Tag("slow")
class StartWindowTest {
    @Test
    void theTopBarTakesClicks(@TempDir Path folder) {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720)) {
            ProgramActions program = new ProgramActions(List.of(), () -> {}, CompletableFuture::new, () -> {});
            window.onFx(() -> window.window().program().set(Optional.of(program)));
            window.awaitText("start-lab", "Start a lab");

            window.click("fleet-button");

            assertThat(window.get(() -> window.window().page().get())).isInstanceOf(Page.All.class);
        }
    }

    @Test
    void enterStartsALab(@TempDir Path folder) {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720)) {
            AtomicInteger started = new AtomicInteger();
            ProgramActions program =
                    new ProgramActions(List.of(), started::incrementAndGet, CompletableFuture::new, () -> {});
            window.onFx(() -> window.window().program().set(Optional.of(program)));
            window.awaitText("start-lab", "Start a lab");

            window.robot().type(KeyCode.ENTER);

            assertThat(window.get(started::get)).isOne();
        }
    }
}
