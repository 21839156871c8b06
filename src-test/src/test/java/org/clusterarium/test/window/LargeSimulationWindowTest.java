package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host of a simulation of 60 nodes dies on a projector. */
@Tag("nightly")
class LargeSimulationWindowTest {
    private static final int HEIGHT = 720;

    @TempDir
    private Path folder;

    @Test
    void sentenceAndStoryStayVisible() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, HEIGHT);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.CLUSTER, true, 10, 30, 1, 0, 2_000, 42));
            Await.until(
                    "it is shown",
                    60,
                    () -> window.get(() -> window.window().moment().clock().isPresent()));
            Deployment lab =
                    window.get(() -> window.window().moment().deployment().get().orElseThrow());
            window.press("show.chaos");
            lab.lab().orElseThrow().inject(new Fault.KillHost("host02"));
            window.awaitText("story", "promoted");
            window.press("pause");
            window.settle();
            window.picture("sixty-nodes");

            assertThat(window.text("moment")).isNotBlank();
            assertThat(place(window, "#moment").getMaxY()).isLessThan(HEIGHT);
            assertThat(window.text("story").lines().filter(line -> line.contains("votes for")))
                    .as("one line for the votes of each election")
                    .hasSizeBetween(1, 6);
            Bounds story = place(window, ".story-scroll");
            assertThat(Math.min(story.getMaxY(), place(window, "#side-column").getMaxY()) - story.getMinY())
                    .as("pixels of the story that are visible")
                    .isGreaterThan(100);
            window.onFx(() -> window.window()
                    .selection()
                    .node()
                    .set(Optional.of(lab.lab().orElseThrow().nodes().getFirst().id())));
            window.press("present");
            window.settle();
            window.picture("sixty-nodes-presented");
        }
    }

    private static Bounds place(ConnectedWindow window, String selector) {
        return window.get(() -> {
            Node part = window.find(selector).getFirst();
            return part.localToScene(part.getLayoutBounds());
        });
    }
}
