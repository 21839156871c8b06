package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.TextField;
import javafx.stage.Window;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A teacher gives a lesson that comes with the application. */
@Tag("slow")
class LessonWindowTest {
    @TempDir
    private Path folder;

    @Test
    void theClassAnswersAndTheLabShowsWhoWasRight() {
        try (ConnectedWindow window = new ConnectedWindow(folder);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.get(() -> {
                labs.install();
                return true;
            });
            window.press("lesson.a-host-dies");
            window.awaitText("lesson", "Six servers on three hosts");
            window.awaitText("lesson", "Simulation · ports: 7000, 7001 · seed: 11");
            window.click("lesson-next");
            window.type("lesson-count-1", "38");
            window.click("lesson-answer-1");
            window.click("lesson-answer-0");
            window.click("lesson-answer-1");
            String votes = window.get(((TextField) window.node("lesson-count-1"))::getText);
            assertThat(votes).isEqualTo("40");
            window.picture("lesson-asked");
            window.click("lesson-begin");
            window.press("speed.fastest");
            window.awaitText("lesson", "Writes to some slots stopped for");
            window.picture("lesson-answered");

            ButtonBase close = (ButtonBase) window.node("lesson-close");
            window.onFx(close::fire);
            Await.until(
                    "the lab has ended with the lesson",
                    20,
                    () -> window.get(() -> window.window().deployments().isEmpty()));
        }
    }

    @Test
    void aChallengeIsSolvedWithTheButtonsOfThePicture() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            window.press("lesson.two-sentinel-masters");
            window.awaitText("lesson", "Moves: 0 of 1");
            window.click("lesson-check");
            window.awaitText("lesson", "The challenge needs 1 move, and you made 0.");

            window.click("picture-cut-host01");
            window.awaitText("lesson", "Moves: 1 of 1");
            window.click("lesson-check");

            window.awaitText("lesson", "Solved.");
            window.picture("challenge-solved");
        }
    }

    @Test
    void aClickOnTheClientWritesAKeyAndEachStepOfAFailoverIsExplained() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.CLUSTER, true, 3, 3, 1, 0, 1_000, 42));
            window.awaitText("picture-line", "acknowledged");

            window.click("picture-client");
            window.awaitText("health-reason", "C acknowledged SET cart 3.");
            window.awaitText("moment", "C and C2 have this write.");

            ChoiceBox<?> speed = (ChoiceBox<?>) window.node("timeline-speed");
            window.onFx(() -> speed.getSelectionModel().selectFirst());
            window.click("picture-kill-host03");
            window.awaitText("health-reason", "host03 killed.");
            window.awaitText("moment", "The connections close at once.");
            window.picture("explained-step");
        }
    }

    @Test
    void commandsAreTypedIntoTheServersAndTheDiskOfOneHostFillsUp() {
        try (ConnectedWindow window = new ConnectedWindow(folder);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.get(() -> {
                labs.install();
                return true;
            });
            window.press("lesson.one-command");
            window.awaitText("lesson", "redis-cli -h 127.0.0.1");
            window.click("lesson-begin");
            window.awaitText("lesson", "cluster_state:fail");
            window.picture("lesson-servers");
            window.click("lesson-next");
            window.click("lesson-begin");
            window.awaitText("moment", "All slots are served.");
            Await.until(
                    "the experiment is over", 60, () -> !window.text("lesson").contains("Waiting "));
            window.picture("lesson-typed");
            window.press("present");
            window.picture("lesson-typed-presented");
            window.press("present");

            window.press("show.chaos");
            Button further = (Button) window.node("picture-menu-host01");
            window.onFx(() -> {
                further.fire();
                ContextMenu menu = (ContextMenu) Window.getWindows().stream()
                        .filter(ContextMenu.class::isInstance)
                        .findFirst()
                        .orElseThrow();
                menu.getItems().stream()
                        .filter(item -> item.getText().startsWith("Fill the disk"))
                        .findFirst()
                        .orElseThrow()
                        .fire();
                menu.hide();
            });
            window.awaitText("lasting-faults", "disk full");
            window.picture("chaos-full-disk");
            window.click("heal-all");
            Await.until(
                    "nothing is wrong with it any more",
                    20,
                    () -> window.node("heal-all").isDisabled(),
                    () -> window.get(() -> Window.getWindows() + "\n"
                            + window.window().moment().snapshot().get().nodes().values() + "\n"
                            + window.window().moment().snapshot().get().topology()));
        }
    }
}
