package org.clusterarium.views.shell;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.control.MenuItem;
import javafx.util.Subscription;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.words.Messages;

/** The items of the timeline's export menu: recording, picture, film and web page. */
record ExportItems(WindowViewModel window, Messages texts) {
    /** Passes the items to the consumer now, and again whenever the available save actions change. */
    Subscription follow(Consumer<List<MenuItem>> menu) {
        return Changes.follow(
                () -> menu.accept(items()),
                window.files(FileAction.SAVE_RECORDING),
                window.files(FileAction.SAVE_PICTURE),
                window.files(FileAction.SAVE_FILM),
                window.files(FileAction.SAVE_PAGE));
    }

    private List<MenuItem> items() {
        return Stream.of(
                        item("saveRecording", FileAction.SAVE_RECORDING),
                        item("savePicture", FileAction.SAVE_PICTURE),
                        item("saveFilm", FileAction.SAVE_FILM),
                        item("savePage", FileAction.SAVE_PAGE))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<MenuItem> item(String id, FileAction action) {
        return window.files(action).get().map(run -> {
            MenuItem item = new MenuItem(texts.get("action." + id));
            item.setId("export-" + id);
            // the menu is closed first: the dialog would keep it open
            item.setOnAction(event -> window.onWindowThread(run));
            return item;
        });
    }
}
