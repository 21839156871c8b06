package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.lesson.LessonViewModel;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Lessons are taught at 1280 × 720 with Page Down alone, pressed too often. {@code -Dremote.lessons=a,b} names some, and {@code -Dremote.languages=en} one language. Every step leaves a picture. */
@Tag("nightly")
class PresenterRemoteTest {
    @TempDir
    private Path folder;

    private final List<String> cut = new ArrayList<>();

    static Stream<Arguments> lessons() {
        return Stream.of(System.getProperty("remote.lessons", String.join(",", LessonCatalog.IDS))
                        .split(","))
                .flatMap(id -> Stream.of(System.getProperty("remote.languages", "en,zh-CN")
                                .split(","))
                        .map(Locale::forLanguageTag)
                        .map(language -> Arguments.of(id, language)));
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void theClassSeesAllOfEveryPage(String id, Locale language) {
        Lesson given = LessonCatalog.lesson(id, language);
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            LessonViewModel lesson = window.window().lesson();
            window.onFx(() -> {
                labs.install();
                window.window().appearance().language().set(language);
                window.window().appearance().theme().set(language.equals(Locale.ENGLISH) ? Theme.DARK : Theme.LIGHT);
                lesson.open(given);
            });
            Await.until("the lab is there", 60, () -> window.get(lesson::isReady));
            window.key(KeyCode.F11);
            Await.until(
                    "the addresses are known", 60, () -> !window.text("lesson").contains(".ip}"));
            for (int page = 0; page < given.pages().size(); page++) {
                assertThat(window.get(lesson.page()::get)).isEqualTo(page);
                String name = "remote-" + id + "-" + language.getLanguage() + "-" + page;
                read(window, name + "a");
                Optional<Experiment> experiment = given.pages().get(page).blocks().stream()
                        .filter(Lesson.ExperimentBlock.class::isInstance)
                        .map(block -> ((Lesson.ExperimentBlock) block).experiment())
                        .findFirst();
                if (experiment.isPresent()) {
                    window.key(KeyCode.PAGE_DOWN);
                    finish(window, experiment.get(), page);
                    read(window, name + "b");
                } else if (given.asksOn(page)) {
                    window.key(KeyCode.PAGE_DOWN);
                    read(window, name + "b");
                }
                window.key(KeyCode.PAGE_DOWN);
            }
            assertThat(window.get(() -> lesson.lesson().get().orElseThrow().title()))
                    .as("the next lesson")
                    .isEqualTo(LessonCatalog.after(given).orElse(given).title());
        }
        assertThat(cut).isEmpty();
    }

    private static void finish(ConnectedWindow window, Experiment experiment, int page) {
        window.onFx(() -> window.window().moment().play(8));
        Await.until(
                "the experiment is over",
                120,
                () -> window.get(() -> {
                    ExperimentRun run = window.window().lesson().run(experiment).orElseThrow();
                    assertThat(window.window().lesson().page().get()).isEqualTo(page);
                    if (!run.isDone()) {
                        window.window().lesson().goForward();
                    }
                    // the picture of an election ends after the experiment, and the page stays until then
                    return window.find("#lesson-skip").isEmpty()
                            && run.isDone()
                            && !window.window().lesson().isRunning();
                }));
        window.onFx(() -> window.window().moment().play(1));
        // slow motion applies only at this speed
        window.settle();
        Await.until(
                "the picture has shown the end",
                60,
                () -> !window.get(window.window().lesson()::isRunning));
        window.onFx(() -> ((ScrollPane) window.find("#lesson .scroll-pane").getFirst()).setVvalue(0));
    }

    /** A remote has no wheel: its key must lead to the end of a long page. */
    private void read(ConnectedWindow window, String name) {
        for (int part = 0; ; part++) {
            assertThat(part).as("screens of " + name).isLessThan(6);
            window.settle();
            window.picture(name + part);
            assertThat(window.text("lesson")).as("addresses in " + name).doesNotContain(".ip}");
            cut.addAll(window.get(() ->
                    CutTexts.in(window.find("#window").getFirst().getScene().getRoot())));
            if (window.get(() -> !window.find("#lesson-begin").isEmpty()
                    || isAtTheEnd(
                            (ScrollPane) window.find("#lesson .scroll-pane").getFirst()))) {
                return;
            }
            window.key(KeyCode.PAGE_DOWN);
        }
    }

    private static boolean isAtTheEnd(ScrollPane page) {
        double hidden = page.getContent().getLayoutBounds().getHeight()
                - page.getViewportBounds().getHeight();
        return hidden * (1 - page.getVvalue()) < 1;
    }
}
