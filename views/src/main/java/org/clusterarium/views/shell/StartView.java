package org.clusterarium.views.shell;

import java.util.List;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.TabStops;
import org.clusterarium.views.words.Messages;

/** What a window without a deployment offers, beside a live picture: start a lab, connect to servers, open a lesson. */
final class StartView extends HBox {
    /** The start page lists only this many saved connections; the menu at the top left has all of them. */
    private static final int MAX_SAVED = 3;

    private final WindowViewModel window;
    private final Messages messages;
    private final ConnectionDialogs dialogs;
    private final VBox card = Parts.column("start-card");
    private final StartPicture picture;

    StartView(WindowViewModel window, Messages messages, ConnectionDialogs dialogs) {
        this.window = window;
        this.messages = messages;
        this.dialogs = dialogs;
        picture = new StartPicture(window, messages);
        picture.setPrefWidth(0);
        HBox.setHgrow(picture, Priority.ALWAYS);
        // allow any height: wrapped texts would ask for more, and the page would cover the top bar
        setMinHeight(0);
        getStyleClass().add("start-view");
        getChildren().setAll(card, picture);
        // rebuild the card for each service: the application provides them one after the other while it starts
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
        card.getChildren()
                .setAll(
                        Parts.label(messages.get("start.title"), "start-title"),
                        Parts.paragraph(messages.get("start.what"), "start-what"));
        window.program().get().ifPresent(program -> {
            Button lab = new Button();
            lab.getStyleClass().addAll("accent", "start-main");
            // only while no other control has the focus: Enter in a dialog must not start a lab behind it
            lab.defaultButtonProperty()
                    .bind(lab.sceneProperty()
                            .flatMap(Scene::focusOwnerProperty)
                            .map(owner -> TabStops.isWithin(owner, lab))
                            .orElse(false));
            add("lab", lab, program.startLab());
            program.showcase().get().thenAccept(played -> window.onWindowThread(() -> picture.show(played)));
        });
        window.labs()
                .get()
                .ifPresent(
                        labs -> add("sentinels", new Button(), () -> window.start(NewLab.Kind.SENTINELS.defaults())));
        window.connections().get().ifPresent(known -> {
            known.saved().stream()
                    .limit(MAX_SAVED)
                    .forEach(saved -> card.getChildren()
                            .add(wide(
                                    new Button(messages.get("picker.connect", saved.name(), "")),
                                    () -> dialogs.openSaved(saved))));
            add("connect", new Button(), dialogs::openNew);
        });
        List<MenuItem> lessons = new LessonMenu(window, messages).items();
        if (!lessons.isEmpty()) {
            MenuButton menu = new MenuButton("", null, lessons.toArray(MenuItem[]::new));
            add("lesson", menu, menu::show);
        }
    }

    StartPicture picture() {
        return picture;
    }

    private void add(String name, ButtonBase button, Runnable run) {
        button.setText(messages.get("start." + name));
        button.setId("start-" + name);
        Label help = Parts.paragraph(messages.get("start." + name + ".help"), "muted", "start-help");
        card.getChildren().addAll(wide(button, run), help);
    }

    private static ButtonBase wide(ButtonBase button, Runnable run) {
        button.setMaxWidth(Double.MAX_VALUE);
        button.setMinHeight(USE_PREF_SIZE);
        button.setOnAction(event -> run.run());
        return button;
    }
}
