package org.clusterarium.views.shell;

import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** What a window without a deployment offers: connect to servers, start a lab, open a lesson. */
final class StartView extends StackPane {
    /** All of them are in the menu at the top left. */
    private static final int MOST_SAVED = 3;

    private final WindowViewModel window;
    private final Messages messages;
    private final ConnectionDialogs dialogs;

    StartView(WindowViewModel window, Messages messages, ConnectionDialogs dialogs) {
        this.window = window;
        this.messages = messages;
        this.dialogs = dialogs;
        getStyleClass().add("state-view");
        // the application offers its ways one after the other while it starts
        List<Subscription> offers = List.of(
                window.connections().subscribe(known -> show()),
                window.labs().subscribe(known -> show()),
                window.program().subscribe(known -> show()));
        parentProperty().subscribe((before, after) -> {
            if (after == null) {
                offers.forEach(Subscription::unsubscribe);
            }
        });
    }

    private void show() {
        Label title = Parts.label(messages.get("start.title"), "state-title");
        VBox card = new VBox(title);
        card.getStyleClass().add("state-card");
        window.connections().get().ifPresent(known -> {
            known.saved().stream()
                    .limit(MOST_SAVED)
                    .forEach(saved -> card.getChildren()
                            .add(wide(
                                    new Button(messages.get("picker.connect", saved.name(), "")),
                                    () -> dialogs.openSaved(saved))));
            add(card, "connect", new Button(), dialogs::openNew);
        });
        window.program().get().ifPresent(program -> add(card, "lab", new Button(), program.startLab()));
        List<MenuItem> lessons = new LessonMenu(window, messages).items();
        if (!lessons.isEmpty()) {
            MenuButton menu = new MenuButton("", null, lessons.toArray(MenuItem[]::new));
            add(card, "lesson", menu, menu::show);
        }
        getChildren().setAll(card);
    }

    private void add(VBox card, String name, ButtonBase button, Runnable run) {
        button.setText(messages.get("start." + name));
        button.setId("start-" + name);
        Label help = Parts.paragraph(messages.get("start." + name + ".help"), "state-text");
        card.getChildren().addAll(wide(button, run), help);
    }

    private static ButtonBase wide(ButtonBase button, Runnable run) {
        button.setMaxWidth(Double.MAX_VALUE);
        button.setMinHeight(USE_PREF_SIZE);
        button.setOnAction(event -> run.run());
        return button;
    }
}
