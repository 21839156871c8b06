package org.clusterarium.views.shell;

import java.util.function.Consumer;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.stage.Stage;
import org.clusterarium.views.words.Messages;

/**
 * The menus at the top of a Mac's screen. JavaFX puts the application menu before them, and has no API to add items to it. So About and Settings are in
 * the other menus.
 */
final class MacMenuBar extends MenuBar {
    private final ActionRegistry registry;
    private final Messages messages;
    private final Consumer<String> run;

    /**
     * Also registers the actions that only a Mac has.
     *
     * @param run runs the action with an id
     */
    MacMenuBar(ActionRegistry registry, Messages messages, Runnable showSettings, Consumer<String> run) {
        this.registry = registry;
        this.messages = messages;
        this.run = run;
        registry.add("settings", "Shortcut+Comma", showSettings);
        registry.add("fullScreen", "Ctrl+Meta+F", this::toggleFullScreen);
        setUseSystemMenuBar(true);
        addMenu("file", "settings", "quit");
        addMenu("view", "present", "fullScreen");
        addMenu("help", "palette", "about");
    }

    private void addMenu(String name, String... actionIds) {
        Menu menu = new Menu(messages.get("menu." + name));
        for (String id : actionIds) {
            MenuItem item = new MenuItem(messages.get("action." + id));
            item.setOnAction(event -> run.accept(id));
            registry.actions().stream()
                    .filter(action -> action.id().equals(id))
                    .flatMap(action -> action.keys().stream())
                    .findFirst()
                    .ifPresent(item::setAccelerator);
            menu.getItems().add(item);
        }
        getMenus().add(menu);
    }

    private void toggleFullScreen() {
        if (getScene().getWindow() instanceof Stage stage) {
            stage.setFullScreen(!stage.isFullScreen());
        }
    }
}
