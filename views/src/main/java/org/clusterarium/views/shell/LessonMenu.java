package org.clusterarium.views.shell;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCombination;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.lesson.LessonCatalog.Chapter;
import org.clusterarium.views.words.Messages;

/** The menu of lessons: the built-in ones and the teacher's own. It is empty if labs cannot be started. */
record LessonMenu(WindowViewModel window, Messages messages) {

    /** The lessons as actions, for keys and the command palette. */
    List<WindowAction> actions() {
        return window.labs().get().isEmpty()
                ? List.of()
                : Stream.concat(general(), LessonCatalog.IDS.stream().map(this::searchEntry))
                        .toList();
    }

    private WindowAction searchEntry(String id) {
        return action(id, Chapter.CHALLENGES.ids().contains(id) ? "action.challenge" : "action.lesson");
    }

    /** The menu items, with a submenu for each chapter: a single list would be taller than a projector's screen. */
    List<MenuItem> items() {
        return window.labs().get().isEmpty()
                ? List.of()
                : Stream.concat(
                                Stream.of(Chapter.values()).map(this::menu),
                                general().map(LessonMenu::item))
                        .toList();
    }

    private MenuItem menu(Chapter chapter) {
        Menu menu = new Menu(chapter.title(messages.locale()));
        chapter.ids().forEach(id -> menu.getItems().add(item(action(id, "picker.lesson"))));
        return menu;
    }

    private static MenuItem item(WindowAction action) {
        MenuItem item = new MenuItem(action.name());
        item.setMnemonicParsing(false);
        item.setOnAction(event -> action.run().run());
        return item;
    }

    private Stream<WindowAction> general() {
        Stream<WindowAction> own = window.files(FileAction.OPEN_LESSON).get().stream()
                .map(open -> action("openLesson", messages.get("action.openLesson"), open));
        return Stream.concat(openLessonActions(), own);
    }

    /** The actions for the open lesson. Their shortcuts are the keys of a presentation remote. */
    private Stream<WindowAction> openLessonActions() {
        if (!window.lesson().isBeside().get()) {
            return Stream.empty();
        }
        Stream<WindowAction> handout = window.files(FileAction.SAVE_HANDOUT).get().stream()
                .map(save -> action("saveHandout", messages.get("action.saveHandout"), save));
        return Stream.concat(
                handout,
                Stream.of(
                        shortcutAction("nextPage", "Page Down", window.lesson()::goForward),
                        shortcutAction("previousPage", "Page Up", window.lesson()::goBack),
                        shortcutAction("startAgain", "Shortcut+R", window.lesson()::startAgain)));
    }

    private WindowAction shortcutAction(String id, String key, Runnable run) {
        return new WindowAction(
                "lesson." + id,
                messages.get("action.lesson." + id),
                List.of(KeyCombination.valueOf(key)),
                Optional.empty(),
                run);
    }

    /** @param entry the message key of the action's name */
    private WindowAction action(String id, String entry) {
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
