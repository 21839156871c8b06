package org.clusterarium.views.wizard.connect;

import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.views.control.Dialogs;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** Asks the user to type a production deployment's name before switching it to OPERATE mode. Esc cancels. */
public final class ModeSwitchView extends StackPane {
    private final Messages texts;
    private final Label question = new Label();
    private final TextField name = new TextField();
    private final Subscription subscription;

    public ModeSwitchView(ModeSwitchViewModel viewModel, Messages texts) {
        this.texts = texts;
        Dialogs.applyStyle(this, "mode-switch");
        Parts.style(this, ConnectView.class, "Connect.css");
        Label title = Parts.label(texts.get("mode.title"), "dialog-title");
        Dialogs.announce(this, title);
        question.setWrapText(true);
        question.setLabelFor(name);
        name.setId("mode-name");
        name.textProperty().bindBidirectional(viewModel.typed());
        Label problem = Parts.label("", "dialog-problem");
        problem.setWrapText(true);
        problem.textProperty().bind(viewModel.problem());
        Button cancel = Parts.shrinkingButton("mode-cancel", texts.get("button.cancel"), viewModel::cancel);
        Button confirm = Parts.shrinkingButton("mode-confirm", texts.get("mode.confirm"), viewModel::confirm, "danger");
        HBox buttons = new HBox(cancel, confirm);
        buttons.getStyleClass().addAll("dialog-buttons", "dialog-buttons-right");
        VBox box = Dialogs.box(title, question, name, problem, buttons);
        box.getStyleClass().add("dialog-small");
        getChildren().setAll(box);
        Dialogs.onEscape(this, viewModel::cancel);
        Dialogs.onEnter(this, name::equals, viewModel::confirm);
        subscription = viewModel.asking().subscribe(this::show);
    }

    /** Focuses the name field. Needed when the dialog has only just been added to the window. */
    public void takeFocus() {
        name.requestFocus();
    }

    public void dispose() {
        subscription.unsubscribe();
    }

    private void show(Optional<RemoteConnection> asking) {
        setVisible(asking.isPresent());
        asking.ifPresent(connection -> {
            question.setText(texts.get("mode.question", connection.settings().name()));
            name.requestFocus();
        });
    }
}
