package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javax.imageio.ImageIO;
import org.clusterarium.app.page.LessonFolder;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a teacher does besides the lessons that come with the program, at 1280 × 720. */
@Tag("nightly")
class ProjectorWindowTest {
    private static final int HEIGHT = 720;
    private static final long SECOND = 1_000_000;
    private static final String OWN = """
            # My lesson
            ## A majority
            | masters | votes |
            |---|---|
            | 3 | 2 |

            It needs $\\lfloor \\frac{n}{2} \\rfloor + 1$ votes.

            ![Hosts](hosts.png)
            ## Two hosts die
            ```experiment
            kill host01
            kill host02
            until promoted
            ```
            """;

    @TempDir
    private Path folder;

    @Test
    void anOwnLessonHasTablesImagesAndFormulasAndAnEndlessExperimentIsSkipped() throws IOException {
        ImageIO.write(
                new BufferedImage(120, 40, BufferedImage.TYPE_INT_RGB),
                "png",
                folder.resolve("hosts.png").toFile());
        Lesson own = LessonReader.read(OWN, new LessonFolder(folder.resolve("own.md")));
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, HEIGHT);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(() -> {
                labs.install();
                window.window().lesson().open(own);
            });
            Await.until("the lab is there", 60, () -> window.get(window.window().lesson()::isReady));
            window.key(KeyCode.F11);
            window.settle();
            window.picture("own-lesson");
            assertThat(window.get(() -> window.find("#lesson .lesson-table-cell")))
                    .hasSize(2);
            assertThat(window.get(() -> window.find("#lesson ImageView"))).hasSize(1);
            assertThat(window.text("lesson")).doesNotContain("\\frac", "|");

            window.key(KeyCode.PAGE_DOWN);
            window.click("lesson-begin");
            window.awaitText("lesson", "Waiting until a replica is promoted.");
            window.awaitText("moment", "no replica can be promoted");
            window.picture("own-lesson-waiting");
            window.click("lesson-skip");
            window.awaitText("lesson", "had not resumed when the experiment ended");
            window.picture("own-lesson-skipped");
        }
    }

    @Test
    void theAnswerOfWhatIfComesIntoSight() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, HEIGHT);
                OwnLabs labs = new OwnLabs(window.window())) {
            simulate(window, labs);
            window.press("show.whatif");
            Await.until(
                    "the hosts are listed",
                    30,
                    () -> window.get(() -> window.find(".whatif-host").size() > 1));
            window.onFx(() -> ((ToggleButton) window.find(".whatif-host").getFirst()).fire());
            window.onFx(((ButtonBase) window.node("forecast-ask"))::fire);
            window.awaitText("forecast-sentence", "stop for");
            window.settle();
            window.picture("whatif-on-a-projector");
            assertThat(window.get(() -> place(window, "#side-column").contains(place(window, "#forecast-bars"))))
                    .isTrue();
        }
    }

    @Test
    void anotherFutureReportsItsProgressCanBeCancelledAndOpensPaused() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, HEIGHT);
                OwnLabs labs = new OwnLabs(window.window())) {
            Deployment original = simulate(window, labs);
            long start = original.nowMicros();
            original.clock().orElseThrow().runTo(start + 120 * SECOND);
            Await.until("two minutes are simulated", 180, () -> original.nowMicros() >= start + 120 * SECOND);

            // no run waits at this moment, so the past is simulated again
            window.onFx(() -> {
                fork(window, original, start + 90 * SECOND);
                // at once, because a quick machine ends the simulation before a poll sees its notice
                window.window()
                        .onWindowThread(() -> window.window()
                                .notice()
                                .get()
                                .orElseThrow()
                                .step()
                                .orElseThrow()
                                .run()
                                .run());
            });

            List<String> notices = new CopyOnWriteArrayList<>();
            window.onFx(() -> {
                fork(window, original, start + 100 * SECOND);
                window.window()
                        .notice()
                        .addListener((property, before, now) -> now.ifPresent(notice -> notices.add(notice.text())));
            });
            Await.until("progress is shown", 180, () -> notices.stream().anyMatch(text -> text.contains("%")));
            window.picture("future-progress");
            Await.until("the future is shown", 180, () -> shown(window) != original);
            Deployment future = shown(window);
            assertThat(future.nowMicros()).isEqualTo(start + 100 * SECOND);
            assertThat(future.clock().orElseThrow().speed()).isZero();
            assertThat(window.get(window.window()::deployments)).containsExactly(original, future);
            window.picture("future-opened");
        }
    }

    private static void fork(ConnectedWindow window, Deployment original, long atMicros) {
        window.window().moment().seek(original.timeline().startMicros());
        window.window().simulations().get().orElseThrow().fork(original, atMicros);
    }

    private static Deployment simulate(ConnectedWindow window, OwnLabs labs) {
        window.onFx(labs::install);
        labs.start(NewLab.Kind.CLUSTER.defaults().simulated());
        Await.until(
                "it is shown",
                60,
                () -> window.get(() -> window.window().moment().clock().isPresent()));
        return shown(window);
    }

    private static Deployment shown(ConnectedWindow window) {
        return window.get(() -> window.window().moment().deployment().get().orElseThrow());
    }

    private static Bounds place(ConnectedWindow window, String selector) {
        Node part = window.find(selector).getFirst();
        return part.localToScene(part.getLayoutBounds());
    }
}
