package org.clusterarium.views.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.views.control.Dialogs;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** Asks for the name of the deployment before something that could hurt. Esc leaves it. */
public final class ConfirmView extends StackPane {
    private final OperationsViewModel model;
    private final Messages texts;
    private final VBox reasons = new VBox();
    private final Label question = new Label();
    private final TextField name = new TextField();
    private final Button confirm;
    private final Subscription subscription;

    public ConfirmView(OperationsViewModel model, Messages texts) {
        this.model = model;
        this.texts = texts;
        setId("operation-confirm");
        getStyleClass().add("operation-veil");
        Parts.style(this, ConfirmView.class, "Operation.css");
        Label title = Parts.label(texts.get("confirm.title"), "operation-dialog-title");
        Dialogs.announce(this, title);
        question.setLabelFor(name);
        question.setWrapText(true);
        name.setId("operation-confirm-name");
        name.textProperty().bindBidirectional(model.typed());
        Button cancel = Parts.shrinkingButton("operation-confirm-cancel", texts.get("confirm.cancel"), model::decline);
        confirm = Parts.shrinkingButton("operation-confirm-go", texts.get("confirm.go"), model::confirm, "danger");
        HBox buttons = Parts.row("operation-dialog-buttons", cancel, confirm);
        getChildren().setAll(Parts.column("operation-dialog", title, reasons, question, name, buttons));
        Dialogs.onEscape(this, model::decline);
        Dialogs.onEnter(this, name::equals, model::confirm);
        subscription = Subscription.combine(
                model.asking().subscribe(this::show),
                model.typed().subscribe(text -> confirm.setDisable(!model.isTyped())));
    }

    /** Where the name is typed; for a dialog that was put into the window when it was needed first. */
    public void takeFocus() {
        name.requestFocus();
    }

    public void dispose() {
        subscription.unsubscribe();
        name.textProperty().unbindBidirectional(model.typed());
    }

    private void show(Optional<Confirmation> asking) {
        setVisible(asking.isPresent());
        asking.ifPresent(wanted -> {
            List<Node> why = new ArrayList<>();
            if (wanted.production()) {
                why.add(reason(texts.get("confirm.production", wanted.deployment())));
            }
            if (wanted.dangerous()) {
                why.add(reason(texts.get("confirm.dangerous")));
            }
            reasons.getChildren().setAll(why);
            question.setText(texts.get("confirm.question", wanted.deployment()));
            confirm.setDisable(true);
            name.requestFocus();
        });
    }

    private static Label reason(String text) {
        Label label = Parts.label(text, "operation-dialog-reason");
        label.setWrapText(true);
        return label;
    }
}
