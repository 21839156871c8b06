package org.clusterarium.views.shell;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.input.KeyCombination;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.words.Messages;

/**
 * Lessons that can be given: those that come with the application, and the teacher's own.
 *
 * @param entry key of the text for one: in the menu of lessons it need not say that it is a lesson
 */
record LessonMenu(WindowViewModel window, Messages messages, String entry) {
    /** Empty where no labs can be started. */
    List<WindowAction> actions() {
        if (window.labs().get().isEmpty()) {
            return List.of();
        }
        Stream<WindowAction> own = window.files(FileAction.OPEN_LESSON).get().stream()
                .map(open -> action("openLesson", messages.get("action.openLesson"), open));
        return Stream.of(given(), own, LessonCatalog.IDS.stream().map(this::action))
                .flatMap(actions -> actions)
                .toList();
    }

    /** What can be done with the lesson that is given; the keys are those of a presenter. */
    private Stream<WindowAction> given() {
        if (!window.lesson().isBeside().get()) {
            return Stream.empty();
        }
        Stream<WindowAction> handout = window.files(FileAction.SAVE_HANDOUT).get().stream()
                .map(save -> action("saveHandout", messages.get("action.saveHandout"), save));
        return Stream.concat(
                handout,
                Stream.of(
                        turn("nextPage", "Page Down", () -> {
                            if (window.presenting().get()) {
                                window.lesson().goOn();
                            } else {
                                window.lesson().turn(1);
                            }
                        }),
                        turn("previousPage", "Page Up", () -> {
                            if (window.presenting().get()) {
                                window.lesson().goBack();
                            } else {
                                window.lesson().turn(-1);
                            }
                        }),
                        turn("startAgain", "Shortcut+R", window.lesson()::startAgain)));
    }

    private WindowAction turn(String id, String key, Runnable run) {
        return new WindowAction(
                "lesson." + id,
                messages.get("action.lesson." + id),
                List.of(KeyCombination.valueOf(key)),
                Optional.empty(),
                run);
    }

    private WindowAction action(String id) {
        Lesson lesson = LessonCatalog.lesson(id, messages.locale());
        return action(
                "lesson." + id,
                messages.get(entry, lesson.title(), lesson.minutes()),
                () -> window.lesson().open(lesson));
    }

    private static WindowAction action(String id, String title, Runnable run) {
        return new WindowAction(id, title, List.of(), Optional.empty(), run);
    }
}
